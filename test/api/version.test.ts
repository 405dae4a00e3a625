/** package.json has the version. Other manifests cannot refer to it, so they are checked to agree. */
// @module-tag quick
import { globSync } from 'node:fs';
import semver from 'semver';
import { expect, test } from 'vitest';
import { RELEASED_EDITIONS } from '../../src/assignments/editions/released-editions.js';
import { VERSION } from '../../src/util/package/version.js';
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

test('the table of versions and the editions list the releases in ascending order, up to this version', () => {
  const rows = [...readPage('test/stored/README.md').matchAll(/^\| (\d+\.\d+\.\d+) \| `([\da-f]+)` \|/gm)];
  const versions = [...rows.map(([, released]) => released), version];
  expect(versions).toEqual(versions.toSorted(semver.compare));
  // An edition's key may be a longer form of the hash.
  const editions = Object.keys(RELEASED_EDITIONS).map((key) =>
    rows.findIndex(([, , commit]) => key.startsWith(commit!)),
  );
  expect(editions).toEqual(editions.toSorted((a, b) => a - b));
  expect(editions.at(-1)).toBe(rows.length - 1);
});
