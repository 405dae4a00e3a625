/** A program that follows the user docs of b4d12627 keeps working. Its results may change, as the changelog says. */
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readPackedFile } from '../support/releases.js';
import { collectDiagnostics, importedBy, runExample } from './expected-values.js';
import { pages, readPage, repository } from './markdown-pages.js';

/** The examples that need one of the changelog's steps, with the text that it replaces. */
const UPGRADES: Record<string, [string, string]> = {
  // The parameters of a Pareto delay are named.
  'docs/api/experiments.md:831': ['pareto(1, 2)', 'pareto({ least: 1, shape: 2 })'],
  'docs/api/model.md:398': ['pareto(3, 1.5)', 'pareto({ least: 3, shape: 1.5 })'],
  // The parameter of paxosCrash is called down.
  'docs/api/experiments.md:2003': ['crashed, loss', 'down: crashed, loss'],
};

const manual = pages.map(readPage).join('\n');

/** docs-pages.test.ts runs the examples that the manual still has word for word. */
const isInManual = (code: string): boolean => manual.includes(`\n\`\`\`ts\n${code}\`\`\`\n`);

const examples = Object.entries(readPackedFile<string>('b4d12627', 'examples.json.gz'))
  .filter(([, code]) => !isInManual(code))
  .map(([place, code]) => [place, UPGRADES[place] ? code.replace(...UPGRADES[place]) : code] as const);
const getFile = (place: string) => join(repository, 'test', 'examples', `${place.replace(/\W/g, '-')}.ts`);

const { resolve } = createRequire(join(repository, 'package.json'));
const load = (module: string) => import(pathToFileURL(resolve(module)).href);

let problems: ReadonlyMap<string, readonly string[]>;

beforeAll(() => {
  problems = collectDiagnostics(new Map(examples.map(([place, code]) => [getFile(place), code])));
});

// Examples save their files in a temporary folder.
const [home, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'quorumlab-promised-'))];
beforeAll(() => process.chdir(folder));
afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true, force: true });
});

test.each(examples)('the example at %s still compiles and runs', async (place, code) => {
  expect(problems.get(getFile(place))).toEqual([]);
  const modules = await Promise.all(importedBy(code).map(load));
  const { claims, actualValues } = await runExample(code, Object.assign({}, ...modules));
  expect(actualValues).toHaveLength(claims.length);
});
