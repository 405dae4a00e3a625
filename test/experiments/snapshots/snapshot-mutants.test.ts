// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Exploration, explore } from '../../../src/engines/explore/explore.js';
import { always, eventually, type Property, sometimes } from '../../../src/engines/properties/properties.js';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import {
  type Snapshot,
  snapshotIn,
  snapshotOf,
} from '../../../src/experiments/snapshots/assemble-snapshot.js';
import { booksAgree, moneyIn } from '../../../src/experiments/snapshots/bank-audit.js';
import { consistentCut, orphans } from '../../../src/experiments/snapshots/consistent-cut.js';
import { reordered } from '../../../src/experiments/snapshots/reorder-run.js';
import { exponential, uniform } from '../../../src/model/network.js';
import type { End } from '../../../src/model/system.js';
import { system } from '../../../src/model/system.js';
import { type Account, bank, randomBank, type Transfer } from '../../../src/protocols/snapshots/bank.js';
import {
  mutantSnapshotting,
  type SnapshotMutant,
  snapshotMutants,
} from '../../../src/protocols/snapshots/chandy-lamport-mutants.js';
import { channelsOf, type Shape, type Topology, topology } from '../../../src/protocols/topology.js';
import { type Property as PlainProperty, plainSearch } from '../../engines/explore/oracles/plain-search.js';
import { chooseByTier } from '../../support/release-tier.js';

/*
 * Explores all schedules of three accounts with a balance of 2 each. Snapshots are checked against the accounts'
 * ledgers of paid and received transfers.
 */

const MONEY = 6;

/** Returns a predicate that checks `holds` for each of the numbered snapshots. */
const ofEach = (numbers: readonly number[], holds: (snapshot: Snapshot<Account>) => boolean) => (end: End) =>
  numbers.every((number) => holds(snapshotIn<Account>(end, number)));

const isRecorded = ({ states }: Snapshot) => !states.includes(undefined);

/** The channels contain exactly the transfers that were paid but not yet received. */
const channelsMatchLedgers = (snapshot: Snapshot<Account>) => {
  const recorded = snapshot.channels.flatMap(({ messages }) =>
    messages.map((message) => (message as unknown as Transfer).number),
  );
  const received = snapshot.states.flatMap((account) => account?.received ?? []);
  const paid = snapshot.states.flatMap((account) => account?.paid ?? []);
  const inTransit = paid.filter((number) => !received.includes(number));
  return JSON.stringify(recorded.sort((a, b) => a - b)) === JSON.stringify(inTransit.sort((a, b) => a - b));
};

const claims = (numbers: readonly number[]): Property[] => [
  always(
    'consistent',
    ofEach(numbers, (snapshot) => !isRecorded(snapshot) || booksAgree(snapshot)),
  ),
  always(
    'conserved',
    ofEach(numbers, (snapshot) => !snapshot.finished || moneyIn(snapshot) === MONEY),
  ),
  always(
    'channels',
    ofEach(numbers, (snapshot) => !snapshot.finished || channelsMatchLedgers(snapshot)),
  ),
];
const finished = (numbers: readonly number[]) => ofEach(numbers, (snapshot) => snapshot.finished);

const createSystems = (
  graph: Topology,
  channels: readonly { from: number; to: number }[],
  initiators: readonly number[],
  mutant: SnapshotMutant = 'none',
  fifo = true,
) => {
  const transfers = channels.map(({ from, to }) => ({ at: 1, from, to, amount: 1 }));
  const branch = bank({ topology: graph, balances: [2, 2, 2], transfers });
  const options = { topology: graph, initiators: initiators.map((node) => ({ node, at: 1 })) };
  const alone = system({ nodes: 3, role: branch, network: { fifo } });
  const role = mutantSnapshotting(mutant, branch, options);
  return { alone, watched: system({ nodes: 3, role, network: { fifo } }) };
};

describe('in every schedule, snapshots are consistent and conserve money', () => {
  test.each<[Shape, number[]]>([
    ['ring', [0]],
    ['ring', [0, 1]],
    ['line', [0]],
    ['line', [1]],
    ['star', [2]],
    ['complete', [0]],
  ])('on a %s topology with initiators %j', (shape, initiators) => {
    const graph = topology(shape, 3);
    const { watched } = createSystems(graph, channelsOf(graph).slice(0, 4), initiators);
    const numbers = initiators.map((_, i) => i + 1);
    const properties = [...claims(numbers), eventually('finished', finished(numbers))];
    const found = explore(watched, { properties });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ name, verdict }) => [name, verdict])).toEqual([
      ['consistent', 'holds'],
      ['conserved', 'holds'],
      ['channels', 'holds'],
      ['finished', 'holds'],
    ]);
  });
});

describe('explore finds a shortest counterexample for broken snapshot variants', () => {
  const complete = topology('complete', 3);
  /** Two transfers: one in the direction of the initiator's markers, and one against it. */
  const channels = [
    { from: 0, to: 2 },
    { from: 1, to: 0 },
  ];

  const verdictOn = (found: Exploration, name: string) => {
    const verdict = found.properties.find((one) => one.name === name);
    return { ...verdict, run: verdict?.run as Run };
  };

  /** Explores a mutant, and checks its counterexample lengths against an independent search. */
  const exploreMutant = (mutant: SnapshotMutant, fifo = true) => {
    const { alone, watched } = createSystems(complete, channels, [0], mutant, fifo);
    const properties = [...claims([1]), sometimes('finished', finished([1]))];
    const found = explore(watched, { properties });
    const plain = plainSearch(watched, {}, properties as PlainProperty[]);
    expect(found.properties.map(({ name, steps }) => [name, steps])).toEqual(
      plain?.verdicts.map(({ name, steps }) => [name, steps]),
    );
    return { found, alone };
  };

  test.each<[string, SnapshotMutant, boolean]>([
    ['channels are not FIFO', 'none', false],
    ['the marker is sent late', 'late-marker', true],
    ['the initiator sends a marker to only one neighbour', 'one-marker', true],
  ])('the cut is inconsistent if %s', (_, mutant, fifo) => {
    const { found, alone } = exploreMutant(mutant, fifo);
    const { verdict, run: shown } = verdictOn(found, 'consistent');
    expect(verdict).toBe('violated');
    // The events confirm what the ledgers show.
    const { cut } = snapshotOf(shown, 1);
    expect(consistentCut(shown, cut)).toBe(false);
    expect(orphans(shown, cut).map(({ message }) => (message as { type: string }).type)).toContain(
      'Transfer',
    );
    // No reordering of the events passes through this cut.
    expect(reordered(shown, 1, alone)).toMatchObject({
      passes: false,
      why: expect.stringMatching(/cannot be made|received message \d before the cut/),
    });
  });

  test('money goes missing if the initiator records its state only when a marker returns', () => {
    const { found, alone } = exploreMutant('late-state');
    expect(verdictOn(found, 'consistent').verdict).toBe('holds');
    const { verdict, run: shown } = verdictOn(found, 'conserved');
    expect(verdict).toBe('violated');
    expect(moneyIn(snapshotOf<Account>(shown, 1))).toBe(MONEY - 1);
    expect(reordered(shown, 1, alone).why).toMatch(
      /^the channel from node \d to node \d holds .* was recorded$/,
    );
  });

  test('the snapshot never finishes if a node keeps recording the channel of its first marker', () => {
    const { found } = exploreMutant('literal');
    expect(verdictOn(found, 'finished').verdict).toBe('never');
    expect(verdictOn(exploreMutant('none').found, 'finished').verdict).toBe('found');
  });

  test('every mutant violates at least one property, and the correct protocol none', () => {
    for (const mutant of snapshotMutants) {
      const { properties } = exploreMutant(mutant).found;
      const right = properties.every(({ verdict }) => verdict === 'holds' || verdict === 'found');
      expect(right, mutant).toBe(mutant === 'none');
    }
  });
});

test("checking a cut's consistency from the recorded bank transfers gives the same answer as consistentCut()", () => {
  const graph = topology('complete', 3);
  const branch = randomBank({ topology: graph, balances: [9, 9, 9], payments: 6, every: 0.7, most: 2 });
  const answers = { true: 0, false: 0 };
  const RUNS = chooseByTier({ ci: 50, release: 100 });
  fc.assert(
    fc.property(
      fc.constantFrom(...snapshotMutants),
      fc.boolean(),
      fc.constantFrom(exponential(2), uniform(0, 5)),
      fc.nat(),
      (mutant, fifo, delay, seed) => {
        const role = mutantSnapshotting(mutant, branch, {
          topology: graph,
          initiators: [{ node: 0, at: 2 }],
        });
        const one = run(system({ nodes: 3, role, network: { fifo, delay } }), { seed });
        const snapshot = snapshotOf<Account>(one, 1);
        if (!isRecorded(snapshot)) return;
        expect(booksAgree(snapshot)).toBe(consistentCut(one, snapshot.cut));
        answers[`${booksAgree(snapshot)}`]++;
      },
    ),
    { numRuns: RUNS },
  );
  expect(answers.true).toBeGreaterThan(RUNS / 10);
  expect(answers.false).toBeGreaterThan(RUNS / 10);
});
