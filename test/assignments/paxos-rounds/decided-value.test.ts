import { expect, test } from 'vitest';
import { decidedValue, type HeardAccept } from '../../../src/assignments/paxos-rounds/decided-value.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { decisionsIn } from '../../../src/engines/properties/properties.js';
import type { Acceptor } from '../../../src/protocols/paxos/paxos.js';

type Accepts = readonly HeardAccept[];
type Answer = (accepts: Accepts, nodes: number) => unknown;

const check = (answer: unknown) => decidedValue(answer as never);
const countVoters = (accepts: Accepts) => new Set(accepts.map(({ acceptor }) => acceptor)).size;
const inRound = (accepts: Accepts, round: number) => accepts.filter((one) => one.round === round);

test.each<[string, Answer]>([
  [
    'builds a set for each round',
    (accepts, nodes) =>
      accepts.find(({ round }) => countVoters(inRound(accepts, round)) > nodes / 2)?.value ?? null,
  ],
  [
    'uses a map of sets',
    (accepts, nodes) => {
      const heard = new Map<number, Set<string>>();
      for (const { acceptor, round, value } of accepts) {
        const acceptors = (heard.get(round) ?? new Set()).add(acceptor);
        heard.set(round, acceptors);
        if (2 * acceptors.size > nodes) return value;
      }
      return null;
    },
  ],
  [
    'searches from the newest round',
    (accepts, nodes) => {
      const rounds = accepts.map(({ round }) => round).toSorted((a, b) => b - a);
      const round = rounds.find((one) => countVoters(inRound(accepts, one)) >= Math.floor(nodes / 2) + 1);
      return accepts.find((one) => one.round === round)?.value ?? null;
    },
  ],
  [
    'removes duplicates with string keys',
    (accepts, nodes) => {
      const once = [...new Set(accepts.map((one) => `${one.round} ${one.value} ${one.acceptor}`))].map(
        (text) => text.slice(0, text.lastIndexOf(' ')),
      );
      const most = once.find((one) => once.filter((other) => other === one).length * 2 > nodes);
      return most === undefined ? null : most.slice(most.indexOf(' ') + 1);
    },
  ],
  [
    'groups by round and value',
    (accepts, nodes) => {
      const same = (a: HeardAccept, b: HeardAccept) => a.round === b.round && a.value === b.value;
      const [first] = accepts.filter(
        (a) => countVoters(accepts.filter((b) => same(a, b))) > nodes - nodes / 2,
      );
      return first ? first.value : null;
    },
  ],
])('check.decidedValue accepts a solution that %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 4, id: 'decidedValue' });
});

const byValue = (accepts: Accepts, value: string) => accepts.filter((one) => one.value === value);
const latest = (accepts: Accepts) =>
  accepts.filter((a) => !accepts.some((b) => b.acceptor === a.acceptor && b.round > a.round));
const newestRound = (accepts: Accepts) => Math.max(...accepts.map(({ round }) => round));

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a value that is not a function', 'tea', 'wrong shape', /but got 'tea'/],
  [
    'a missing return',
    () => {},
    'wrong shape',
    /^With 3 acceptors, and no Accept yet: .* is undefined|return missing/,
  ],
  [
    'returning an Accept instead of its value',
    (accepts: Accepts) => accepts[0] ?? null,
    'wrong shape',
    /A accepts tea in round 1: .* a string or null/,
  ],
  [
    'counting across rounds',
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ value }) => countVoters(byValue(accepts, value)) > nodes / 2)?.value ?? null,
    'known mistake',
    /across different rounds/,
  ],
  [
    'counting the latest acceptances across rounds',
    (accepts: Accepts, nodes: number) =>
      latest(accepts).find(({ value }) => countVoters(byValue(latest(accepts), value)) > nodes / 2)?.value ??
      null,
    'known mistake',
    /across different rounds/,
  ],
  [
    'counting messages instead of acceptors',
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ round }) => inRound(accepts, round).length > nodes / 2)?.value ?? null,
    'known mistake',
    /count each acceptor once/,
  ],
  [
    'counting messages by value',
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ value }) => byValue(accepts, value).length > nodes / 2)?.value ?? null,
    'known mistake',
    /count the acceptors of one round/,
  ],
  [
    'treating half as a majority',
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ round }) => countVoters(inRound(accepts, round)) >= nodes / 2)?.value ?? null,
    'known mistake',
    /Half of the acceptors are not enough/,
  ],
  [
    'requiring all acceptors',
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ round }) => countVoters(inRound(accepts, round)) === nodes)?.value ?? null,
    'known mistake',
    /Your function waits for all acceptors/,
  ],
  [
    'counting only the latest acceptances',
    (accepts: Accepts, nodes: number) =>
      latest(accepts).find(({ round }) => countVoters(inRound(latest(accepts), round)) > nodes / 2)?.value ??
      null,
    'known mistake',
    /stays chosen/,
  ],
  [
    'considering only the newest round',
    (accepts: Accepts, nodes: number) => {
      const newest = inRound(accepts, newestRound(accepts));
      return countVoters(newest) > nodes / 2 ? newest[0]?.value : null;
    },
    'known mistake',
    /only at the newest round/,
  ],
  [
    'returning the newest value',
    (accepts: Accepts) => inRound(accepts, newestRound(accepts))[0]?.value ?? null,
    'known mistake',
    /newest value that anybody has accepted/,
  ],
  [
    'returning the first value',
    (accepts: Accepts) => accepts[0]?.value ?? null,
    'known mistake',
    /first value that anybody/,
  ],
  ['always returning null', () => null, 'wrong', /should return 'tea'\. In one round more than half/],
  [
    'a constant value',
    () => 'tea',
    'wrong',
    /no Accept yet: .* returns 'tea', and should return null\. In no round/,
  ],
])('check.decidedValue explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});

test('check.decidedValue shows a run in which a value accepted in different rounds is not chosen', () => {
  const { run } = check(
    (accepts: Accepts, nodes: number) =>
      accepts.find(({ value }) => countVoters(byValue(accepts, value)) > nodes / 2)?.value ?? null,
  );
  expect(run && decisionsIn(run.end)).toEqual([2]);
  // A and B accept 1 before that, each in a round of its own.
  const accepted = run?.events.flatMap(({ node, after }) => {
    const { accepted = null } = (after ?? {}) as Partial<Acceptor>;
    return accepted?.value === 1 ? [`${node} in round ${accepted.round}`] : [];
  });
  expect([...new Set(accepted)]).toEqual(['4 in round 1', '5 in round 3']);
});

test('a learner that discards an older round once it has seen a newer one earns nothing', () => {
  const { points } = decidedValue((accepts, nodes) => {
    const kept = accepts.filter(({ round }, i) => accepts.slice(0, i).every((one) => one.round <= round));
    const count = (round: number) =>
      new Set(kept.filter((one) => one.round === round).map(({ acceptor }) => acceptor)).size;
    return kept.find(({ round }) => count(round) > nodes / 2)?.value ?? null;
  });
  expect(points).toBe(0);
});

test.each<[string, (voters: number, nodes: number) => boolean]>([
  ['exactly a bare majority', (voters, nodes) => voters === Math.floor(nodes / 2) + 1],
  ['a bare majority or all', (voters, nodes) => [Math.floor(nodes / 2) + 1, nodes].includes(voters)],
  ['a majority or three', (voters, nodes) => voters > nodes / 2 || voters >= 3],
  ['three fifths', (voters, nodes) => voters >= 0.6 * nodes],
])('a learner that needs %s of the acceptors earns nothing', (_, isEnough) => {
  const learner: Answer = (accepts, nodes) =>
    accepts.find(({ round }) => isEnough(countVoters(inRound(accepts, round)), nodes))?.value ?? null;
  expect(check(learner)).toMatchObject({ verdict: 'wrong', points: 0 });
});

test.each(['round', 'value'] as const)(
  'a learner that examines only the most frequent %s earns nothing',
  (key) => {
    const learner: Answer = (accepts, nodes) => {
      const groups = accepts.map((one) => accepts.filter((other) => other[key] === one[key]));
      const [most = []] = groups.sort((a, b) => b.length - a.length);
      return most.find(({ round }) => countVoters(inRound(most, round)) > nodes / 2)?.value ?? null;
    };
    expect(check(learner)).toMatchObject({ verdict: 'wrong', points: 0 });
  },
);

const findChosen = (accepts: Accepts, nodes: number) =>
  accepts.find(({ round }) => countVoters(inRound(accepts, round)) > nodes / 2)?.value ?? null;

test.each<[string, (same: Accepts, accepts: Accepts, nodes: number) => boolean]>([
  ['no other value is accepted', (same, accepts) => same.length === accepts.length],
  ['all acceptors have the value', (same, _, nodes) => countVoters(same) === nodes],
  ['they are consecutive', (same) => same.every(({ round }) => round >= newestRound(same) - 1)],
])('a learner that adds up rounds if %s earns nothing', (_, mayAdd) => {
  const learner: Answer = (accepts, nodes) => {
    const groups = accepts.map(({ value }) => byValue(accepts, value));
    const added = groups.find((same) => mayAdd(same, accepts, nodes) && countVoters(same) > nodes / 2);
    return added?.[0]?.value ?? findChosen(accepts, nodes);
  };
  expect(check(learner).points).toBe(0);
});

test('a learner that keeps only the two newest rounds earns nothing', () => {
  const learner: Answer = (accepts, nodes) => {
    const recent = accepts.filter(({ round }) => round >= newestRound(accepts) - 1);
    return findChosen(recent, nodes);
  };
  expect(check(learner).points).toBe(0);
});
