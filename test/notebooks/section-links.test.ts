/** Checks which heading JupyterLab and the reports choose for a link. test/browser/page-layout.test.ts clicks the links. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findTarget } from '../../export/src/link-targets.js';
import { parseHtml } from '../../export/src/report/html-tree.js';
import { listTargets } from '../../export/src/report/list-targets.js';
import { renderMarkdown } from '../../export/src/report/markdown.js';
import { readLinks } from '../support/markdown-links.mjs';
import { folder, notebooks } from './load-notebooks.js';

function listRenderedTargets(markdown: string) {
  const { html, equations } = renderMarkdown(markdown);
  return parseHtml(html).children.flatMap((node) => listTargets(node, equations));
}

function readTexts(file: string): string[] {
  const cells = notebooks.find((notebook) => notebook.file === file)?.cells;
  return cells
    ? cells.filter(({ cell_type }) => cell_type === 'markdown').map(({ source }) => source)
    : [readFileSync(join(folder, file), 'utf8')];
}

const links = notebooks.flatMap(({ file }) =>
  readLinks(join(folder, file))
    .filter((link) => link.includes('#'))
    .map((link) => [file, link] as const),
);

test.each(links)('in %s, the link %s has a target', (file, link) => {
  const [path, anchor] = link.split('#');
  expect(findTarget(readTexts(path || file).flatMap(listRenderedTargets), `#${anchor}`)).toBeDefined();
});

test.each([
  ['#C++', '# C\n# C++', 'C++'],
  ['#step-12', '# Step 1.2?\n# Step 1-2\n# step 12', 'step-12'],
  ['#step-12', '# Step 1-2\n# Step 12', 'Step-12'],
  ['#note', '# Note\n<a id="note"></a>', 'note'],
  ['#%C3%9Cbung-zwei', 'Text.\n\n## Übung zwei', 'Übung-zwei'],
  ['#100%-loss', '# 100% loss', '100%-loss'],
  ['#why_paxos', '# Why *Paxos*? ##', 'Why-Paxos?'],
  ['#the-run-function', '# The [`run`](run.md) function', 'The-run-function'],
  ['#comment', '```\n# Comment\n```', undefined],
  ['#', '# ?', undefined],
])('%s in %j leads to %s', (fragment, markdown, id) => {
  expect(findTarget(listRenderedTargets(markdown), fragment)?.id).toBe(id);
});
