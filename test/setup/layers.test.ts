/** The source keeps to the layers of scripts/lib/layers.mjs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { FOLDERS, LAYERS } from '../../scripts/lib/layers.mjs';

const src = resolve(import.meta.dirname, '..', '..', 'src');
const names = Object.keys(LAYERS);

/** Static, dynamic and type-only imports, and the modules that are given to `require` or to a worker. */
const RELATIVE_IMPORT = /(?:\bfrom |\bimport |\bimport\(\s*|\bWorker\(new URL\(|\)\()'(\.[^']*)'/g;

/** The paths within src/ that `file`, another such path, imports. */
const listImports = (file: string, code: string): string[] =>
  [...code.matchAll(RELATIVE_IMPORT)].map(([, path = '']) => posix.join(posix.dirname(file), path));

const listSources = (layer: string): string[] =>
  readdirSync(join(src, layer), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `${layer}/${name.replaceAll('\\', '/')}`);

const listViolations = (layer: string, find: (file: string, code: string) => string[]): string[] =>
  listSources(layer).flatMap((file) =>
    find(file, readFileSync(join(src, file), 'utf8')).map((to) => `${file} imports ${to}`),
  );

/** The layers that `file`, a path within src/, imports but may not. */
function findForbiddenImports(file: string, code: string): string[] {
  const layer = file.split('/')[0] as string;
  // An entry may re-export from a later layer, so that a public name can move without changing its entry.
  if (file === `${layer}/index.ts`) return [];
  const allowed = [layer, 'util', ...(layer === 'util' ? [] : ['model']), ...(LAYERS[layer] ?? [])];
  return listImports(file, code)
    .map((path) => path.split('/')[0] as string)
    .filter((target) =>
      // The root entry exports the layers up to `notebook`, so only those above may import it.
      target === 'index.js'
        ? names.indexOf(layer) <= names.indexOf('notebook')
        : names.includes(target) && !allowed.includes(target),
    );
}

/** The files that `file` imports from a higher folder of its own layer. The entry stands above all folders. */
function findUpwardImports(file: string, code: string): string[] {
  const layer = file.split('/')[0] as string;
  const getHeight = (path: string): number => {
    const index = FOLDERS[layer]?.indexOf(path.split('/')[1] as string) ?? -1;
    return index === -1 ? Infinity : index;
  };
  return listImports(file, code).filter(
    (path) => path.startsWith(`${layer}/`) && getHeight(path) > getHeight(file),
  );
}

test('the folders of src are exactly the declared layers', () => {
  const folders = readdirSync(src, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(names.toSorted());
});

test('the layer table lets each layer import only layers that are listed before it', () => {
  for (const [i, layer] of names.entries()) {
    expect(names.slice(0, i), layer).toEqual(expect.arrayContaining([...(LAYERS[layer] ?? [])]));
  }
});

test.each(names)('src/%s imports only its allowed layers', (layer) => {
  expect(listViolations(layer, findForbiddenImports)).toEqual([]);
});

test.each([
  ['model/deep/file.ts', "import '../../engines/other.js';", 'engines'],
  ['model/file.ts', "export type { A } from '../engines/other.js';", 'engines'],
  ['model/file.ts', "const load = () => import('../engines/other.js');", 'engines'],
  ['model/file.ts', "createRequire(import.meta.url)('../engines/other.js');", 'engines'],
  ['model/file.ts', "new Worker(new URL('../engines/other.js', import.meta.url));", 'engines'],
  ['engines/faults/file.ts', "import { compare } from '../../index.js';", 'index.js'],
  ['util/file.ts', "import { role } from '../model/role.js';", 'model'],
  ['engines/file.ts', "import { bank } from '../protocols/bank.js';", 'protocols'],
])('the layer check reports a forbidden import if %s contains %s', (file, code, layer) => {
  expect(findForbiddenImports(file, code)).toEqual([layer]);
});

test.each(Object.entries(FOLDERS))(
  'every file of src/%s but its entry is in a declared folder',
  (layer, folders) => {
    const entries = new Set(listSources(layer).map((file) => file.split('/')[1]));
    entries.delete('index.ts');
    expect([...entries].sort()).toEqual(folders.toSorted());
  },
);

test.each(Object.keys(FOLDERS))('no folder of src/%s imports a higher one', (layer) => {
  expect(listViolations(layer, findUpwardImports)).toEqual([]);
});

test.each([
  [
    'engines/simulate/run.ts',
    "import { compare } from '../compare/compare.js';",
    'engines/compare/compare.js',
  ],
  [
    'engines/fuzz/timed/plan.ts',
    "import type { Setup } from '../../trials/set-up.js';",
    'engines/trials/set-up.js',
  ],
  ['engines/faults/suspects.ts', "import { run } from '../index.js';", 'engines/index.js'],
  [
    'figures/core/theme.ts',
    "const load = () => import('../saving/save.node.js');",
    'figures/saving/save.node.js',
  ],
  [
    'grading/runner/grade.ts',
    "export * from '../class/grade-class.node.js';",
    'grading/class/grade-class.node.js',
  ],
])('the folder check reports an upward import that is planted in %s', (file, planted, target) => {
  const code = readFileSync(join(src, file), 'utf8');
  expect(findUpwardImports(file, `${code}\n${planted}`)).toEqual([target]);
});

test('the diagram of docs/contributing/architecture.md shows the layers, from the top down', () => {
  const page = readFileSync(join(src, '..', 'docs', 'contributing', 'architecture.md'), 'utf8');
  const shown = [...page.matchAll(/^[ │]*│ {3}([\w-]+) /gm)].map(([, layer]) => layer);
  expect(shown).toEqual(names.toReversed());
});

test('docs/contributing/architecture.md shows the folders of the engines, from the top down', () => {
  const page = readFileSync(join(src, '..', 'docs', 'contributing', 'architecture.md'), 'utf8');
  const [, picture = ''] = /## The folders of the engines.*?```(.*?)```/s.exec(page) ?? [];
  expect(picture.match(/^[\w-]+/gm)).toEqual(FOLDERS.engines?.toReversed());
});
