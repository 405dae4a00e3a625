/** Installing the library from source, which makes npm build it. */
// @module-tag git
// @module-tag install

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addTarballUrls } from '../../scripts/lib/step-npm.mjs';
import { addForRelease } from '../support/release-tier.js';
import { npm, Project, repository } from './consumer-project.js';
import { readCommands, Terminal } from './documented-commands.js';

const clone = new Project();
const terminal = new Terminal();

/** Whatever the build does not need is neither installed nor copied. */
const TESTING = ['@biomejs/biome', 'fast-check', 'katex', 'playwright-core', 'reveal.js', 'vitest'];
const OTHERS = /^(bench|docs|web|notebooks|test)\//;

/**
 * A fresh clone with the uncommitted changes and without the test tools. Its lockfile has tarball URLs, which saves npm
 * from fetching each package's metadata.
 */
beforeAll(async () => {
  const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, encoding: 'utf8' });
  const files = git(repository, 'ls-files', '--cached', '--others', '--exclude-standard', '-z').split('\0');
  for (const file of files.filter((file) => file !== '' && !OTHERS.test(file))) {
    cpSync(join(repository, file), join(clone.folder, file), { force: true });
  }
  const read = (name: string) => JSON.parse(readFileSync(join(clone.folder, name), 'utf8'));
  const manifest = read('package.json');
  const lock = read('package-lock.json');
  for (const { devDependencies } of [manifest, lock.packages['']]) {
    for (const name of TESTING) delete devDependencies[name];
  }
  for (const one of [manifest, lock.packages['']]) {
    one.workspaces = one.workspaces.filter((folder: string) => !OTHERS.test(`${folder}/`));
  }
  for (const path of Object.keys(lock.packages)) {
    const { link, resolved } = lock.packages[path];
    if (OTHERS.test(`${path}/`) || (link && OTHERS.test(`${resolved}/`))) delete lock.packages[path];
  }
  const registry = (await npm(repository, 'config', 'get', 'registry')).trim();
  clone.write('package.json', JSON.stringify(manifest));
  clone.write(
    'package-lock.json',
    JSON.stringify({ ...lock, packages: addTarballUrls(lock.packages, registry) }),
  );
  git(clone.folder, 'init', '--quiet');
  git(clone.folder, 'add', '--all');
  const somebody = ['-c', 'user.name=Somebody', '-c', 'user.email=somebody@example.org'];
  git(clone.folder, ...somebody, 'commit', '--quiet', '--message', 'As it is');
  await terminal.open();
});
afterAll(() => {
  terminal.close();
  clone.remove();
});

test.each<[string, string]>([
  ['docs/library.md', 'Install a copy'],
  // npm does the same with its own checkout of the clone, which takes twice as long.
  ...addForRelease<[string, string]>(['docs/library.md', 'Install from git']),
])('the commands in %s under "%s" install a working library', async (page, heading) => {
  const project = new Project();
  try {
    await terminal.run(readCommands(page, heading, clone.folder), project.folder);
    const file = project.write(
      'use.mjs',
      "import { majority } from 'quorumlab';\nconsole.log(majority(3, 5));",
    );
    expect(await project.node([file])).toEqual({ code: 0, stdout: 'true\n', stderr: '' });
    const { stdout } = await project.command('quorumlab', [
      'sample',
      'paxos-round',
      '--loss',
      '0',
      '--trials',
      '10',
    ]);
    expect(stdout).toContain('success     10');
  } finally {
    project.remove();
  }
});
