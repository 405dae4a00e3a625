// @module-tag long
import { expect, test } from 'vitest';
import { type Opinion, proposal } from '../../../src/assignments/retired/choose-proposal.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { decisionsIn } from '../../../src/engines/properties/properties.js';

const check = (answer: unknown) => proposal(answer as never);
type Opinions = readonly Opinion[];
const listReports = (opinions: Opinions) => opinions.filter((one) => one !== null);

test('check.proposal accepts a solution that sorts or loops', () => {
  const sorted = (opinions: Opinions, own: string) =>
    listReports(opinions).toSorted((a, b) => b.attempt - a.attempt)[0]?.value ?? own;
  const looped = (opinions: Opinions, own: string) => {
    let best: Opinion = null;
    for (const one of opinions) if (one && (!best || one.attempt > best.attempt)) best = one;
    return best === null ? own : best.value;
  };
  for (const answer of [sorted, looped]) {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 4, id: 'proposal' });
  }
});

test('check.proposal shows a run with two decided values if the leader proposes the first value reported', () => {
  const found = check((opinions: Opinions, own: string) => listReports(opinions)[0]?.value ?? own);
  expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  expect(found.run && decisionsIn(found.run.end)).toHaveLength(2);
});

const chooseMostFrequent = (opinions: Opinions, own: string) => {
  const values = listReports(opinions).map(({ value }) => value);
  const times = (value: string) => values.filter((one) => one === value).length;
  return values.toSorted((a, b) => times(b) - times(a))[0] ?? own;
};

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a value that is not a function', 'tea', 'wrong shape', /but got 'tea'/],
  [
    'returning a report instead of its value',
    (opinions: Opinions) => opinions[0],
    'wrong shape',
    /must be a string/,
  ],
  [
    'always proposing its own value',
    (_: Opinions, own: string) => own,
    'known mistake',
    /ignores the replies/,
  ],
  ['choosing the most frequent value', chooseMostFrequent, 'known mistake', /not a vote/],
  [
    'choosing the last report',
    (opinions: Opinions, own: string) => listReports(opinions).at(-1)?.value ?? own,
    'known mistake',
    /last value in the list/,
  ],
  [
    'choosing the oldest report',
    (opinions: Opinions, own: string) =>
      listReports(opinions).toSorted((a, b) => a.attempt - b.attempt)[0]?.value ?? own,
    'known mistake',
    /That is the oldest/,
  ],
  ['a constant value', () => 'water', 'wrong', /is 'water'\. No acceptor reports a value/],
])('check.proposal explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found).toMatchObject({ verdict, points: 0 });
  expect(found.message).toMatch(message);
});
