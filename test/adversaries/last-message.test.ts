// @module-tag long
import { describe, expect, test } from 'vitest';
import { defeat } from '../../src/adversaries/defeat.js';
import { type LastMessage, lastMessage } from '../../src/adversaries/last-message.js';
import { rerun } from '../../src/adversaries/refutation.js';
import { twoGenerals } from '../../src/experiments/two-generals.js';
import { cancelTimer, decide, send, setTimer, toss } from '../../src/model/actions.js';
import { uniform } from '../../src/model/network.js';
import { role } from '../../src/model/role.js';
import { acknowledgingGeneral, general, resendingGeneral } from '../../src/protocols/two-generals.js';
import { chooseByTier } from '../support/release-tier.js';
import { randomPlan, randomTable } from './random-protocols.js';

/** To run more cases: CASES=5000 npx vitest run last-message. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 50, release: 100 }));

/** Replays the witness, and checks the violation using the generals' final decisions. */
function isViolated({ condition, witness, chain }: LastMessage): boolean {
  const { end, messages } = rerun(witness!);
  const actions = end.nodes.map(({ decisions }) => decisions.map(String).join());
  if (condition === 'agreement') return actions[0] !== actions[1] || actions[0]!.includes(',');
  const { inputs } = chain.at(-1)!;
  const nobodyWants = inputs.join() === '0,0' && actions.join() === 'attack,attack';
  return nobodyWants || (messages.every(({ lost }) => !lost) && !actions.join().includes('attack'));
}

describe('lastMessage(), the adversary for the two generals problem,', () => {
  test.each([1, 2, 3, 4, 5, 8, 13])(
    'breaks a protocol of %i messages by dropping the last message',
    (messages) => {
      const found = lastMessage(general(messages));
      expect(found).toMatchObject({ verdict: 'defeated', condition: 'agreement', steps: 2 });
      expect(found.chain.map(({ arrive }) => arrive)).toEqual([messages, messages - 1]);
      const lost = found.run?.messages.filter((message) => message.lost).map(({ number }) => number);
      expect(lost).toEqual(defeat(twoGenerals({ messages }), 'alone').lost);
    },
  );

  test('must drop all five copies to break a protocol that sends its message five times', () => {
    const copies = role<object, { type: 'Letter' }>({
      start: ({ id }) =>
        id === 0 ? [{}, ...Array(5).fill(send(1, { type: 'Letter' })), decide('attack')] : {},
      on: { Letter: (me) => [me, decide('attack')] },
    });
    const { condition, chain } = lastMessage(copies);
    expect(condition).toBe('agreement');
    expect(chain.map(({ arrive }) => arrive)).toEqual([5, 4, 3, 2, 1, 0]);
    expect(chain.map(({ same }) => same)).toEqual([null, 0, 0, 0, 0, 0]);
    expect(chain.map(({ attacks }) => attacks[1])).toEqual([true, true, true, true, true, false]);
  });

  test('breaks a retransmitting protocol by also losing every retransmission', () => {
    const five = (id: number) => (id === 0 ? resendingGeneral(5, 3) : acknowledgingGeneral);
    const found = lastMessage(five).run!;
    expect(found.end.nodes.map(({ decided }) => decided)).toEqual([undefined, 'attack']);
    expect(found.messages.map(({ lost }) => lost)).toEqual([false, true, true, true, true, true]);
  });

  test('finds a validity violation in a protocol that always attacks', () => {
    const eager = role<object, { type: 'Letter' }>({
      start: ({ id }) => [{}, send(1 - id, { type: 'Letter' }), decide('attack')],
    });
    const found = lastMessage(eager);
    expect(found.condition).toBe('validity');
    expect(found.chain.map(({ inputs }) => inputs.join(''))).toEqual(['11', '11', '11', '10', '00']);
  });

  test('finds a validity violation in a protocol that never attacks', () => {
    const found = lastMessage(role<object, never>({ start: () => ({}) }));
    expect(found).toMatchObject({ verdict: 'defeated', condition: 'validity' });
    expect(found.why).toMatch(/^The plan never attacks: nothing is lost/);
  });

  test('applies a deadline to a protocol that retransmits forever', () => {
    type Letter = { type: 'Propose' } | { type: 'Acknowledge' };
    const stubborn = role<object, Letter>({
      start: () => [{}, send(1, { type: 'Propose' }), setTimer('again', 3)],
      timer: { again: () => [{}, send(1, { type: 'Propose' }), setTimer('again', 3)] },
      on: { Acknowledge: () => [{}, decide('attack')] },
    });
    const plan = (id: number) => (id === 0 ? stubborn : acknowledgingGeneral);
    // Both have attacked after 2 ms.
    expect(lastMessage(plan).why).toBe('General 1 attacks alone: general 0 does not attack by 120 ms.');
    expect(lastMessage(plan, { deadline: 30 }).run?.stoppedAt).toBe(30);
  });

  test('breaks a protocol with random timeouts, and its witness replays identically', () => {
    const randomResender = role<object, { type: 'Propose' } | { type: 'Acknowledge' }>({
      start: ({ id }) =>
        id === 0 ? [{}, send(1, { type: 'Propose' }), setTimer('again', uniform(2, 9))] : {},
      timer: { again: () => [{}, send(1, { type: 'Propose' }), setTimer('again', uniform(2, 9))] },
      on: {
        Propose: () => [{}, send(0, { type: 'Acknowledge' }), decide('attack')],
        Acknowledge: () => [{}, cancelTimer('again'), decide('attack')],
      },
    });
    const found = lastMessage(randomResender);
    expect(found.why).toMatch(/^General 1 attacks alone/);
    expect(isViolated(found)).toBe(true);
    expect(rerun(found.witness!)).toEqual(found.run);
  });

  test('breaks a protocol that tosses coins by choosing their results', () => {
    const coinTosser = role<object, never>({
      start: () => [{}, toss('coin', 2)],
      toss: { coin: (_, face) => (face === 1 ? [{}, decide('attack')] : {}) },
    });
    const { condition, run: found } = lastMessage(coinTosser);
    expect(condition).toBe('validity');
    expect(found?.events.filter(({ kind }) => kind === 'toss').map(({ face }) => face)).toEqual([1, 1]);
  });
});

test(`lastMessage() finds a counterexample for all ${CASES} random protocols with random timers`, () => {
  for (let seed = 0; seed < CASES; seed++) {
    const found = lastMessage(randomPlan(seed, true));
    expect(found.verdict, `seed ${seed}`).toBe('defeated');
    expect(isViolated(found), `seed ${seed}`).toBe(true);
  }
});

test(`lastMessage() finds a replayable counterexample for all ${CASES} random protocols in which both generals attack if no message is lost`, () => {
  const lengths = Array.from({ length: CASES }, (_, seed) => {
    const found = lastMessage(randomPlan(seed));
    expect(found.verdict, `seed ${seed}`).toBe('defeated');
    expect(isViolated(found), `seed ${seed}`).toBe(true);
    expect(found.chain[0]?.attacks, `seed ${seed}`).toEqual([true, true]);
    return found.chain.length;
  });
  expect(Math.max(...lengths)).toBeGreaterThan(5);
});

test(`lastMessage() is inconclusive for at most 1% of ${CASES} random protocols`, () => {
  const values = ['attack', 'attack', 'attack', 'retreat'];
  const found = Array.from({ length: CASES }, (_, seed) => {
    const one = lastMessage(randomTable(seed, { nodes: 2, values, coins: true }), {
      limits: { events: 1000 },
    });
    expect(one.verdict === 'open' || isViolated(one), `seed ${seed}`).toBe(true);
    return one.verdict;
  });
  expect(found.filter((verdict) => verdict === 'open').length).toBeLessThanOrEqual(CASES / 100);
});

describe('lastMessage options', () => {
  test.each([
    [{ deadline: -1 }, '`deadline` must be a number of at least 0, but is -1.'],
    [
      { limits: { events: 0.5 } },
      '`limits.events` of lastMessage must be a whole number of at least 1, but is 0.5.',
    ],
    [{ attack: new Date(0) }, /^attack/],
    [{ nodes: 3 }, "lastMessage has no option 'nodes': it takes attack, deadline, limits."],
  ])('rejects the invalid options %j', (options, message) => {
    expect(() => lastMessage(general(1), options as object)).toThrow(message);
  });
});
