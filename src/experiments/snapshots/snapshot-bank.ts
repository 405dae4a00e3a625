import { type Delay, uniform } from '../../model/network.js';
import { type System, system } from '../../model/system.js';
import type { Initiator } from '../../protocols/initiators.js';
import { bank } from '../../protocols/snapshots/bank.js';
import { snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { mutantSnapshotting, type SnapshotMutant } from '../../protocols/snapshots/chandy-lamport-mutants.js';
import { type Shape, topology } from '../../protocols/topology.js';
import { checkArray, checkOptionNames } from '../../util/argument-checks.js';

export interface SnapshotBankOptions {
  /** What is in each account at first. Default 10. */
  readonly balance?: number;
  /** Who takes a snapshot, and when, in ms. Default: none is taken, and the states are those of the bank alone. */
  readonly snapshots?: readonly Initiator[];
  /** Default: 1 to 4 ms, all equally likely. */
  readonly delay?: Delay;
}

const TRANSFERS = [
  { at: 1, from: 0, to: 1, amount: 3 },
  { at: 2, from: 1, to: 2, amount: 4 },
  { at: 3, from: 2, to: 0, amount: 5 },
  { at: 4, from: 1, to: 0, amount: 2 },
  { at: 5, from: 0, to: 2, amount: 1 },
];

/**
 * A bank to take snapshots of: three accounts, which are all connected. One of them pays another one after 1, 2,
 * 3, 4 and 5 ms.
 *
 * @throws ArgumentError for an unknown option, or an initiator that is no node
 * @example
 * const watched = snapshotBank({ snapshots: [{ node: 0, at: 3 }] });
 * moneyIn(snapshotOf<Account>(run(watched, { seed: 1 }), 1))   // 30
 * run(snapshotBank()).messages.length                          // 5
 */
export function snapshotBank(options: SnapshotBankOptions = {}): System {
  checkOptionNames('snapshotBank', options, ['balance', 'snapshots', 'delay']);
  const { balance = 10, delay = uniform(1, 4) } = options;
  const initiators = checkArray('snapshots of snapshotBank', options.snapshots ?? []) as readonly Initiator[];
  const channels = topology('complete', 3);
  const alone = bank({ topology: channels, balances: [balance, balance, balance], transfers: TRANSFERS });
  const role = initiators.length === 0 ? alone : snapshotting(alone, { topology: channels, initiators });
  return system({ nodes: 3, role, network: { fifo: true, delay } });
}

export interface SmallSnapshotBankOptions {
  /** Default 'complete'. */
  readonly channels?: Shape;
  /** What is wrong with the rule for snapshots. Default 'none'. */
  readonly mutant?: SnapshotMutant;
  /** Whether channels keep the order of their messages. Default: they do. */
  readonly fifo?: boolean;
}

/**
 * A bank that is small enough for `explore`: three accounts with 2 each. Nodes 0 and 1 pay 1 each, into the last of their
 * channels, and node 0 takes a snapshot.
 *
 * @throws ArgumentError for an unknown option, shape or mutant
 * @example
 * const finished = eventually('finished', (end: End) => snapshotIn(end, 1).finished);
 * const verdictOf = (bank: System) => explore(bank, { properties: [finished] }).properties[0]?.verdict;
 * verdictOf(smallSnapshotBank({ channels: 'ring' }))     // 'holds'
 * verdictOf(smallSnapshotBank({ mutant: 'literal' }))    // 'violated'
 */
export function smallSnapshotBank(options: SmallSnapshotBankOptions = {}): System {
  checkOptionNames('smallSnapshotBank', options, ['channels', 'mutant', 'fifo']);
  const { channels = 'complete', mutant = 'none', fifo = true } = options;
  const graph = topology(channels, 3);
  const transfers = [0, 1].map((from) => ({ at: 1, from, to: graph.out[from]?.at(-1) as number, amount: 1 }));
  const alone = bank({ topology: graph, balances: [2, 2, 2], transfers });
  const watching = { topology: graph, initiators: [{ node: 0, at: 1 }] };
  return system({ nodes: 3, role: mutantSnapshotting(mutant, alone, watching), network: { fifo } });
}
