import { expect, test } from 'vitest';
import {
  always,
  consistency,
  constant,
  type End,
  eventually,
  fuzz,
  machine,
  type Run,
  run,
  silent,
  system,
  termination,
  uniform,
} from '../../../dist/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const ATTEMPTS = ['oneRound', 'withTimeouts', 'withLocks', 'withUnlocking', 'tendermint'];
const SCENARIOS = ['unseenDecision', 'hiddenDecision', 'dividedLocks', 'hiddenCertificate'];
const cells = await evaluateCells('09d', [
  ...ATTEMPTS,
  ...SCENARIOS,
  ...['lockAllows', 'ignoringLocks', 'neverUnlocking', 'overrides', 'prevotesAgainstLock'],
  ...['playRounds', 'listDecisions', 'fourNodes', 'twoFaced', 'voting', 'decide'],
]);
const { tendermint, listDecisions, playRounds } = cells;

const NOBODY = [undefined, undefined, undefined];
const play = (rules: unknown, scenario: unknown, inputs?: number[]) =>
  listDecisions(playRounds(rules, scenario, inputs));
function findOverriders({ events, byzantine }: Run): number[] {
  const loyal = events.filter(({ node }) => !byzantine.includes(node));
  return [...new Set(loyal.filter(({ after }) => cells.prevotesAgainstLock(after)).map(({ node }) => node))];
}

/** The attacks need A and B to have different inputs. */
const INPUTS = [[0, 1, 0, 1], [1, 0, 0, 0], ...addForRelease([0, 1, 1, 0])];

const search = (rules: unknown, properties: object[], steps: number, seed: number) =>
  fuzz(cells.fourNodes(machine(rules as never)), {
    properties: properties as never,
    faults: { byzantine: 1 },
    timing: 'partial',
    malformed: true,
    limits: { steps },
    failFast: true,
    seed,
  });

test('two proposals stall a single round, and timeouts repair that', () => {
  const attack = (rules: never) => listDecisions(run(cells.fourNodes(machine(rules), { 0: cells.twoFaced })));
  expect(attack(cells.oneRound as never)).toEqual(NOBODY);
  expect(attack(cells.withTimeouts as never)).toEqual([1, 1, 1]);
  expect(listDecisions(run(cells.fourNodes(machine(cells.oneRound))))).toEqual([0, 0, 0, 0]);
});

test('without a traitor, an unseen decision violates agreement until nodes precommit', () => {
  const locksOnly = {
    ...cells.withLocks,
    on: {
      ...cells.withLocks.on,
      ...cells.voting.onQuorum({
        Prevote(me: { lock: unknown }, certificate: unknown, node: unknown) {
          me.lock = certificate;
          cells.decide(me, certificate, node);
        },
      }),
    },
  };
  expect(cells.unseenDecision.traitor).toBeUndefined();
  for (const inputs of INPUTS) {
    const [a, b] = inputs;
    expect(play(cells.withTimeouts, cells.unseenDecision, inputs)).toEqual([a, b, b, b]);
    expect(play(locksOnly, cells.unseenDecision, inputs)).toEqual([a, b, b, b]);
    expect(play(cells.withLocks, cells.unseenDecision, inputs)).toEqual([b, b, b, b]);
  }
});

test('a hidden decision is contradicted only if locks are ignored', () => {
  for (const inputs of INPUTS) {
    const [a, b] = inputs;
    expect(play(cells.ignoringLocks, cells.hiddenDecision, inputs)).toEqual([a, b, b, b]);
    for (const rules of [cells.withLocks, cells.withUnlocking, tendermint()])
      expect(play(rules, cells.hiddenDecision, inputs)).toEqual([a, a, a, a]);
  }
});

test('divided locks stall every later round without unlocking, even with forwarding', () => {
  // In CI too, each node proposes again after the locks are divided.
  const rounds = chooseByTier({ ci: 6, release: 10 });
  const silence = { rounds: Array.from({ length: rounds - 1 }, (_, i) => i + 2), from: 'D' };
  const longer = { ...cells.dividedLocks, rounds, held: [...cells.dividedLocks.held, silence] };
  for (const rules of [cells.withLocks, cells.neverUnlocking]) {
    const played = playRounds(rules, longer);
    expect(listDecisions(played)).toEqual(NOBODY);
    const locks = [
      { round: 0, value: 0 },
      { round: 1, value: 1 },
      { round: 1, value: 1 },
    ];
    expect(played.end.nodes.slice(0, 3)).toMatchObject(
      locks.map((lock) => ({ state: { round: rounds, lock } })),
    );
  }
});

test("a newer certificate overrides A's lock, and all loyal nodes decide", () => {
  for (const inputs of INPUTS) {
    for (const rules of [cells.withUnlocking, tendermint()]) {
      const played = playRounds(rules, cells.dividedLocks, inputs);
      expect(findOverriders(played)).toEqual([0]);
      expect(listDecisions(played)).toEqual([inputs[1], inputs[1], inputs[1]]);
    }
  }
});

test('a hidden certificate strands two nodes for good, unless certificates are forwarded', () => {
  const stranded = playRounds(cells.withUnlocking, cells.hiddenCertificate);
  expect(listDecisions(stranded)).toEqual([0, undefined, undefined]);
  expect(
    stranded.messages.filter(({ from, arrived }: Run['messages'][0]) => from !== 0 && arrived === null),
  ).toEqual([]);
  expect(play(tendermint(), cells.hiddenCertificate)).toEqual([0, 0, 0]);
});

test.each([1, 2, 3])(
  'after %i silent proposers, a timely round decides within 7 ms of its beginning',
  (k) => {
    const byzantine = Object.fromEntries(Array.from({ length: k }, (_, id) => [id, silent]));
    const inputs = Array.from({ length: 3 * k + 1 }, (_, id) => (id === k ? 1 : 0));
    for (const [trial, delay] of [constant(1), uniform(0, 1), uniform(0, 1), uniform(0.9, 1)].entries()) {
      const role = machine(tendermint());
      const played = run(
        system({ nodes: inputs.length, role, inputs, network: { delay }, faults: { byzantine } }),
        { trial },
      );
      const beginning = played.events.find(({ after }) => (after as { round?: number })?.round === k)!.time;
      expect(listDecisions(played)).toEqual(Array(2 * k + 1).fill(1));
      expect(
        played.events.findLast(({ decided }) => decided !== undefined)!.time - beginning,
      ).toBeLessThanOrEqual(7);
    }
  },
);

test("a timely round overcomes another node's lock only if its proposer uses forwarded certificates", () => {
  const loneLock = {
    rounds: 2,
    traitor: 'D',
    held: [
      { rounds: [0], type: 'Prevote', to: 'BCD' },
      { rounds: [1], from: 'D' },
    ],
    timelyFrom: 1,
  };
  const proposingOwnLock = { ...tendermint(), timer: cells.withLocks.timer };
  for (const inputs of INPUTS) {
    expect(play(tendermint(), loneLock, inputs)).toEqual(Array(3).fill(inputs[0]));
    expect(play(proposingOwnLock, loneLock, inputs)).toEqual(NOBODY);
  }
});

test('a node neither locks nor precommits on the certificate of a round that it has left', () => {
  const lateCertificate = { rounds: 1, held: [{ rounds: [0], type: 'Prevote' }] };
  const { end, messages }: Run = playRounds(tendermint(), lateCertificate);
  for (const { state } of end.nodes)
    expect(state).toMatchObject({ round: 1, latest: { round: 0 }, lock: null });
  expect(messages.map(({ message }) => (message as { type: string }).type)).not.toContain('Precommit');
});

test('a round that is shorter than the timeline never decides', async () => {
  const hasty = await evaluateCells('09d', ['tendermint'], { roundLength: 3.5 });
  const played = run(cells.fourNodes(machine(hasty.tendermint()), { 3: silent }), { until: 200 });
  expect(listDecisions(played)).toEqual(NOBODY);
});

test('a short search neither breaks Tendermint nor makes a handler fail', () => {
  const { properties, handlerFailure } = search(
    tendermint(),
    [consistency, termination],
    chooseByTier({ ci: 15_000, release: 30_000 }),
    1,
  );
  expect(properties.map(({ verdict }) => verdict)).toEqual(['open', 'open']);
  expect(handlerFailure).toBeUndefined();
});

test('the search overrides a lock, and neither breaks Tendermint nor makes a handler fail', {
  tags: ['release'],
}, () => {
  const found = search(tendermint(), [consistency, termination, cells.overrides], 200_000, 1);
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'found']);
  expect({ stopped: found.stopped, warning: found.warning }).toEqual({
    stopped: 'steps',
    warning: undefined,
  });
});

test('with another seed, the search finds no attack either, but does not reach an override', {
  tags: ['release'],
}, () => {
  const found = search(tendermint(), [consistency, termination, cells.overrides], 200_000, 2);
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'open']);
});

test('only a genuine and recent prevote certificate for the proposed value overrides a lock', () => {
  const { end } = playRounds(cells.withLocks, { ...cells.dividedLocks, rounds: 2 });
  const [a, b] = end.nodes.map(({ state }: { state: unknown }) => state);
  const allows = (me: unknown, value: number, certificate: unknown) =>
    cells.lockAllows(me, { value, certificate }, { nodes: 4 });
  expect(allows(a, 1, b.lock)).toBe(true);
  expect(allows(a, 1, null)).toBe(false);
  expect(allows(a, 1, a.lock)).toBe(false);
  expect(allows(a, 1, { ...b.lock, votes: b.lock.votes.slice(1) })).toBe(false);
  expect(allows(b, 0, a.lock)).toBe(false);
  expect(allows(b, 0, { ...a.lock, round: 1 })).toBe(false);
});

type Claim = { value: number; certificate?: { step: string; round: number; value: number } };
type Locked = { lock: { round: number; value: number } | null };

const UNSAFE = {
  'ignores locks': cells.ignoringLocks,
  'lets a certificate of any age override a lock': tendermint(
    ({ lock }: Locked, { value, certificate }: Claim) =>
      lock === null ||
      lock.value === value ||
      (cells.voting.isCertificate(certificate, 4) &&
        certificate?.step === 'Prevote' &&
        certificate.value === value),
  ),
};

test.each(Object.entries(UNSAFE))('the search breaks agreement in a version that %s', (_, rules) => {
  for (const seed of [2, ...addForRelease(3)]) {
    const [verdict] = search(rules, [consistency], 200_000, seed).properties;
    expect(verdict?.verdict).toBe('violated');
    expect(findOverriders(verdict!.run!)).not.toEqual([]);
  }
});

test('if all nodes are loyal, the decision is an input, whatever the delays', () => {
  const isInput = always('weak validity', ({ nodes }, { inputs }) =>
    nodes.every(({ decided }) => decided === undefined || inputs.includes(decided)),
  );
  const found = fuzz(cells.fourNodes(machine(tendermint())), {
    properties: [isInput],
    timing: 'partial',
    faults: {},
    values: [0, 1],
    limits: { steps: 20_000 },
  });
  expect(found.properties[0]?.verdict).toBe('open');
  expect(found.decidedRuns).toBeGreaterThan(20);
});

test('the search can violate termination: a traitorous proposer stalls the attempt without timeouts', () => {
  const [verdict] = search(cells.oneRound, [termination], 20_000, 1).properties;
  expect(verdict?.verdict).toBe('violated');
  expect(verdict?.run?.byzantine).toEqual([0]);
});

test('shrinking a run that stalls early does not follow other runs for hundreds of rounds', () => {
  let highestRound = 0;
  const allDecide = eventually('all decide', ({ nodes }: End<{ round: number }>) => {
    const loyal = nodes.filter(({ byzantine }) => !byzantine);
    highestRound = Math.max(highestRound, ...loyal.map(({ state }) => state?.round ?? 0));
    return loyal.every(({ decided }) => decided !== undefined);
  });
  const [verdict] = search(cells.withUnlocking, [allDecide], 20_000, 1).properties;
  expect(verdict?.verdict).toBe('violated');
  expect(highestRound).toBeLessThan(100);
});
