import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { writeStamp } from '../../scripts/lib/build-stamp.mjs';
import { writeLibraryPackage } from '../../scripts/lib/library-package.mjs';
import { refuseLinks } from './file-system-traits.ts';

const manifest = readFileSync(join(import.meta.dirname, '../../package.json'), 'utf8');
const MODULES = Object.entries<{ node?: string; default?: string }>(JSON.parse(manifest).exports)
  .filter(([path]) => !path.endsWith('.json'))
  .map(([path, target]) => [`quorumlab${path.slice(1)}`, target.node ?? target.default]) as string[][];

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Makes a clone with the real manifest, whose built modules each export one object. */
function createClone(): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorumlab-package-')));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  write(join(root, 'package.json'), manifest);
  write(join(root, 'work/package.json'), '{}');
  mkdirSync(join(root, 'node_modules'));
  for (const [, file] of MODULES) write(join(root, file!), 'export const one = {};');
  writeStamp(join(root, 'dist'), 'first');
  return root;
}

/** Whether each name, imported in `work/`, gives the same object as its file in the clone's build. */
function loadsOnce(root: string, modules = MODULES): boolean {
  const script = `
    const same = ${JSON.stringify(modules)}.map(async ([name, file]) => (await import(name)).one === (await import('../' + file)).one);
    process.stdout.write(String((await Promise.all(same)).every(Boolean)));`;
  const args = ['--input-type=module', '--eval', script];
  return execFileSync(process.execPath, args, { cwd: join(root, 'work'), encoding: 'utf8' }) === 'true';
}

describe.each([
  ['with links', () => {}],
  ['without links', refuseLinks],
])('on a drive %s', (_, prepareDrive) => {
  test('a folder with its own package.json imports every entry point, and loads it once', async () => {
    const root = createClone();
    prepareDrive();
    await writeLibraryPackage(root);
    expect(loadsOnce(root)).toBe(true);
  });

  test('a copy of the build, which a tool has made by following the link, is replaced', async () => {
    const root = createClone();
    prepareDrive();
    cpSync(join(root, 'dist'), join(root, 'node_modules/quorumlab/dist'), { recursive: true });
    await writeLibraryPackage(root);
    expect(loadsOnce(root)).toBe(true);
  });

  test('the package follows a new build', async () => {
    const root = createClone();
    prepareDrive();
    await writeLibraryPackage(root);
    write(join(root, 'dist/added.js'), 'export const one = {};');
    writeStamp(join(root, 'dist'), 'second');
    await writeLibraryPackage(root);
    expect(loadsOnce(root, [['../node_modules/quorumlab/dist/added.js', 'dist/added.js']])).toBe(true);
  });
});

test('a link to the clone is replaced by a package that leads only to the build', async () => {
  const root = createClone();
  const folder = join(root, 'node_modules/quorumlab');
  symlinkSync(root, folder, 'junction');
  await writeLibraryPackage(root);
  expect(readFileSync(join(root, 'package.json'), 'utf8')).toBe(manifest);
  expect(readdirSync(folder).map((name) => realpathSync(join(folder, name)))).toEqual([
    join(root, 'dist'),
    join(folder, 'package.json'),
  ]);
});

test('in a copied clone, whose link still leads to the original, the copy is loaded', async () => {
  const [original, copy] = [createClone(), createClone()];
  await writeLibraryPackage(original);
  cpSync(join(original, 'node_modules'), join(copy, 'node_modules'), { recursive: true });
  expect(loadsOnce(copy)).toBe(false);
  await writeLibraryPackage(copy);
  expect(loadsOnce(copy)).toBe(true);
});
