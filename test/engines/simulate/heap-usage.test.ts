/**
 * A run keeps all that happened. Where that does not fit into the memory, it ends with an error that can be caught, and not with
 * the process.
 */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

const library = new URL('../../../dist/index.js', import.meta.url).href;

/** What a program prints that has 100 MB for its data, and two nodes that count for ever. */
const printed = (program: string): string =>
  execFileSync(
    process.execPath,
    [
      '--max-old-space-size=100',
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
    { encoding: 'utf8' },
  );

test('a run that would fill the memory ends with an error that says how far it came, and what helps', () => {
  const error = printed(`
    try {
      run(counters, { maxEvents: 10_000_000 });
    } catch (error) {
      console.log(String(error));
    }`);
  expect(error).toMatch(
    /^ArgumentError: Memory is nearly full: this run has recorded [\d,]+ events, up to \d+ ms\. Shorten it with until or limits\.events, or use sample, which records no events\.\n$/,
  );
});

test('what it says does help', () => {
  const printedThen = printed(`
    console.log(run(counters, { until: 9_000 }).events.length);
    console.log(sample(counters, { trials: 1, maxEvents: 400_000 }).traffic.delivered);`);
  // The two starts, and a message each ms.
  expect(printedThen).toBe('9002\n399998\n');
});
