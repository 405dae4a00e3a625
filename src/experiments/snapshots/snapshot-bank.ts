import { type Delay, uniform } from '../../model/network.js';
import { type System, system } from '../../model/system.js';
import type { Initiator } from '../../protocols/initiator-timers.js';
import { bank } from '../../protocols/snapshots/bank.js';
import { snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { mutantSnapshotting, type SnapshotMutant } from '../../protocols/snapshots/chandy-lamport-mutants.js';
import { type Shape, topology } from '../../protocols/topology.js';
import { checkArray, checkOptionNames } from '../../util/arguments/argument-checks.js';

export interface SnapshotBankOptions {
  /** The initial balance of each account. Default 10. */
  readonly balance?: number;
  /** The nodes that start a snapshot, and when, in ms. By default there are none, and the role is the bare bank. */
  readonly snapshots?: readonly Initiator[];
  /** The message delay. Default: `uniform(1, 4)`. */
  readonly delay?: Delay | number | string;
}

const TRANSFERS = [
  { at: 1, from: 0, to: 1, amount: 3 },
  { at: 2, from: 1, to: 2, amount: 4 },
  { at: 3, from: 2, to: 0, amount: 5 },
  { at: 4, from: 1, to: 0, amount: 2 },
  { at: 5, from: 0, to: 2, amount: 1 },
];

/**
 * Creates a bank of three fully connected accounts to take snapshots of. It makes one transfer at each of 1, 2, 3, 4
 * and 5 ms.
 *
 * @throws ArgumentError if an option is unknown or an initiator is not a node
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
  /** The topology. Default 'complete'. */
  readonly channels?: Shape;
  /** The snapshot rule to break. Default 'none'. */
  readonly mutant?: SnapshotMutant;
  /** Whether channels are FIFO. Default true. */
  readonly fifo?: boolean;
}

/**
 * Creates a bank that is small enough for `explore`: three accounts with a balance of 2. Nodes 0 and 1 each pay 1 on
 * their last channel, and node 0 takes a snapshot.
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
