import { expect, test } from 'vitest';
import { consistentCut, crossing, cutAt, scriptedRun } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

type PassOn = (from: number, outgoing: number[]) => number[];
type InTransit = (from: number, hasRecorded: boolean, awaited: number[]) => boolean;

const shown: unknown[] = [];
const { testRules, myPassOn, myInTransit, firstAttempt, recordedMoney, unobserved } = await evaluateCells(
  '01',
  ['testRules', 'marker-repair', 'firstAttempt', 'recordedMoney', 'unobserved'],
  { show: (output: unknown) => shown.push(output) },
);

/** Returns the last verdict that the student sees, and the diagram below it as JSON. */
function tryRules(passOn: PassOn, isInTransit: InTransit): { verdict: unknown; diagram: string } {
  shown.length = 0;
  testRules(passOn, isInTransit);
  return { verdict: shown.at(-2), diagram: JSON.stringify(shown.at(-1)) };
}

const toAll: PassOn = (_, outgoing) => outgoing;
const untilMarker: InTransit = (from, hasRecorded, awaited) => hasRecorded && awaited.includes(from);

test('the solution of the game counts a transfer twice on FIFO channels', () => {
  const { end } = scriptedRun(
    firstAttempt,
    ['A times out: begin', 'A -> B: Marker', 'B times out: pay', 'B -> C: Transfer', 'A -> C: Marker'],
    { names: ['A', 'B', 'C'] },
  );
  expect(firstAttempt.network.fifo).toBe(true);
  expect(recordedMoney(end)).toBe(33);
});

test.each<[string, PassOn, string]>([
  ['nobody', myPassOn, 'no money'],
  ['all but the sender', (from, outgoing) => outgoing.filter((to) => to !== from), 'finishes'],
  ['only the sender', (from) => [from], 'no money'],
  ['all but the initiator', (_, outgoing) => outgoing.filter((to) => to !== 0), 'finishes'],
  ['all, but only from the initiator', (from, outgoing) => (from === 0 ? outgoing : []), 'finishes'],
  ['the first neighbour', (_, outgoing) => outgoing.splice(0, 1), 'no money'],
  ['two neighbours', (_, outgoing) => outgoing.slice(0, 2), 'finishes'],
])('passing the marker to %s is refused, with a run', (_, passOn, goal) => {
  const { verdict, diagram } = tryRules(passOn, untilMarker);
  expect(verdict).toContain(`✗ ${goal}`);
  expect(diagram).toMatch(goal === 'finishes' ? /waits forever/ : /33, should be 30/);
});

test.each<[string, InTransit, number]>([
  ['nothing', myInTransit, 27],
  ['everything', () => true, 33],
  ['all after recording', (_, hasRecorded) => hasRecorded, 33],
  ['all before the marker', (from, _, awaited) => awaited.includes(from), 33],
  ['all until the last marker', (_, hasRecorded, awaited) => hasRecorded && awaited.length > 0, 33],
  ['nothing from the initiator', (from, ...rest) => from !== 0 && untilMarker(from, ...rest), 27],
  ['on one channel at a time', (from, hasRecorded, awaited) => hasRecorded && awaited[0] === from, 27],
  [
    'on two channels at a time',
    (from, hasRecorded, awaited) => untilMarker(from, hasRecorded, awaited.slice(0, 2)),
    37,
  ],
])('counting %s is refused, with a run', (_, isInTransit, total) => {
  const { verdict, diagram } = tryRules(toAll, isInTransit);
  expect(verdict).toContain('✗ right total');
  expect(diagram).toContain(`${total}, should be`);
});

test('a marker on a channel that does not exist is refused', () => {
  expect(() => tryRules(() => [0, 1, 2], untilMarker)).toThrow('has channels only to');
});

test.each<[string, PassOn, InTransit]>([
  ['the rules of Chandy and Lamport', toAll, untilMarker],
  [
    'rules that change their arguments, and answer the sender twice',
    (from, outgoing) => outgoing.reverse().concat(outgoing.filter((to) => to === from)),
    (from, hasRecorded, awaited) => new Set(awaited.splice(0)).has(from) && hasRecorded,
  ],
])('%s pass', (_, passOn, isInTransit) => {
  const { verdict, diagram } = tryRules(passOn, isInTransit);
  expect(verdict).toContain('✓ right total');
  expect(diagram).toContain('4 in transit = 30');
});

test.each([
  ['a', [4, 4], [3, 2]],
  ['b', [8, 1], null],
  ['c', [1, 4], [2]],
  ['d', [4, 8], [2]],
])('cut (%s) of Figure 1.2 is as its solution says', (_, times, amounts) => {
  const { cut } = cutAt(unobserved, times);
  const inTransit = crossing(unobserved, cut).map(({ message }) => (message as { amount: number }).amount);
  expect(consistentCut(unobserved, cut) ? inTransit : null).toEqual(amounts);
});
