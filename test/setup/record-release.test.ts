/** Makes releases of a miniature project, whose `npm` only logs its arguments. */
// @module-tag git
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import { FILES } from '../../scripts/lib/release-edits.mjs';
import { RELEASED_EDITIONS } from '../../src/assignments/editions/released-editions.js';
import { readPage, repository } from '../examples/markdown-pages.js';
import { folderWith } from '../support/temp-folder.js';

const NPM = `const { appendFileSync } = require('node:fs');
const command = process.argv.slice(2).join(' ');
appendFileSync('npm.log', command + (process.env.QUORUMLAB_TEST_RESUME === '1' ? ' (resumed)' : '') + '\\n');
process.exitCode = command === process.env.FAILING ? 1 : 0;`;

/** The released notebooks, and a new one. */
const EDITION = Object.assign({}, ...Object.values(RELEASED_EDITIONS), {
  '99-new': { plan: '99.1', 'no-points': null },
});

const formatJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

const createLockfile = (version: string): string =>
  formatJson({
    version,
    packages: { '': { version }, kernel: { version }, 'node_modules/other': { version: '1.0.0' } },
  });

const CHANGELOG =
  '# Changelog\n\n## 99.10.0\n\n## 99.9.0\n\n## 99.0.0\n\n### Upgrade to 99.0.0\n\n## 1.0.0 (5 May 2029)\n';

function createProject() {
  const root = folderWith({
    '.gitignore': 'node_modules\n.setup\nnpm.log\n',
    'bin/npm': '#!/bin/sh\nexec "$TEST_NODE" bin/npm.cjs "$@"\n',
    'bin/npm.cmd': '@"%TEST_NODE%" bin\\npm.cjs %*\r\n',
    'bin/npm.cjs': NPM,
    'package.json': formatJson({ version: '1.0.0', exports: {} }),
    'package-lock.json': createLockfile('1.0.0'),
    'kernel/pyproject.toml': 'version = "1.0.0"\n',
    'README.md': 'npm install ./quorumlab-export-1.0.0.tgz\n',
    [FILES.changelog]: CHANGELOG,
    'data/README.md': 'Written by quorumlab 1.0.0.\n',
    // The standard check value of CRC-32 is that of this text: cbf43926.
    'notebooks/README.md': '123456789',
    [FILES.currentEdition]: `export const CURRENT_EDITION = ${JSON.stringify(EDITION)};`,
    // The real files, so that a change of their layout fails here and not during a release.
    ...Object.fromEntries(
      [FILES.version, FILES.releasedEditions, FILES.checksums, FILES.versions].map((file) => [
        file,
        readPage(file),
      ]),
    ),
  });
  chmodSync(join(root, 'bin', 'npm'), 0o755);
  for (const path of ['scripts/record-release.mjs', 'scripts/lib'])
    cpSync(join(repository, path), join(root, path), { recursive: true });
  symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');

  const pathName = Object.keys(process.env).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  const env = {
    ...process.env,
    [pathName]: join(root, 'bin') + delimiter + process.env[pathName],
    TEST_NODE: process.execPath,
    GIT_COMMITTER_DATE: '2030-02-03T23:30:00-05:00',
  };
  const git = (...args: string[]) =>
    execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe' }).trim();
  git('init');
  git('config', 'user.name', 'T');
  git('config', 'user.email', 't@example.org');
  git('config', 'commit.gpgSign', 'false');
  git('add', '.');
  git('commit', '-m', 'Start');
  return {
    root,
    git,
    setClock: (time: string) => Object.assign(env, { GIT_COMMITTER_DATE: time }),
    read: (file: string) => readFileSync(join(root, file), 'utf8'),
    release: (target: string, FAILING = '') =>
      spawnSync(process.execPath, ['scripts/record-release.mjs', target], {
        cwd: root,
        env: { ...env, FAILING },
        encoding: 'utf8',
      }),
  };
}

test('one command raises the version, tests that commit and records it', () => {
  const { root, git, read, release } = createProject();
  expect(release('99.0.0')).toMatchObject({ status: 0, stderr: '' });

  expect(JSON.parse(read('package.json')).version).toBe('99.0.0');
  expect(read('package-lock.json')).toBe(createLockfile('99.0.0'));
  expect(read('kernel/pyproject.toml')).toBe('version = "99.0.0"\n');
  expect(read(FILES.version)).toContain("VERSION = '99.0.0';");
  expect(read('README.md')).toBe('npm install ./quorumlab-export-99.0.0.tgz\n');
  expect(read('data/README.md')).toContain('1.0.0');
  expect(read('npm.log')).toMatch(
    /^run typecheck\nrun notebooks\ntest -- all \(resumed\)\nrun lint\ntest -- [^(]*\n$/,
  );

  const [, commit = ''] = /\| 99\.0\.0 \| `(\w+)` \| 4 February 2030 \|\n\n/.exec(read(FILES.versions)) ?? [];
  expect(git('rev-parse', commit)).toBe(git('rev-parse', 'HEAD~'));
  expect(existsSync(join(root, 'test', 'stored', commit, 'notebooks.json.gz'))).toBe(true);
  expect(read(FILES.checksums)).toContain('0xcbf43926,\n];');
  // The unchanged notebooks are left out.
  expect(read(FILES.releasedEditions).split(commit)[1]).toMatch(
    /^'?: {\s+'99-new': {\s+plan: '99.1',\s+'no-points': null,\s+},\s+},\n};\n$/,
  );
  expect(git('status', '--short')).toBe('');
});

test.each([
  ['test -- all', 'Raise the version to 99.0.0'],
  ['run lint', 'Record release 99.0.0'],
])('after `npm %s` has failed, the same command finishes the release', (step, lastCommit) => {
  const { git, release } = createProject();
  expect(release('99.0.0', step)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`\`npm ${step}\` failed`),
  });
  expect(git('log', '-1', '--format=%s')).toBe(lastCommit);
  expect(release('99.0.0').status).toBe(0);
  expect(git('log', '--format=%s')).toBe('Record release 99.0.0\nRaise the version to 99.0.0\nStart');
});

test('the released commit has its date in the changelog: that of the attempt which succeeds, in UTC', () => {
  const { git, read, release, setClock } = createProject();
  release('99.0.0', 'test -- all');
  expect(read(FILES.changelog)).toContain('\n## 99.0.0 (4 February 2030)\n');

  setClock('2030-02-06T00:30:00+02:00');
  expect(release('99.0.0').status).toBe(0);
  const [, commit] = /\| 99\.0\.0 \| `(\w+)` \| 5 February 2030 \|/.exec(read(FILES.versions)) ?? [];
  const dated = CHANGELOG.replace('\n## 99.0.0\n', '\n## 99.0.0 (5 February 2030)\n');
  expect(git('show', `${commit}:${FILES.changelog}`)).toBe(dated.trim());

  setClock('2030-03-01T12:00:00Z');
  expect(release('99.0.0').status).toBe(0);
  expect(read(FILES.changelog)).toBe(dated);
});

test('a version without a section in the changelog is refused before anything changes', () => {
  const { git, release } = createProject();
  expect(release('99.1.0')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('CHANGELOG.md has no heading "## 99.1.0"'),
  });
  expect(git('status', '--short')).toBe('');
  expect(git('log', '--format=%s')).toBe('Start');
});

test('recording a commit again completes a partial record without repeating an entry', () => {
  const { git, release } = createProject();
  release('99.0.0');
  const commit = git('ls-tree', '-d', '--name-only', 'HEAD:test/stored');
  git('checkout', 'HEAD~', '--', FILES.versions);
  expect(release(commit).status).toBe(0);
  expect(git('diff', 'HEAD')).toBe('');
});

test('a version with two digits in a part is released and recorded after one with a single digit', () => {
  const { read, release } = createProject();
  for (const version of ['99.9.0', '99.10.0'])
    expect(release(version)).toMatchObject({ status: 0, stderr: '' });
  expect(read('README.md')).toBe('npm install ./quorumlab-export-99.10.0.tgz\n');

  const rows = [...read(FILES.versions).matchAll(/^\| (99\.[\d.]+) \| `(\w+)` \|/gm)];
  expect(rows.map(([, version]) => version)).toEqual(['99.9.0', '99.10.0']);
  const editions = read(FILES.releasedEditions).match(/(?<=^ {2}'?)\w+(?='?: {)/gm);
  expect(editions?.slice(-2)).toEqual(rows.map(([, , commit]) => commit));
  expect(release('99.9.1').stderr).toContain('package.json already has 99.10.0');
});

test('an earlier version, uncommitted changes and an unknown layout are refused before anything changes', () => {
  const { root, git, release } = createProject();
  expect(release('0.9.0').stderr).toContain('package.json already has 1.0.0');
  writeFileSync(join(root, FILES.version), 'export {};\n');
  expect(release('99.0.0').stderr).toMatch(/uncommitted changes.*\n M src\/util\/package\/version\.ts/);
  git('commit', '-am', 'Remove the constant');
  expect(release('99.0.0').stderr).toContain('Cannot update src/util/package/version.ts');
  expect(git('status', '--short')).toBe('');
});
