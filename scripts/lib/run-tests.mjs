/** `npm test`: runs the format, lint and type checks and the tests, and prints one total. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pythonOf } from './paths.mjs';
import { checkPython } from './python-checks.mjs';
import { capture, foreground } from './subprocess.mjs';

export const REPORTER_OPTIONS = [
  '--reporter=default',
  '--reporter=./test/support/skip-reporter.ts',
  '--reporter=./scripts/lib/test-count-reporter.mjs',
];

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 */

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {string[]} rest arguments for Vitest, optionally preceded by `quick`
 * @returns {Promise<number>} 0 if nothing failed
 */
export async function test(tools, rest) {
  const { node, places, env } = tools;
  const bin = (/** @type {string[]} */ ...path) => join(places.nodeModules, ...path);
  const run = (/** @type {string[]} */ ...args) => capture(node, args, { cwd: places.root, env });
  const biome = bin('@biomejs', 'biome', 'bin', 'biome');
  const checks = await Promise.all([
    report('Format, lint, import direction', run(biome, 'check', '--error-on-warnings')),
    report('Types', run(bin('typescript', 'bin', 'tsc'), '-p', join(places.root, 'tsconfig.json'))),
  ]);
  // A quick run does not install .venv-test, which has ruff and mypy.
  if (rest[0] !== 'quick') {
    checks.push(
      await report('Python format, lint, types', checkPython(pythonOf(places.testVenv), places.root)),
    );
  }
  const tests = await runVitest(tools, bin('vitest', 'vitest.mjs'), vitestArguments(rest));
  const failed = checks.filter((passed) => !passed).length;
  const counts = {
    ...tests,
    passed: tests.passed + checks.length - failed,
    failed: tests.failed + failed,
  };
  console.log(countLine(counts));
  return counts.failed === 0 ? 0 : 1;
}

/**
 * Translates a leading `quick` into the Vitest project of that name.
 * @param {string[]} rest
 */
export const vitestArguments = (rest) => (rest[0] === 'quick' ? ['--project=quick', ...rest.slice(1)] : rest);

/** @param {Counts} counts */
export function countLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/**
 * @param {string} name
 * @param {ReturnType<typeof capture>} check
 * @returns {Promise<boolean>} whether it passed
 */
async function report(name, check) {
  const { code, output } = await check;
  if (code !== 0) console.log(output.trimEnd());
  console.log(`${code === 0 ? 'passed' : 'FAILED'}: ${name}`);
  return code === 0;
}

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {string} program
 * @param {string[]} rest
 * @returns {Promise<Counts>}
 */
async function runVitest({ node, places, env }, program, rest) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  const file = join(folder, 'counts.json');
  try {
    const args = [program, 'run', ...REPORTER_OPTIONS, ...rest];
    const code = await foreground(node, args, { cwd: places.root, env: { ...env, QUORUMLAB_COUNTS: file } });
    return reconcileCounts(code, readCounts(file));
  } finally {
    rmSync(folder, { recursive: true, force: true });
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
