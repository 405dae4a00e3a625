// @module-tag long
import { expect, test } from 'vitest';
import {
  consistency,
  decisionsIn,
  type End,
  type ExploreOptions,
  eventually,
  explore,
  type ReduceOptions,
  referencePaxos,
  type System,
} from '../../../../src/index.js';

const paxos = referencePaxos({ leaders: 2, acceptors: 2, mutant: 'literal-accept' });
const someoneDecides = eventually('someone decides', (end: End) => decisionsIn(end).length > 0);
const ALL = { dropDead: true, partialOrder: true, symmetry: true };
const NO_SYMMETRY = { ...ALL, symmetry: false };

test.each<[string, System, ExploreOptions, ReduceOptions]>([
  ['a symmetric system', paxos, { faults: { lose: 'any', crash: 1 } }, ALL],
  ['a system without symmetry', { ...paxos, symmetry: [] }, {}, NO_SYMMETRY],
  ['a liveness property', paxos, { properties: [consistency, someoneDecides] }, NO_SYMMETRY],
  [
    'a crash of one particular acceptor',
    paxos,
    { faults: { crash: { nodes: [2], atMost: 1 } } },
    NO_SYMMETRY,
  ],
  ['a limit on copies', paxos, { limits: { copies: 1 } }, { ...ALL, partialOrder: false }],
  ['a resumed search', paxos, { from: [{ move: 'start', node: 0 }] }, { dropDead: true }],
  ['FIFO channels', { ...paxos, network: { ...paxos.network, fifo: true } }, {}, {}],
])(
  '`reduce: true` applies the reductions that suit %s, and keeps the verdicts',
  (_, system, options, expected) => {
    const search = (reduce: boolean | ReduceOptions) =>
      explore(system, { properties: [consistency], ...options, reduce });
    const listVerdicts = ({ properties }: ReturnType<typeof search>) =>
      properties.map(({ verdict }) => verdict);
    const chosen = search(true);
    const { states, reductions } = search(expected);
    expect(chosen).toMatchObject({ states, reductions });
    expect(listVerdicts(chosen)).toEqual(listVerdicts(search(false)));
  },
);
