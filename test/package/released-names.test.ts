/**
 * Every public name of every release still imports from where it did: from its entry, and from its path under dist/.
 * The calls in released-calls/ still compile.
 */
// @module-tag main
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, describe, expect, test } from 'vitest';
import { prepareReview } from '../../kernel/test/diagnostics/review-cells.js';
import { listReleaseFiles } from '../support/releases.js';
import { repository } from './consumer-project.js';

const readJson = (path: string) => JSON.parse(readFileSync(join(repository, path), 'utf8'));
const entries = listReleaseFiles('public-names.json').flatMap((file) =>
  Object.entries<string>(JSON.parse(readFileSync(file, 'utf8'))),
);
const deprecated: Record<string, Record<string, string>> = readJson('scripts/lib/deprecated/paths.json');

/** Each specifier with its names, and the entry that exports the same values. */
const imports = [
  ...entries.map(([specifier, names]) => ({ specifier, entry: specifier, names })),
  ...Object.entries(deprecated).flatMap(([path, namesByEntry]) =>
    Object.entries(namesByEntry).flatMap(([entry, names]) =>
      ['', '.js'].map((extension) => ({
        specifier: `quorumlab/dist/${path}${extension}`,
        entry: `quorumlab/${entry}`,
        names,
      })),
    ),
  ),
].map(({ names, ...rest }) => ({ ...rest, names: names.split(', ') }));

const isValue = (name: string) => !name.startsWith('type ');

/** Imports the names of each specifier under aliases, because the same name comes from several of them. */
const writeImports = (list: typeof imports, keep: (name: string) => boolean) =>
  list
    .map(({ specifier, names }, i) => {
      const aliases = names.filter(keep).map((name, j) => `${name} as name${i}_${j}`);
      return `export { ${aliases.join(', ')} } from '${specifier}';\n`;
    })
    .join('');

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-names-'));
mkdirSync(join(folder, 'node_modules'));
symlinkSync(repository, join(folder, 'node_modules', 'quorumlab'), 'junction');
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const tsc = join(repository, 'node_modules', 'typescript', 'bin', 'tsc');

function runNode(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

test('package.json exports exactly the released entry points, the dist/ paths and package.json itself', () => {
  const listed = Object.keys(readJson('package.json').exports).map((key) => `quorumlab${key.slice(1)}`);
  const others = ['quorumlab/dist/*', 'quorumlab/dist/*.js', 'quorumlab/package.json'];
  expect(listed.sort()).toEqual([...new Set(entries.map(([specifier]) => specifier)), ...others].sort());
});

test('in Node, every previously released import path exports the same values as its public entry point', () => {
  const values = imports.map((one) => ({ ...one, names: one.names.filter(isValue) }));
  writeFileSync(
    join(folder, 'values.mjs'),
    `for (const { specifier, entry, names } of ${JSON.stringify(values)}) {
      const [found, expected] = [await import(specifier), await import(entry)];
      for (const name of names) {
        if (found[name] === undefined || found[name] !== expected[name]) console.log(specifier, name);
      }
    }`,
  );
  expect(runNode('values.mjs')).toEqual({ status: 0, output: '' });
});

test('a browser bundler resolves every previously released runtime export', async () => {
  const inBrowser = imports.filter(({ entry }) => entry !== 'quorumlab/parallel');
  const { errors, warnings } = await build({
    stdin: { contents: writeImports(inBrowser, isValue), resolveDir: folder },
    bundle: true,
    write: false,
    format: 'esm',
    logLevel: 'silent',
  });
  expect([...errors, ...warnings]).toEqual([]);
});

test('TypeScript resolves every previously released export, including types', () => {
  writeFileSync(
    join(folder, 'types.mts'),
    writeImports(imports, () => true),
  );
  const options = ['--noEmit', '--skipLibCheck', '--module', 'nodenext'];
  expect(runNode(tsc, ...options, 'types.mts')).toEqual({ status: 0, output: '' });
});

describe('calls that compiled with an earlier release', () => {
  const calls = join(import.meta.dirname, 'released-calls');
  const files = readdirSync(calls).map((name) => join(calls, name));

  test('compile with tsc', () => {
    const options = ['--strict', '--noEmit', '--skipLibCheck', '--module', 'nodenext', '--target', 'es2022'];
    expect(runNode(tsc, ...options, ...files)).toEqual({ status: 0, output: '' });
  });

  test("compile with the kernel's compiler", () => {
    const cells = files.map((file) => readFileSync(file, 'utf8'));
    const review = prepareReview(cells);
    for (const [i, cell] of cells.entries()) expect.soft(review(cell).errors, files[i]).toEqual([]);
  });
});
