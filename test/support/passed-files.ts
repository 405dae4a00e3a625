/** Remembers the test files that have passed, so that a release's tests continue after an interruption, or after a test is fixed. */
import { appendFileSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { describeUncommitted, runGitIn } from '../../scripts/lib/git.mjs';
import { runsReleaseTier } from './release-tier.ts';

export const resumesRun: boolean = process.env.QUORUMLAB_TEST_RESUME === '1';

/** The journal has a line "COMMIT PATH" for each pass. It is kept in Git's folder, so that it is neither committed nor cleaned away. */
const locateJournal = (root: string): string =>
  resolve(root, runGitIn(root, 'rev-parse', '--git-path', 'quorumlab-passed-tests'));

/** Returns undefined if the clone no longer has the commit. */
function listChangesSince(root: string, commit: string): string[] | undefined {
  if (runGitIn(root, 'rev-parse', '--revs-only', `${commit}^{commit}`) === '') return undefined;
  return runGitIn(root, 'diff', '--name-only', '--no-renames', commit, 'HEAD').split('\n').filter(Boolean);
}

/**
 * Lists the files that need not run again: since they passed, only other test files have changed.
 * @throws Error if the clone has uncommitted changes, because the journal names what was tested by its commit
 */
export function listPassedFiles(root: string): string[] {
  const uncommitted = describeUncommitted(root);
  if (uncommitted !== '')
    throw new Error(
      `QUORUMLAB_TEST_RESUME=1 needs a clone without uncommitted changes, but this one has:\n${uncommitted}\nCommit them, or unset the variable.`,
    );
  const journal = readFileSync(locateJournal(root), { encoding: 'utf8', flag: 'a+' });
  const passes = Array.from(journal.matchAll(/^(\w+) (.+)$/gm), ([, commit = '', path = '']) => ({
    commit,
    path,
  }));
  const commits = new Set(passes.map(({ commit }) => commit));
  const changes = new Map([...commits].map((commit) => [commit, listChangesSince(root, commit)]));
  const holding = passes.filter(({ commit, path }) =>
    changes.get(commit)?.every((changed) => changed.endsWith('.test.ts') && changed !== path),
  );
  return [...new Set(holding.map(({ path }) => path))];
}

/** Records a file as soon as all of its tests have passed, with their release tier and none skipped. */
export default class PassedFilesReporter implements Reporter {
  #vitest?: Vitest;
  #commit = '';

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
    this.#commit = runGitIn(vitest.config.root, 'rev-parse', 'HEAD');
  }

  onTestModuleEnd(module: TestModule): void {
    if (!this.#vitest || !runsReleaseTier || module.state() !== 'passed') return;
    if ([...module.children.allTests()].some((test) => test.result().state !== 'passed')) return;
    // An error outside any test fails the run, but no file. One that names no file may be this one's.
    const errors = this.#vitest.state.getUnhandledErrors() as { VITEST_TEST_PATH?: string }[];
    if (errors.some((error) => (error.VITEST_TEST_PATH ?? module.moduleId) === module.moduleId)) return;
    // After an edit during the run, the file may have tested other code.
    const { root } = this.#vitest.config;
    if (describeUncommitted(root) !== '' || runGitIn(root, 'rev-parse', 'HEAD') !== this.#commit) return;
    appendFileSync(locateJournal(root), `${this.#commit} ${module.relativeModuleId}\n`);
  }
}
