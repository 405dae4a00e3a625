/** Which files a resumed run leaves out, after the tests of a miniature project have run. */
// @module-tag git
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { places } from '../../scripts/lib/paths.mjs';
import { listPassedFiles } from '../support/passed-files.js';
import { folderWith } from '../support/temp-folder.js';

const PASSING = "test('passes', () => {});";

function createProject(files: Record<string, string>) {
  const cwd = folderWith({ '.gitignore': 'node_modules\n', 'library.ts': '', ...files });
  const git = (...args: string[]) => execFileSync('git', args, { cwd, stdio: 'pipe' });
  const commit = () => {
    git('add', '.');
    git('-c', 'user.name=T', '-c', 'user.email=t@example.org', 'commit', '--no-gpg-sign', '-m', 'Change');
  };
  git('init');
  commit();
  const vitest = join(places.root, 'node_modules', 'vitest', 'vitest.mjs');
  const reporter = join(places.root, 'test', 'support', 'passed-files.ts');
  return {
    git,
    commit,
    edit: (file: string) => appendFileSync(join(cwd, file), '\n'),
    listPassed: () => listPassedFiles(cwd).sort(),
    runTests: (QUORUMLAB_TEST_RELEASE = '1') =>
      spawnSync(process.execPath, [vitest, 'run', '--globals', '--maxWorkers=1', `--reporter=${reporter}`], {
        cwd,
        env: { ...process.env, QUORUMLAB_TEST_RELEASE },
      }).status,
  };
}

test('a file counts as passed only if every test ran and nothing went wrong', () => {
  const { runTests, listPassed } = createProject({
    'passes.test.ts': PASSING,
    'fails.test.ts': `${PASSING} test('fails', () => { throw new Error(); });`,
    'skips.test.ts': `${PASSING} test.skip('is skipped', () => {});`,
    'hook.test.ts': `${PASSING} afterAll(() => { throw new Error(); });`,
    'rejects.test.ts': `test('rejects', async () => {
      Promise.reject(new Error());
      await new Promise((resolve) => setTimeout(resolve, 10));
    });`,
  });
  expect(runTests()).toBe(1);
  expect(listPassed()).toEqual(['passes.test.ts']);
});

test('a pass does not count if the clone was edited during the run, even if the edit is discarded', () => {
  const { git, runTests, listPassed } = createProject({
    'edits.test.ts': `import { writeFileSync } from 'node:fs';
      test('edits', () => writeFileSync('library.ts', 'edited'));`,
  });
  expect(runTests()).toBe(0);
  git('checkout', 'library.ts');
  expect(listPassed()).toEqual([]);
});

test('a pass does not count if a commit was made during the run', { tags: 'release' }, () => {
  const { git, runTests, listPassed } = createProject({
    'commits.test.ts': `import { execSync } from 'node:child_process';
      test('commits', () => {
        execSync('git -c user.name=T -c user.email=t@example.org commit --no-gpg-sign --allow-empty -m Later');
      });`,
  });
  expect(runTests()).toBe(0);
  git('reset', '--hard', 'HEAD~');
  expect(listPassed()).toEqual([]);
});

test('a pass needs the release tier, and holds while only other test files change', () => {
  const { runTests, listPassed, edit, commit } = createProject({
    'a.test.ts': PASSING,
    'b.test.ts': PASSING,
  });
  expect(runTests('0')).toBe(0);
  expect(listPassed()).toEqual([]);
  expect(runTests()).toBe(0);
  expect(listPassed()).toEqual(['a.test.ts', 'b.test.ts']);

  edit('b.test.ts');
  expect(listPassed).toThrow('uncommitted changes');
  commit();
  expect(listPassed()).toEqual(['a.test.ts']);

  edit('library.ts');
  commit();
  expect(listPassed()).toEqual([]);
});
