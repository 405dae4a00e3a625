/**
 * The pages of the documentation: what their examples say comes out comes out, and their links lead somewhere.
 */
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { claimOf, importedBy, problemsIn, ran } from './expected-values.js';

const repository = resolve(import.meta.dirname, '..', '..');
const exclude = (path: string) => /(^|[\\/])(node_modules|dist|api|\.\w+)$/.test(path);
const pages = globSync(
  ['*.md', '{data,docs}/*.md', '{bench,examples,export,kernel,notebooks,scripts,test}/README.md'],
  {
    cwd: repository,
    exclude,
  },
).sort();
const textOf = (page: string) => readFileSync(join(repository, page), 'utf8');

interface Example {
  readonly page: string;
  readonly line: number;
  readonly code: string;
  /** What stands below it in a block of its own: what it prints. */
  readonly output: string;
}

/** The examples of a page. One that imports nothing goes on from the one before. */
function examplesOn(page: string): Example[] {
  const text = textOf(page);
  const found: Example[] = [];
  for (const { 1: code = '', 2: output = '', index } of text.matchAll(
    /^```ts\n(.*?)^```\n(?:\n```\n(.*?)\n```$)?/gms,
  )) {
    const before = found.at(-1);
    const goesOn = before !== undefined && importedBy(code).length === 0;
    const line = text.slice(0, index).split('\n').length + 1;
    if (goesOn) {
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

/** What a module gives, found as a program in this repository finds it. */
const { resolve: find } = createRequire(join(repository, 'package.json'));
const load = (module: string): Promise<Record<string, unknown>> => import(pathToFileURL(find(module)).href);

let problems: ReadonlyMap<string, readonly string[]>;
let folder: string;
const home = process.cwd();

beforeAll(() => {
  const files = new Map(examples.map(([, one]) => [fileOf(one), one.code]));
  problems = problemsIn(files);
  // Files that examples save go where nobody looks.
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-pages-'));
  process.chdir(folder);
});

afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true, force: true });
});

test('there are pages with examples', () => {
  expect(examples.length).toBeGreaterThan(10);
});

test.each(examples)('%s', async (_, one) => {
  expect(problems.get(fileOf(one))).toEqual([]);
  const modules = await Promise.all(importedBy(one.code).map(load));
  const { claims, told, printed } = await ran(one.code, Object.assign({}, ...modules));
  expect(told).toHaveLength(claims.length);
  expect(printed).toContain(one.output);
  for (const [i, { line, comment }] of claims.entries()) {
    // A formula stands there as it is, not as a literal.
    if (told[i] === comment) continue;
    try {
      claimOf(comment)(told[i]);
    } catch (error) {
      throw new Error(`${line}   // ${comment}\nis ${JSON.stringify(told[i])}`, { cause: error });
    }
  }
});

describe.each(pages)('%s', (page) => {
  test('its links lead somewhere', () => {
    const prose = textOf(page).replace(/^```.*?^```/gms, '');
    const targets = [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(({ 1: target }) => target as string);
    const lost = targets.filter((target) => !/^https?:/.test(target) && !leadsSomewhere(page, target));
    expect(lost).toEqual([]);
  });
});

function leadsSomewhere(page: string, target: string): boolean {
  const [path = '', anchor] = target.split('#');
  const file = path === '' ? page : relative(repository, resolve(repository, dirname(page), path));
  if (!existsSync(join(repository, file))) return false;
  return anchor === undefined || anchorsOf(file).has(anchor);
}

/** The anchors of a page's headings, as the repository's web page makes them, and those that it sets itself. */
function anchorsOf(page: string): ReadonlySet<string> {
  const text = textOf(page).replace(/^```.*?^```/gms, '');
  const headings = [...text.matchAll(/^#+ +(.*)$/gm)].map(({ 1: heading = '' }) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_\- ]/gu, '')
      .replaceAll(' ', '-'),
  );
  return new Set([...headings, ...[...text.matchAll(/<a id="([^"]+)"/g)].map(({ 1: id }) => id as string)]);
}
