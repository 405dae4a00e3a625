/* The exact search with properties that are not built in. */
// @module-tag long
import { always, atEnd, type End, inRounds, type System, system, tolerance } from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/engines/random/random.js';
import { chooseByTier } from '../../support/release-tier.js';
import { floodMin } from '../../support/round-protocols.ts';
import { SEED } from '../../support/seed.js';
import { captureWarnings } from '../compare/protocols.js';

const IDS = [0, 1, 2];
const ROUNDS = 2;
const SIZE = { nodes: [IDS.length], traitors: [1] };

type Heard = readonly (number | null)[];

/** A node sends its bit in each round, and decides it after one of them. */
interface Protocol {
  update(id: number, bit: number, heard: Heard): number;
  readonly decidingRounds: readonly number[];
}

function generateProtocol(random: Random): Protocol {
  const tables = IDS.map(() => Array.from({ length: 27 }, () => random.pick([0, 1, null, null, null, null])));
  const toIndex = (heard: Heard) => heard.reduce<number>((sum, one) => 3 * sum + (one ?? 2), 0);
  return {
    update: (id, bit, heard) => tables[id]![toIndex(heard)] ?? Math.min(bit, ...heard.map((one) => one ?? 1)),
    decidingRounds: IDS.map(() => 1 + random.below(ROUNDS)),
  };
}

const combine = <Item>(lists: Item[][]): Item[][] =>
  lists.reduce<Item[][]>((heads, list) => heads.flatMap((head) => list.map((item) => [...head, item])), [[]]);

/** One faulty node. From round `from` on, it is `replace` that says what a receiver hears from it. */
interface Fault {
  readonly node: number;
  readonly from: number;
  replace(round: number, to: number, bit: number): number | null;
}

const listCrashes = (node: number): Fault[] =>
  combine([[1, 2, 3], [...Array(8).keys()]]).map(([from, reached]) => ({
    node,
    from: from!,
    replace: (round, to, bit) => (round === from && reached! & (1 << to) ? bit : null),
  }));

const listLies = (node: number): Fault[] =>
  combine(Array(2 * ROUNDS).fill([0, 1, null]) as (number | null)[][]).map((lies) => ({
    node,
    from: 1,
    replace: (round, to) => lies[2 * (round - 1) + (to > node ? to - 1 : to)] ?? null,
  }));

/** Runs the rounds in a plain loop, and describes the end as `describeEnd` does. */
function runRounds({ update, decidingRounds }: Protocol, inputs: number[], fault?: Fault): string {
  let bits = inputs;
  const decided: (number | undefined)[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const isFaulty = (id: number) => id === fault?.node && round >= fault.from;
    bits = bits.map((own, to, all) => {
      const heard = all.map((bit, from) => (isFaulty(from) ? fault!.replace(round, to, bit) : bit));
      return update(to, own, heard);
    });
    for (const id of IDS) if (decidingRounds[id] === round && !isFaulty(id)) decided[id] = bits[id];
  }
  return JSON.stringify([inputs, IDS.map((id) => [decided[id], id === fault?.node])]);
}

const describeEnd = ({ nodes }: End, { inputs }: System): string =>
  JSON.stringify([inputs, nodes.map(({ decided, crashed, byzantine }) => [decided, crashed || byzantine])]);

test.each([
  ['crashes', { strategy: 'crash' } as const, listCrashes],
  ['lies', {}, listLies],
])('against %s, the search reaches exactly the ends of a plain enumeration', (_, options, listFaults) => {
  captureWarnings();
  const random = new Random(SEED, 0);
  for (let i = 0; i < chooseByTier({ ci: 6, release: 40 }); i++) {
    const protocol = generateProtocol(random);
    const faults = [undefined, ...IDS.flatMap(listFaults)];
    const expected = new Set(
      combine(IDS.map(() => [0, 1])).flatMap((inputs) =>
        faults.map((one) => runRounds(protocol, inputs, one)),
      ),
    );
    const role = inRounds({
      rounds: ROUNDS,
      values: [0, 1],
      state: ({ input }) => ({ bit: input as number }),
      send: (me) => me.bit,
      receive(me, heard, round, node) {
        me.bit = protocol.update(node.id, me.bit, heard);
        if (round === protocol.decidingRounds[node.id]) node.decide(me.bit);
      },
    });
    const search = (holds: (end: End, built: System) => boolean) =>
      tolerance(() => system({ nodes: IDS.length, role }), SIZE, {
        ...options,
        values: [0, 1],
        properties: [atEnd('own', holds)],
        workers: 1,
      })[0]!;

    const reached = new Set<string>();
    const isExpected = (end: End, built: System): boolean => {
      const description = describeEnd(end, built);
      reached.add(description);
      return expected.has(description);
    };
    expect(search((end, built) => isExpected(end, built))).toMatchObject({
      search: 'exact',
      verdict: 'holds',
    });
    expect([...expected].filter((end) => !reached.has(end))).toEqual([]);

    const target = random.pick([...expected]);
    const attack = search((end, built) => describeEnd(end, built) !== target);
    expect(attack).toMatchObject({ search: 'exact', verdict: 'violated' });
  }
});

describe.each([
  ['strict', "'use strict';"],
  ['sloppy', ''],
])('a property in %s JavaScript', (mode, directive) => {
  /** The property is false if it meets a change from an earlier evaluation. */
  function searchWith(change: string) {
    const holds = new Function(
      '{ nodes }',
      `return (() => {
        ${directive}
        const isIntact = nodes.length === 3 && nodes.some((node) => !node.crashed) && nodes.every((node) =>
          Reflect.ownKeys(node).join() === 'state,decided,decisions,crashed,byzantine' &&
          node.decided === node.decisions[0] && node.decisions.length <= 1 && !node.byzantine &&
          Object.isExtensible(node) && Object.getPrototypeOf(node) === Object.prototype);
        for (const node of [...nodes]) { ${change}; }
        return isIntact;
      })();`,
    ) as (end: End) => boolean;
    const options = { strategy: 'crash', properties: [always('intact', holds)], workers: 1 } as const;
    return tolerance(floodMin(2), SIZE, { ...options, limits: { steps: 100 } })[0]!;
  }

  test.each([
    'nodes.sort((a, b) => (b.decided ?? -1) - (a.decided ?? -1))',
    'nodes.reverse().pop()',
    'nodes[0] = null',
    'node.crashed = node.byzantine = true',
    'node.rank = 1',
    'delete node.decisions',
    "Object.defineProperty(node, 'decided', { value: 7 })",
    "Object.defineProperty(node, 'hidden', { value: 7 })",
    'if (node.crashed && node.decided === 1) node.rank = 1',
    'Object.freeze(node)',
    'Object.setPrototypeOf(node, null)',
    'if (!Object.isFrozen(node.decisions)) node.decisions.push(7, 8)',
  ])('may run `%s` without affecting another evaluation', (change) => {
    expect(searchWith(change).proved).toBe(true);
  });

  test.each(['node.decided = 7', 'node.decisions = [7, 8]', 'node.state = null'])(
    'finds the field read-only in `%s`',
    (change) => {
      const isRefused = `(() => { try { ${change}; return false; } catch { return true; } })()`;
      expect(searchWith(`if (${isRefused} !== ${mode === 'strict'}) return false`).proved).toBe(true);
    },
  );
});

test.each([
  ['spread syntax', (nodes: End['nodes']) => nodes.map((node) => ({ ...node }))],
  ['structuredClone', (nodes: End['nodes']) => structuredClone(nodes)],
  ['JSON', (nodes: End['nodes']): End['nodes'] => JSON.parse(JSON.stringify(nodes))],
])('a property finds the states in a copy of the nodes by %s', (_, copy) => {
  const hasStates = atEnd('states', ({ nodes }) =>
    copy(nodes).every(
      ({ state, crashed, decided }) => state !== undefined && (crashed || decided !== undefined),
    ),
  );
  const options = { strategy: 'crash', properties: [hasStates], workers: 1 } as const;
  expect(tolerance(floodMin(2), SIZE, options)[0]?.proved).toBe(true);
});

test('a property that is false only between two decisions is not proved', () => {
  captureWarnings();
  const together = always('together', ({ nodes }, { inputs }) => {
    // With any other inputs, it reads no decision.
    if (!inputs.every((input) => input === 1)) return true;
    return new Set(nodes.filter(({ crashed }) => !crashed).map(({ decided }) => decided)).size === 1;
  });
  const options = { strategy: 'crash', properties: [together], limits: { steps: 1 }, workers: 1 } as const;
  const [row] = tolerance(floodMin(2), SIZE, options);
  expect(row?.whyNoProof ?? row?.verdict).toMatch(/order of the decisions|violated/);
});

test('no two evaluations get the same node object, so a cache cannot hide what a property reads', () => {
  const seen = new WeakSet<object>();
  const isNew = (node: object): boolean => !seen.has(node) && seen.add(node).has(node);
  const fresh = always('fresh', ({ nodes }) => nodes.every((node) => isNew(node) && node.decided !== 2));
  const options = { strategy: 'crash', properties: [fresh], workers: 1 } as const;
  expect(tolerance(floodMin(2), SIZE, options)[0]?.proved).toBe(true);
});

test('a property that throws only once is not proved', () => {
  captureWarnings();
  const errors = [new Error('once')];
  const throwOnce = (): boolean => {
    for (const error of errors.splice(0)) throw error;
    return true;
  };
  const flaky = atEnd('flaky', ({ nodes }) => nodes.every(({ crashed }) => !crashed) || throwOnce());
  const options = { strategy: 'crash', properties: [flaky], limits: { steps: 1 }, workers: 1 } as const;
  expect(tolerance(floodMin(2), SIZE, options)[0]?.whyNoProof).toMatch(/threw.*once/);
});

test.each(combine(IDS.map(() => [0, 1])).filter((inputs) => inputs.includes(0)))(
  'a property that reads the inputs only after a crash is violated by the inputs %d, %d and %d',
  (...target) => {
    const other = atEnd(
      'other inputs',
      ({ nodes }, built) =>
        !nodes[2]!.crashed || nodes[0]!.decided !== 0 || built.inputs.join() !== target.join(),
    );
    const options = { strategy: 'crash', values: [0, 1], properties: [other], workers: 1 } as const;
    expect(tolerance(floodMin(2), SIZE, options)[0]).toMatchObject({ search: 'exact', verdict: 'violated' });
  },
);

test('a property is evaluated once for each end, whatever the crashes and unread inputs that lead to it', () => {
  const ends: string[] = [];
  const record = ({ nodes }: End) =>
    ends.push(JSON.stringify(nodes.map((node) => [node.decided, node.crashed])));
  const options = { strategy: 'crash', values: [0, 1], workers: 1 } as const;
  const properties = [atEnd('recorded', (end) => record(end) > 0)];
  expect(tolerance(floodMin(2), SIZE, { ...options, properties })[0]?.proved).toBe(true);
  expect(ends).toEqual([...new Set(ends)]);
});

test('a property that sorts the inputs hides none from itself or from another', () => {
  const sorting = always('sorting', (_, { inputs }) => {
    const isIntact = !Object.hasOwn(inputs, 'isSorted');
    Object.assign((inputs as number[]).sort(), { isSorted: true });
    return isIntact;
  });
  const other = atEnd('other inputs', (_, { inputs }) => inputs.join() !== '1,0,0');
  const properties = [sorting, other];
  const [row] = tolerance(floodMin(2), SIZE, { strategy: 'crash', values: [0, 1], properties, workers: 1 });
  expect(row).toMatchObject({ search: 'exact', verdict: 'violated', property: 'other inputs' });
});
