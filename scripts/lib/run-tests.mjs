/** `npm test`: runs the chosen tests, with their checks, and prints one total. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { IMPORTED_TOOLS } from './code-checks.mjs';
import { UserError } from './errors.mjs';
import { remove, tryReadFile } from './file-operations.mjs';
import { pythonOf } from './paths.mjs';
import { checkPython } from './python-checks.mjs';
import { setUp } from './setup.mjs';
import { capture, foreground } from './subprocess.mjs';
import { listPartsFor, planRun } from './test-selection.mjs';

/** The reporters of every run. They follow those that the plan chooses. */
export const REPORTER_OPTIONS = [
  '--reporter=./test/support/skip-reporter.ts',
  '--reporter=./scripts/lib/test-count-reporter.mjs',
];

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ name: string, passed: boolean }} CheckResult
 */

/**
 * @param {string[]} rest arguments for Vitest, optionally preceded by `quick`, `ci` or `all`
 * @returns {Promise<number>} 0 if nothing failed
 */
export async function test(rest) {
  // Vitest itself says which files the arguments select, so it is installed first. The other tools are for `npx tsc`.
  const runner = await setUp([...IMPORTED_TOOLS, 'quorumlab']);
  const plan = await planRun(rest, (args) => listTestFiles(runner, args));
  const parts = listPartsFor(plan.files);
  if (plan.checksCode) parts.push('formatter');
  if (plan.checksPython) parts.push('pythonTestTools');
  const tools = await setUp(parts);

  const env = {
    QUORUMLAB_TEST_INSTALL: plan.installsPackages ? '1' : '0',
    QUORUMLAB_TEST_RELEASE: plan.runsReleaseTier ? '1' : '0',
    ...tools.env,
  };
  // Signal handlers run in this order. Vitest's must forward the signal before that of the checks exits.
  const [tests, checks] = await Promise.all([
    runVitest({ ...tools, env }, plan),
    plan.checksCode ? runChecks(tools, plan.checksPython) : [],
  ]);
  if (plan.omissions) console.log(plan.omissions);
  // Repeated here, because the tests' output has buried them.
  const failures = checks.filter(({ passed }) => !passed);
  for (const { name } of failures) console.log(`FAILED: ${name} (its output is above)`);
  const failed = failures.length;
  const counts = {
    ...tests,
    passed: tests.passed + checks.length - failed,
    failed: tests.failed + failed,
  };
  console.log(countLine(counts));
  return counts.failed === 0 ? 0 : 1;
}

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {string[]} args
 * @returns {Promise<import('./test-selection.mjs').TestFile[]>}
 */
export async function listTestFiles({ node, places, env }, args) {
  // The listing goes into a file, because the bundler may print warnings among it.
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  const listing = join(folder, 'files.json');
  try {
    const command = [locateVitest(places), 'list', '--filesOnly', `--json=${listing}`, ...args];
    // List passed files too, so that a resumed run gets the same checks and set-up as a whole one.
    const options = { cwd: places.root, env: { ...env, QUORUMLAB_TEST_RESUME: '0' } };
    const { code, output } = await capture(node, command, options);
    if (code !== 0) throw new UserError(output.trimEnd());
    /** @type {{ file: string, projectName: string }[]} */
    const files = JSON.parse(tryReadFile(listing) ?? '[]');
    if (files.length === 0) {
      throw new UserError(
        `No test file matches: ${args.join(' ')}. Give a part of its path, such as test/model.`,
      );
    }
    return files.map(({ file, projectName }) => ({
      project: projectName,
      path: relative(places.root, file).replaceAll(sep, '/'),
    }));
  } finally {
    await remove(folder);
  }
}

/** @param {import('./paths.mjs').Places} places */
const locateVitest = ({ nodeModules }) => join(nodeModules, 'vitest', 'vitest.mjs');

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {boolean} checksPython
 * @returns {Promise<CheckResult[]>}
 */
function runChecks({ places }, checksPython) {
  const checks = ['lint', 'typecheck'].map((command) =>
    report(
      `npm run ${command}`,
      capture(process.execPath, [join('scripts', 'workbook.mjs'), command], { cwd: places.root }),
    ),
  );
  if (checksPython) {
    checks.push(report('Python format, lint, types', checkPython(pythonOf(places.testVenv), places.root)));
  }
  return Promise.all(checks);
}

/** @param {Counts} counts */
export function countLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/**
 * @param {string} name
 * @param {ReturnType<typeof capture>} check
 * @returns {Promise<CheckResult>}
 */
async function report(name, check) {
  const { code, output } = await check;
  if (code !== 0) console.log(output.trimEnd());
  console.log(`${code === 0 ? 'passed' : 'FAILED'}: ${name}`);
  return { name, passed: code === 0 };
}

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {import('./test-selection.mjs').Plan} plan
 * @returns {Promise<Counts>}
 */
async function runVitest({ node, places, env }, plan) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  const file = join(folder, 'counts.json');
  try {
    const reporters = plan.reporters.map((name) => `--reporter=${name}`);
    if (process.env.QUORUMLAB_TEST_RESUME === '1')
      reporters.push('--reporter=./test/support/passed-files.ts');
    const args = [locateVitest(places), 'run', ...reporters, ...REPORTER_OPTIONS, ...plan.args];
    const code = await foreground(node, args, { cwd: places.root, env: { ...env, QUORUMLAB_COUNTS: file } });
    return reconcileCounts(code, readCounts(file));
  } finally {
    await remove(folder);
  }
}

/**
 * Counts one failure if Vitest failed without a failing test, as when it crashes or finds no tests.
 * @param {number} code
 * @param {Counts | undefined} counts
 * @returns {Counts}
 */
export function reconcileCounts(code, counts = { passed: 0, failed: 0, skipped: 0 }) {
  return code !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
}

/**
 * @param {string} file
 * @returns {Counts | undefined}
 */
function readCounts(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
