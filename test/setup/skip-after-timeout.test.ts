/** After a timeout, the rest of that file is skipped. One child run has all the cases, in a single worker. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import type { JsonTestResults } from 'vitest/reporters';
import { places } from '../../scripts/lib/paths.mjs';
import { PATIENCE } from '../patience.js';
import { folderWith } from '../support/temp-folder.js';

const CHILD_PATIENCE_MS = 1000;

const CONFIG = {
  test: {
    globals: true,
    isolate: false,
    maxWorkers: 1,
    maxConcurrency: 2,
    testTimeout: PATIENCE,
    hookTimeout: PATIENCE,
    expect: { poll: { timeout: CHILD_PATIENCE_MS } },
    setupFiles: [join(places.root, 'test', 'support', 'vitest-setup.ts')],
  },
};

const NEVER = 'new Promise(() => {})';
const POLL = 'expect.poll(() => false).toBe(true)';
const SLEEP = `new Promise((resolve) => setTimeout(resolve, ${CHILD_PATIENCE_MS}))`;

/** Each file's first tests, and the results of these and of a last test that would pass. */
const CASES: Record<string, readonly [source: string, results: string]> = {
  'own-limit': [`test('a', () => ${NEVER}, 20);`, 'failed skipped'],
  poll: [`test('a', async () => { await ${POLL}; });`, 'failed skipped'],
  // As a browser's action or the kernel's client does.
  'rejected-wait': [`test('a', async () => { await ${SLEEP}; throw new Error(); });`, 'failed skipped'],
  'stopped-clock': [
    `afterAll(() => vi.useRealTimers());
    test('a', () => { vi.useFakeTimers(); return ${NEVER}; }, 20);`,
    'failed skipped',
  ],
  'advanced-clock': [
    `afterAll(() => vi.useRealTimers());
    test('a', () => { vi.useFakeTimers().advanceTimersByTime(1e9); throw new Error(); });`,
    'failed passed',
  ],
  'slow-pass': [`test('a', () => ${SLEEP});`, 'passed passed'],
  'concurrent-timeouts': [
    `test.concurrent.each([1, 2, 3])('%i', () => ${NEVER}, 200);`,
    'failed failed skipped skipped',
  ],
  'concurrent-failure-after-waiting-for-a-turn': [
    `test.concurrent.each([1, 2])('%i', () => ${SLEEP});
    test.concurrent('3', () => { throw new Error(); });`,
    'passed passed failed passed',
  ],
};

test('a timeout fails the run and skips the rest of its file, but no other file, and no other failure skips anything', () => {
  const cases = Object.entries(CASES);
  const cwd = folderWith({
    'vitest.config.mjs': `export default ${JSON.stringify(CONFIG)};`,
    ...Object.fromEntries(
      cases.map(([name, [source]]) => [`${name}.test.js`, `${source}\ntest('last', () => {});`]),
    ),
  });
  const vitest = join(places.root, 'node_modules', 'vitest', 'vitest.mjs');
  const { status, stderr } = spawnSync(
    process.execPath,
    [vitest, 'run', '--reporter=json', '--outputFile=results.json'],
    {
      cwd,
      env: { ...process.env, PATIENCE: String(CHILD_PATIENCE_MS / 1000) },
      encoding: 'utf8',
      timeout: PATIENCE,
    },
  );
  expect(status, stderr).toBe(1);
  const { testResults }: JsonTestResults = JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8'));
  const results = testResults.map(({ name, assertionResults }) => [
    basename(name, '.test.js'),
    assertionResults.map((result) => result.status).join(' '),
  ]);
  expect(Object.fromEntries(results)).toEqual(
    Object.fromEntries(cases.map(([name, [, expected]]) => [name, expected])),
  );
});
