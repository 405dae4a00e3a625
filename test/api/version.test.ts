/** package.json has the version. Other manifests cannot refer to it, so they are checked to agree. */
// @module-tag quick
import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/util/version.js';
import { pages, readPage, repository } from '../examples/markdown-pages.js';

const readJson = (file: string) => JSON.parse(readPage(file));
const { version } = readJson('package.json');

const findManifests = (name: string) =>
  globSync([name, `{docs,export,kernel,scripts,web}/{,!(dist|node_modules|out)/}${name}`], {
    cwd: repository,
  });

test('the library has the version of the package', () => {
  expect(VERSION).toBe(version);
});

test.each(findManifests('package.json'))('%s has the version of the package', (file) => {
  expect(readJson(file).version).toBe(version);
});

test.each(findManifests('package-lock.json'))('%s has that version for all our own packages', (file) => {
  const lockfile = readJson(file);
  const own = Object.keys(lockfile.packages).filter((path) => !path.includes('node_modules'));
  const versions = [lockfile.version, ...own.map((path) => lockfile.packages[path].version)];
  expect(new Set(versions)).toEqual(new Set([version]));
});

test('the Python packages have the version of the package', () => {
  const versions = findManifests('pyproject.toml').map(
    (file) => /^version = "(.*)"/m.exec(readPage(file))?.[1],
  );
  expect(new Set(versions)).toEqual(new Set([version]));
});

test('the documented commands name the archives of this version', () => {
  const archives = pages.flatMap((page) => readPage(page).match(/quorumlab[\w-]*-\d+\.\d+\.\d+/g) ?? []);
  expect(archives).toContain(`quorumlab-${version}`);
  expect(archives.filter((name) => !name.endsWith(`-${version}`))).toEqual([]);
});
