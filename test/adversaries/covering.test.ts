// @module-tag long
import { describe, expect, test } from 'vitest';
import { type Covering, type CoveringOptions, covering } from '../../src/adversaries/covering.js';
import { type Roles, rerun } from '../../src/adversaries/refutation.js';
import { broadcast, decide, send, setTimer } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { oralGeneral } from '../../src/protocols/byzantine/oral-messages.js';
import { phaseKingNode } from '../../src/protocols/byzantine/phase-king.js';
import { signingWith } from '../../src/protocols/byzantine/signatures.js';
import { signedGeneral } from '../../src/protocols/byzantine/signed-messages.js';
import { benOrNode } from '../../src/protocols/consensus/ben-or.js';
import { ownBit } from '../../src/protocols/consensus/naive-protocols.js';
import { randomRounds, randomTable } from './random-protocols.js';

/** To run more cases: CASES=5000 npx vitest run covering. */
const CASES = Number(process.env.CASES ?? 40);

/** Replays the witness, and checks its loyal nodes against the paper's conditions. */
function isViolated({ condition, witness }: Covering, form = 'consensus'): boolean {
  const { system } = witness!;
  const { end, byzantine } = rerun(witness!);
  const loyal = end.nodes.flatMap(({ decided }, id) =>
    byzantine.includes(id) ? [] : { id, decided, input: system.inputs[id] },
  );
  const judged = loyal.filter(({ id }) => form !== 'commander' || id !== 0);
  const values = new Set(judged.map(({ decided }) => decided));
  const inputs = loyal.map(({ input }) => input);
  switch (condition) {
    case 'agreement':
    case 'IC1':
      return values.size > 1 && !values.has(undefined);
    case 'validity':
      return new Set(inputs).size === 1 && judged.some(({ decided }) => decided !== inputs[0]);
    case 'IC2':
      return loyal[0]?.id === 0 && judged.some(({ decided }) => decided !== inputs[0]);
    default:
      return values.has(undefined);
  }
}

const three = { nodes: 3, traitors: 1 } as const;

describe('covering(), the adversary for Byzantine agreement with n ≤ 3k,', () => {
  test.each<[string, Roles, CoveringOptions]>([
    ['the oral messages algorithm OM(1) with 3 nodes', oralGeneral(1, 2), { ...three, form: 'commander' }],
    [
      'the oral messages algorithm OM(2) with 6 nodes',
      oralGeneral(2, 2),
      { nodes: 6, traitors: 2, form: 'commander' },
    ],
    ['the phase king algorithm with 3 nodes', phaseKingNode(1, 2), three],
    ['the phase king algorithm with 6 nodes', phaseKingNode(2, 2), { nodes: 6, traitors: 2 }],
    ['the phase king algorithm with 9 nodes', phaseKingNode(3, 2), { nodes: 9, traitors: 3 }],
    [
      'the phase king algorithm under weak Byzantine agreement',
      phaseKingNode(1, 2),
      { ...three, form: 'weak' },
    ],
    ['Ben-Or with 3 nodes and a traitor', benOrNode({ tolerates: 1 }), three],
    ['2 nodes that each decide their own input', ownBit, { nodes: 2, traitors: 1 }],
  ])('finds a counterexample for %s', (_, protocol, options) => {
    const found = covering(protocol, options);
    expect(found.verdict).toBe('defeated');
    expect(isViolated(found, options.form)).toBe(true);
    expect(found.run?.byzantine.length).toBeLessThanOrEqual(options.traitors);
  });
});

describe('covering() names the assumption of the Byzantine impossibility theorem that is not met', () => {
  const commander = { ...three, form: 'commander' } as const;
  test.each<[string, Roles, CoveringOptions, string]>([
    [
      'the oral messages algorithm OM(1) with 4 nodes',
      oralGeneral(1, 2),
      { ...commander, nodes: 4 },
      'n ≤ 3k',
    ],
    ['the signed messages algorithm SM(1)', signedGeneral(1, 2), commander, 'no signatures'],
    [
      'the signed messages algorithm SM(1) with symbolic signatures',
      signedGeneral(1, 2, 'symbolic'),
      commander,
      'no signatures',
    ],
    ['a system without traitors', ownBit, { nodes: 3, traitors: 0 }, 'k ≥ 1'],
    ['a commander and one lieutenant', oralGeneral(0, 2), { ...commander, nodes: 2 }, 'n ≥ 3'],
  ])('for %s', (_, protocol, options, assumption) => {
    expect(covering(protocol, options)).toMatchObject({ verdict: 'outside', assumption, run: null });
  });
});

test('covering() finds a counterexample for the signed messages algorithm SM(0), which relays no orders', () => {
  // SM(0) obeys the first order that it receives.
  const found = covering(signedGeneral(0, 2, 'symbolic'), { ...three, form: 'commander' });
  expect(found).toMatchObject({ verdict: 'defeated', condition: 'IC1' });
});

test('covering() reports that the theorem does not apply to unforgeable signatures, but breaks a protocol with forgeable signatures', () => {
  type Order = { type: 'Order'; bit: number; seal: string };
  const { sign, isSignedBy } = signingWith('symbolic');
  /** A minimal SM(1): a lieutenant relays the commander's order. */
  const lieutenant = (seal: typeof sign, isGood: typeof isSignedBy) =>
    role<{ readonly heard: readonly number[] }, Order, number>({
      start: ({ id, input }) =>
        id === 0
          ? [
              { heard: [] },
              broadcast({ type: 'Order', bit: input, seal: seal(0, `${input}`) }),
              decide(input),
            ]
          : [{ heard: [] }, setTimer('end', 4)],
      on: {
        Order: (me, order, from, { id }) => {
          if (!isGood(0, `${order.bit}`, order.seal) || me.heard.includes(order.bit)) return me;
          return [{ heard: [...me.heard, order.bit] }, ...(from === 0 ? [send(3 - id, order)] : [])];
        },
      },
      timer: { end: (me) => [me, decide(me.heard.length === 1 ? (me.heard[0] as number) : 0)] },
    });
  const commander = { ...three, form: 'commander' } as const;
  expect(covering(lieutenant(sign, isSignedBy), commander).assumption).toBe('no signatures');
  const named = lieutenant(
    (node) => `signed: ${node}`,
    (node, _, seal) => seal === `signed: ${node}`,
  );
  const found = covering(named, commander);
  expect(found.verdict).toBe('defeated');
  expect(isViolated(found, 'commander')).toBe(true);
});

describe(`covering defeats random protocols that are correct without traitors (${CASES} cases)`, () => {
  const groups = { three, five: { nodes: 5, traitors: 2 } };
  test.each([
    ['three', 'consensus', {}],
    ['three', 'commander', { minding: true, prompt: true }],
    ['three', 'weak', { minding: true }],
    ['five', 'consensus', { minding: true, prompt: true }],
    ['three', 'consensus', { hesitant: true }],
    ['three', 'commander', { hesitant: true, minding: true }],
  ] as const)('with %s nodes, the %s form of agreement and options %j', (size, form, options) => {
    for (let seed = 1; seed <= CASES / 2; seed++) {
      const found = covering(randomRounds(seed, options), { ...groups[size], form });
      expect(found.verdict, `seed ${seed}`).toBe('defeated');
      expect(isViolated(found, form), `seed ${seed}`).toBe(true);
    }
  });
});

test('covering() finds replayable counterexamples for protocols that depend on FIFO message order', () => {
  const five = { nodes: 5, traitors: 2, form: 'commander' } as const;
  const found = Array.from({ length: 20 }, (_, seed) => {
    const minding = randomRounds(seed, { minding: true, prompt: true });
    return covering({ ...minding, needs: { inOrder: 'it minds the order' } }, five);
  });
  expect(found.every(({ verdict }) => verdict === 'defeated')).toBe(true);
  const replayed = found.filter(({ witness }) => witness && 'moves' in witness);
  expect(replayed.length).toBeGreaterThan(0);
  for (const one of replayed) expect(isViolated(one, 'commander')).toBe(true);
});

test(`covering() is inconclusive for at most 1% of ${CASES} random state machines, some with coin tosses`, () => {
  const found = Array.from({ length: CASES }, (_, seed) => {
    const one = covering(randomTable(seed, { nodes: 3, values: [0, 1], coins: true }), {
      ...three,
      limits: { events: 1000 },
    });
    expect(one.verdict === 'open' || isViolated(one), `seed ${seed}`).toBe(true);
    return one.verdict;
  });
  expect(found.filter((verdict) => verdict === 'open').length).toBeLessThanOrEqual(CASES / 100);
});

describe('covering', () => {
  test.each([
    [{ nodes: 0, traitors: 1 }, '`nodes` of covering() must be a whole number from 1 to 1000, but is 0.'],
    [{ nodes: 3, traitors: 4 }, '`traitors` of covering() must be a whole number from 0 to 3, but is 4.'],
    [{ ...three, form: 'strong' }, '`form` of covering() must be one of consensus, commander, weak'],
    [{ ...three, copies: 2 }, "covering() has no option 'copies'"],
  ])('rejects the invalid options %j', (options, message) => {
    expect(() => covering(ownBit, options as CoveringOptions)).toThrow(message);
  });
});
