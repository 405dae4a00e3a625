/** Runs Git for the release scripts, and for the tests that a release resumes. */
import { execFileSync } from 'node:child_process';
import { UserError } from './errors.mjs';
import { places } from './paths.mjs';

/**
 * Runs Git in a folder and returns its output.
 * @param {string} folder
 * @param {string[]} args
 */
export function runGitIn(folder, ...args) {
  try {
    // Otherwise `git status` locks the index, and a commit at the same moment fails.
    return execFileSync('git', ['--no-optional-locks', ...args], {
      cwd: folder,
      encoding: 'utf8',
      stdio: 'pipe',
      maxBuffer: Infinity,
    }).trimEnd();
  } catch (error) {
    const { stderr, message } = /** @type {Error & { stderr?: string }} */ (error);
    throw new UserError(
      `\`git ${args[0]}\` failed in ${folder}:\n${stderr?.trim() || message}\nFix that, then run the same command again.`,
    );
  }
}

/**
 * Runs Git in this clone and returns its output.
 * @param {string[]} args
 */
export const runGit = (...args) => runGitIn(places.root, ...args);

/**
 * Returns a line for each changed or untracked file of a clone, or an empty string if everything is committed.
 * @param {string} folder
 */
export const describeUncommitted = (folder) =>
  runGitIn(folder, 'status', '--short', '--untracked-files=normal');
