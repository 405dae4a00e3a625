/** Answers that are pasted, guessed or read off the feedback, beside the honest ones. */
// @module-tag long
import { expect, test } from 'vitest';
import { type Bit, check, machine, todo } from '../../src/index.js';

type Vote = { type: 'Vote'; bit: number };

const createLeader = ({ copies = 1, relays = [] as number[], inverts = false }) =>
  machine<object, Vote, Bit>({
    state: () => ({}),
    start(_, node) {
      for (let copy = 0; node.id === 0 && copy < copies; copy++)
        node.toEveryone({ type: 'Vote', bit: inverts ? 1 - node.input : node.input });
    },
    on: {
      Vote(_, vote, from, node) {
        node.decide(vote.bit);
        if (from === 0 && relays.includes(node.id)) node.send(3 - node.id, vote);
      },
    },
  });

test.each([
  [{ copies: 2 }, 'wrong', 'between A and B is lost'],
  [{ copies: 2, relays: [2] }, 'wrong', 'between A and C is lost'],
  [{ relays: [1, 2], inverts: true }, 'wrong', 'violates validity'],
  [{ relays: [1, 2] }, 'right', 'whichever link is broken'],
])(
  'a leader with %j is %s with a broken link, and earns 5 points in the released edition',
  (design, verdict, words) => {
    const answer = createLeader(design);
    expect(check.brokenLink(answer)).toMatchObject({ verdict, message: expect.stringContaining(words) });
    expect(check.candidate(answer).points).toBe(5);
  },
);

test('the counterexample shows the messages on the broken link as lost', () => {
  const { messages } = check.brokenLink(createLeader({ copies: 2 })).run!;
  expect(messages.filter(({ lost }) => lost).map(({ to }) => to)).toEqual([1, 1]);
});

test('a general who sends three copies and attacks blindly is told the risk of attacking alone', () => {
  const general = machine<object, { type: 'Note' }>({
    state: () => ({}),
    start(_, node) {
      for (let copy = 0; node.id === 0 && copy < 3; copy++) node.toEveryone({ type: 'Note' });
    },
    on: { Note: (_me, _note, _from, node) => node.decide('attack') },
  });
  // All three copies are lost: 0.2³ and 0.7³.
  expect(check.plan({ A: general, B: general }).message).toMatch(
    /0\.80?% at 20% loss and 34\.30?% at 70% loss/,
  );
});

test('the feedback on histories does not tell which witnesses are right', () => {
  const right = ['adcbe', 'ea', 'de', 'cbade'];
  expect(check.historyWitnesses(() => right).points).toBe(4);
  const { message } = check.historyWitnesses(() => ['a', 'a', 'a', 'a']);
  for (const i of right.keys()) {
    for (const guess of ['abcde', 'ace', 'bde', 'ce', 'e'])
      expect(check.historyWitnesses(() => right.with(i, guess))).toMatchObject({ points: 0, message });
  }
  expect(check.historyWitnesses(() => right.with(1, 'none')).verdict).toBe('wrong shape');
});

test.each([undefined, 'ada', 'bob', 'eve'])(
  'the votes of OM(2) need the direct orders, in the case of %s',
  (name) => {
    const { text, given = [] } = check.oralVotes(todo, name).task!;
    const relayed = given.map(({ s }) => given.filter((row) => row[`[0, ${s}, s]`] === 1).length);
    const attackVotes = given.map((row, i) => relayed[i]! + Number(row['[0, s]']));
    const countAttacks = (votes: number[]) => votes.filter((count) => count >= 3).length;
    const decision = Number(countAttacks(attackVotes) + Number(text.includes('order 1')) > 3);
    expect(check.oralVotes(() => ({ attackVotes, decision }), name).points).toBe(2);
    expect(check.oralVotes(() => ({ attackVotes: relayed, decision }), name).points).toBe(0);
    expect(countAttacks(relayed)).toBeLessThan(countAttacks(attackVotes));
  },
);

test("the notebook's late order with one more signer is not enough, even after orders that are ignored", () => {
  const late = { round: 2, to: 1, bit: 1, signers: [0, 4] };
  const ignored = [1, 2, 3].map((to) => ({ round: 1, to, bit: 1, signers: [4] }));
  expect(check.splitEarlyStopping(() => [late]).message).toContain('accepts no order in round 1');
  expect(check.splitEarlyStopping(() => [...ignored, late]).message).toContain('accepts no order in round 1');
});

test('a late order after a unanimous first round breaks early stopping', () => {
  const orders = [1, 2, 3].map((to) => ({ round: 1, to, bit: 1, signers: [0] }));
  expect(
    check.splitEarlyStopping(() => [...orders, { round: 2, to: 1, bit: 0, signers: [0, 4] }]).verdict,
  ).toBe('right');
});

test('a multiple-choice answer is confirmed without points, and keeps them in the released edition', () => {
  const answer = () => ['juice', 'water', 'wait', 'water', 'coffee'];
  expect(check.practiceProposals(answer)).toMatchObject({ verdict: 'right', of: 0 });
  expect(check.mustPropose(answer).points).toBe(3);
});
