#!/usr/bin/env node
// Regenerates docs/gallery/ by running the examples of figures.md and the README,
// and then the README's screenshot.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * Returns a page's examples, each with the path of the picture directly below it, if there is one.
 * @param {string} page a path relative to docs/
 */
function readExamples(page) {
  const text = readFileSync(new URL(page, import.meta.url), 'utf8');
  const blocks = text.matchAll(/^```ts\r?\n(.*?)^```(?:\s+!\[[^\]]*\]\(([^)]+)\))?/gms);
  return [...blocks].map(([, code = '', picture]) => ({ code, picture }));
}

/**
 * @param {string} code
 * @param {string} folder the working directory
 */
function runExample(code, folder) {
  // Imports are resolved from the root, before the script changes its directory.
  const input = `process.chdir('${folder}');\n${code}`;
  execFileSync(process.execPath, ['--input-type=module-typescript'], {
    cwd: new URL('..', import.meta.url),
    input,
  });
}

/** The README only displays these two pictures. */
const SAVE_KING = `import { attackIn, toleranceMap } from 'quorumlab';
await toleranceMap(rows).save('king.svg');
await attackIn(rows).save('king-attack.svg');`;

// These examples build on one another.
const gallery = readExamples('figures.md').flatMap(({ code, picture }) =>
  picture ? code.replace(/^show\(/m, `await saveFigure('${picture}', `) : [],
);
runExample(['const saveFigure = (path, figure) => figure.save(path);', ...gallery].join('\n'), 'docs');
for (const { code } of readExamples('../README.md')) {
  if (code.includes('.save(')) runExample(code, 'docs/gallery');
  if (code.includes('tolerance(')) runExample(code.replace('show(rows);', SAVE_KING), 'docs/gallery');
}
await import('./screenshot.mjs');
