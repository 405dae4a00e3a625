/** Checks the results of the examples in the docs. */
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Displayable, displaySymbol } from '../../src/jupyter/display.js';
import {
  collectDiagnostics,
  findHiddenFigures,
  importedBy,
  parseExpectation,
  runExample,
} from './expected-values.js';
import { pages, readPage, repository } from './markdown-pages.js';

interface Example {
  readonly page: string;
  readonly line: number;
  readonly code: string;
  /** The expected output, from the block that follows. */
  readonly output: string;
}

/** The examples of a page. One without imports continues the previous one. */
function examplesOn(page: string): Example[] {
  const text = readPage(page);
  const found: Example[] = [];
  for (const { 1: code = '', 2: output = '', index } of text.matchAll(
    /^```ts\n(.*?)^```\n(?:\n```\n(.*?)\n```$)?/gms,
  )) {
    const before = found.at(-1);
    const continuesPrevious = before !== undefined && importedBy(code).length === 0;
    const line = text.slice(0, index).split('\n').length + 1;
    if (continuesPrevious) {
      found[found.length - 1] = {
        ...before,
        code: `${before.code}\n${code}`,
        output: before.output || output,
      };
    } else found.push({ page, line, code, output });
  }
  return found;
}

const examples = pages.flatMap(examplesOn).map((one) => [`${one.page}:${one.line}`, one] as const);
const fileOf = ({ page, line }: Example) =>
  join(repository, 'test', 'examples', `${page.replace(/\W/g, '-')}-${line}.ts`);

/** Imports a module as a program in this repository would. */
const { resolve: find } = createRequire(join(repository, 'package.json'));
const load = (module: string): Promise<Record<string, unknown>> => import(pathToFileURL(find(module)).href);

let problems: ReadonlyMap<string, readonly string[]>;
let folder: string;
const home = process.cwd();

beforeAll(() => {
  const files = new Map(examples.map(([, one]) => [fileOf(one), one.code]));
  problems = collectDiagnostics(files, findHiddenFigures);
  // Examples save their files in a temporary folder.
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-pages-'));
  process.chdir(folder);
});

afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true, force: true });
});

test('finds examples in the documentation pages', () => {
  expect(examples.length).toBeGreaterThan(10);
});

test('a figure that is only saved or read counts as hidden', () => {
  const hidden = ["await lossCurve(rows).save('a.svg');", 'const unused = lossCurve(rows);'];
  const code = [
    "import { compare, lossCurve, panels, paxos, show } from 'quorumlab';",
    'const rows = compare(paxos, { loss: [0, 0.1] });',
    ...hidden,
    'const part = lossCurve(rows);',
    'const whole = panels([part, lossCurve(rows)]);',
    'show(whole);',
  ].join('\n');
  const file = join(repository, 'test', 'examples', 'hidden-figures.ts');
  expect(collectDiagnostics(new Map([[file, code]]), findHiddenFigures).get(file)).toEqual(
    hidden.map((line) => expect.stringContaining(line)),
  );
});

test('the README quotes the verdict on its sample answer', async () => {
  const [, code = '', quoted] =
    /^```ts\n([^`]*\bcheck\.[^`]*)```\n\n> (.*)$/m.exec(readPage('README.md')) ?? [];
  const returnsVerdict = code.replace(/^check\..*;$/m, '$& // the verdict');
  const [verdict] = (await runExample(returnsVerdict, await load('quorumlab'))).actualValues;
  expect((await (verdict as Displayable)[displaySymbol]())['text/plain']).toBe(quoted);
});

test.each(examples)(
  'the example at %s compiles, shows its figures and produces the stated results',
  async (_, one) => {
    expect(problems.get(fileOf(one))).toEqual([]);
    const modules = await Promise.all(importedBy(one.code).map(load));
    const { claims, actualValues, printed } = await runExample(one.code, Object.assign({}, ...modules));
    expect(actualValues).toHaveLength(claims.length);
    expect(printed).toContain(one.output);
    for (const [i, { line, comment }] of claims.entries()) {
      // A formula is written verbatim, not as a string literal.
      if (actualValues[i] === comment) continue;
      try {
        parseExpectation(comment)(actualValues[i]);
      } catch (error) {
        throw new Error(`${line}   // ${comment}\nis ${JSON.stringify(actualValues[i])}`, { cause: error });
      }
    }
  },
);
