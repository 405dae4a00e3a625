import { expect, test } from 'vitest';
import {
  consistentCut,
  crossing,
  cutWhen,
  type End,
  explore,
  fuzz,
  type Run,
  range,
  run,
  sometimes,
  uniform,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

interface Branch {
  readonly recorded: number | null;
  readonly kept: readonly number[];
}

const { bank, ring, line, complete, conserved, finished, isConsistent } = await evaluateCells('01', [
  ...['bank', 'ring', 'line', 'complete'],
  ...['conserved', 'finished', 'isConsistent'],
]);
const recordsChannel = sometimes('a payment is recorded in transit', ({ nodes }: End<Branch>) =>
  nodes.some(({ state }) => state?.kept.length > 0),
);
const properties = [conserved, finished, recordsChannel];
const busyRuns: Run[] = range(1, 30, 1).map((seed) =>
  run(bank(complete(4), { payments: 4, initiators: [0, 2], network: { delay: uniform(0.1, 4) } }), { seed }),
);

test.each([
  ['a ring of four with two initiators', bank(ring(4), { initiators: [0, 2] })],
  ['a line of three with two payments each', bank(line(3), { payments: 2 })],
])('the marker rule conserves money and terminates in every execution of %s', (_, accounts) => {
  const found = explore(accounts, { properties });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'holds', 'found']);
});

test('fuzzing a complete network of five finds no violation', () => {
  const accounts = bank(complete(5), { payments: 3, initiators: [0, 3] });
  const found = fuzz(accounts, { properties, faults: {}, limits: { steps: 10_000 } });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'found']);
});

test('the recorded cut is consistent, and each process records the payments that cross it', () => {
  for (const one of busyRuns) {
    const { cut } = cutWhen(one, ({ recorded }: Branch) => recorded !== null);
    const payments = crossing(one, cut).filter(({ message }) => (message as { type: string }).type === 'Pay');
    expect(consistentCut(one, cut)).toBe(true);
    expect(one.end.nodes.map(({ state }) => (state as Branch).kept.length)).toEqual(
      one.end.nodes.map((_, id) => payments.filter(({ to }) => to === id).length),
    );
  }
});

test('the vector clock test agrees with the search for orphans', () => {
  const verdicts = busyRuns.flatMap((one, i) =>
    range(0, 9, 1).map((step) => {
      const cut = range(1, 4, 1).map((id) => (i + id * id * step) % one.events.length);
      expect(isConsistent(one, cut)).toBe(consistentCut(one, cut));
      return consistentCut(one, cut);
    }),
  );
  expect(new Set(verdicts).size).toBe(2);
});
