import { describe, expect, test } from 'vitest';
import { defeat } from '../../src/adversaries/defeat.js';
import { type LastMessage, lastMessage } from '../../src/adversaries/last-message.js';
import { rerun } from '../../src/adversaries/refutation.js';
import { twoGenerals } from '../../src/experiments/two-generals.js';
import { cancelTimer, decide, send, setTimer, toss } from '../../src/model/actions.js';
import { uniform } from '../../src/model/network.js';
import { role } from '../../src/model/role.js';
import { acknowledgingGeneral, general, resendingGeneral } from '../../src/protocols/two-generals.js';
import { randomPlan, randomTable } from './random-protocols.js';

/** For more of them: CASES=5000 npx vitest run last-message. */
const CASES = Number(process.env.CASES ?? 100);

/** Runs the plan again, and looks at nothing but what the generals do in the end. */
function isBroken({ condition, witness, chain }: LastMessage): boolean {
  const { end, messages } = rerun(witness!);
  const doing = end.nodes.map(({ decisions }) => decisions.map(String).join());
  if (condition === 'agreement') return doing[0] !== doing[1] || doing[0]!.includes(',');
  const { inputs } = chain.at(-1)!;
  const nobodyWants = inputs.join() === '0,0' && doing.join() === 'attack,attack';
  return nobodyWants || (messages.every(({ lost }) => !lost) && !doing.join().includes('attack'));
}

describe('a plan', () => {
  test.each([1, 2, 3, 4, 5, 8, 13])('of %i messages fails where the last one is lost', (messages) => {
    const found = lastMessage(general(messages));
    expect(found).toMatchObject({ verdict: 'defeated', condition: 'agreement', steps: 2 });
    expect(found.chain.map(({ arrive }) => arrive)).toEqual([messages, messages - 1]);
    const lost = found.run?.messages.filter((message) => message.lost).map(({ number }) => number);
    expect(lost).toEqual(defeat(twoGenerals({ messages }), 'alone').lost);
  });

  test('of five copies stands until the first copy is lost as well', () => {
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

  test('that resends is not saved by it: after the loss nothing arrives any more', () => {
    const five = (id: number) => (id === 0 ? resendingGeneral(5, 3) : acknowledgingGeneral);
    const found = lastMessage(five).run!;
    expect(found.end.nodes.map(({ decided }) => decided)).toEqual([undefined, 'attack']);
    expect(found.messages.map(({ lost }) => lost)).toEqual([false, true, true, true, true, true]);
  });

  test('in which both attack whatever comes fails where neither wants to', () => {
    const eager = role<object, { type: 'Letter' }>({
      start: ({ id }) => [{}, send(1 - id, { type: 'Letter' }), decide('attack')],
    });
    const found = lastMessage(eager);
    expect(found.condition).toBe('validity');
    expect(found.chain.map(({ inputs }) => inputs.join(''))).toEqual(['11', '11', '11', '10', '00']);
  });

  test('that never attacks is told so', () => {
    const found = lastMessage(role<object, never>({ start: () => ({}) }));
    expect(found).toMatchObject({ verdict: 'defeated', condition: 'validity' });
    expect(found.why).toMatch(/^The plan never attacks: nothing is lost/);
  });

  test('that resends for ever gets a deadline', () => {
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

  test('that waits as long as chance has it is defeated, too, and each timer takes as long again', () => {
    const hasty = role<object, { type: 'Propose' } | { type: 'Acknowledge' }>({
      start: ({ id }) =>
        id === 0 ? [{}, send(1, { type: 'Propose' }), setTimer('again', uniform(2, 9))] : {},
      timer: { again: () => [{}, send(1, { type: 'Propose' }), setTimer('again', uniform(2, 9))] },
      on: {
        Propose: () => [{}, send(0, { type: 'Acknowledge' }), decide('attack')],
        Acknowledge: () => [{}, cancelTimer('again'), decide('attack')],
      },
    });
    const found = lastMessage(hasty);
    expect(found.why).toMatch(/^General 1 attacks alone/);
    expect(isBroken(found)).toBe(true);
    expect(rerun(found.witness!)).toEqual(found.run);
  });

  test('with coins fails where they fall so', () => {
    const gambler = role<object, never>({
      start: () => [{}, toss('coin', 2)],
      toss: { coin: (_, face) => (face === 1 ? [{}, decide('attack')] : {}) },
    });
    const { condition, run: found } = lastMessage(gambler);
    expect(condition).toBe('validity');
    expect(found?.events.filter(({ kind }) => kind === 'toss').map(({ face }) => face)).toEqual([1, 1]);
  });
});

test(`${CASES} random plans with random timers are all defeated`, () => {
  for (let seed = 0; seed < CASES; seed++) {
    const found = lastMessage(randomPlan(seed, true));
    expect(found.verdict, `seed ${seed}`).toBe('defeated');
    expect(isBroken(found), `seed ${seed}`).toBe(true);
  }
});

test(`${CASES} random plans in which both attack are all defeated, by a run that can be run again`, () => {
  const lengths = Array.from({ length: CASES }, (_, seed) => {
    const found = lastMessage(randomPlan(seed));
    expect(found.verdict, `seed ${seed}`).toBe('defeated');
    expect(isBroken(found), `seed ${seed}`).toBe(true);
    expect(found.chain[0]?.attacks, `seed ${seed}`).toEqual([true, true]);
    return found.chain.length;
  });
  expect(Math.max(...lengths)).toBeGreaterThan(5);
});

test(`of ${CASES} random protocols at most one in a hundred is left open`, () => {
  const values = ['attack', 'attack', 'attack', 'retreat'];
  const found = Array.from({ length: CASES }, (_, seed) => {
    const one = lastMessage(randomTable(seed, { nodes: 2, values, coins: true }), {
      limits: { events: 1000 },
    });
    expect(one.verdict === 'open' || isBroken(one), `seed ${seed}`).toBe(true);
    return one.verdict;
  });
  expect(found.filter((verdict) => verdict === 'open').length).toBeLessThanOrEqual(CASES / 100);
});

describe('refused:', () => {
  test.each([
    [{ deadline: -1 }, '`deadline` must be a number of at least 0, but is -1.'],
    [{ maxEvents: 0.5 }, '`maxEvents` of lastMessage must be a whole number of at least 1, but is 0.5.'],
    [{ attack: new Date(0) }, /^attack/],
    [{ nodes: 3 }, "lastMessage has no option 'nodes': it takes attack, deadline, limits."],
  ])('%j', (options, message) => {
    expect(() => lastMessage(general(1), options as object)).toThrow(message);
  });
});
