/**
 * A run records every event. If they do not fit in memory, it must throw a catchable error instead of crashing the
 * process.
 */
// @module-tag long
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';

const library = new URL('../../../dist/index.js', import.meta.url).href;

/** Returns the output of a program with a small heap, in which two nodes count forever. */
const runProgram = (
  program: string,
  { flags = ['--max-old-space-size=100'], NODE_OPTIONS = '' } = {},
): string =>
  execFileSync(
    process.execPath,
    [
      ...flags,
      '--input-type=module',
      '--eval',
      `import { role, run, sample, send, system } from ${JSON.stringify(library)};
      const count = (state, { n }, from) => [{ n }, send(from, { type: 'Count', n: n + 1 })];
      const counter = role({
        start: ({ id }) => id === 0 ? [{ n: 0 }, send(1, { type: 'Count', n: 1 })] : { n: 0 },
        on: { Count: count },
      });
      const counters = system({ nodes: 2, role: counter });
      ${program}`,
    ],
    { encoding: 'utf8', env: { ...process.env, NODE_OPTIONS } },
  );

test('a run that would exhaust memory throws an error that reports its progress and suggests remedies', () => {
  const error = runProgram(`
    try {
      run(counters, { limits: { events: 10_000_000 } });
    } catch (error) {
      console.log(String(error));
    }`);
  expect(error).toMatch(
    /^ArgumentError: Memory is nearly full: this run has recorded [\d,]+ events, up to \d+ ms\. Shorten it with until or limits\.events, or use sample, which records no events\.\n$/,
  );
});

/** The later attempts meet the garbage of the earlier ones. */
const ATTEMPTS = chooseByTier({ ci: 2, release: 3 });

const TRY_REPEATEDLY = `
  for (let attempt = 0; attempt < ${ATTEMPTS}; attempt++) {
    try {
      run(counters, { limits: { events: 10_000_000 } });
    } catch (error) {
      console.log(error.message);
    }
  }`;

type Limit = [place: string, options: { flags: string[]; NODE_OPTIONS: string }];

test.each<Limit>([
  ['on the command line', { flags: ['--max-old-space-size=64'], NODE_OPTIONS: '--max-old-space-size=200' }],
  ...addForRelease<Limit>(['in NODE_OPTIONS', { flags: [], NODE_OPTIONS: '--max_old_space_size=64' }]),
])('a heap limit %s is respected even if it is smaller than the young generation', (_, options) => {
  expect(runProgram(TRY_REPEATEDLY, options).match(/^Memory is nearly full/gm)).toHaveLength(ATTEMPTS);
});

test('checking the heap does not abort a process whose own data already fills most of it', {
  tags: ['release'],
}, () => {
  const output = runProgram(
    `import { getHeapStatistics } from 'node:v8';
    globalThis.kept = [];
    for (gc(); getHeapStatistics().used_heap_size < 165 * 2 ** 20; )
      kept.push(Array.from({ length: 20_000 }, (_, n) => ({ n })));
    ${TRY_REPEATEDLY}`,
    { flags: ['--max-old-space-size=200', '--expose-gc'] },
  );
  expect(output.match(/^Memory is nearly full/gm)).toHaveLength(ATTEMPTS);
});

test('using `until` or sample, as the memory error suggests, avoids it', () => {
  const output = runProgram(`
    console.log(run(counters, { until: 9_000 }).events.length);
    console.log(sample(counters, { trials: 1, limits: { events: 400_000 } }).traffic.delivered);`);
  // The two starts, and a message each ms.
  expect(output).toBe('9002\n399998\n');
});
