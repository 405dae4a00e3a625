/*
 * Draws the *plan* that the faulty phase of an untimed run of `fuzz` follows (see `runner.ts`). Timed runs have another
 * kind of plan, in `timed/plan.ts`.
 *
 * A run first picks one of the `STRATEGIES`. Each setting is then drawn from that strategy's list, or from the list in
 * `PLAIN` if the strategy has none. With `{ demotions: [0.025] }`, for example, `demotions` is always 0.025, and `lose`
 * is 0, 0.02 or 0.1. Finally, `drawPlan` scales some settings to the number of nodes.
 */

import type { Problem } from '../question/problem.js';
import type { Random } from '../random/random.js';
import type { Writable } from '../results/run-record.js';

/**
 * How the next partition is drawn: there is none, the nodes are split at random, the node that took the last step is cut
 * off, that node is left with a bare majority, or one node changes sides.
 */
export type PartitionShape = 'none' | 'halves' | 'isolate' | 'quorum' | 'shift';

/**
 * The scheduler and the fault rates of one run. No single setting finds every bug, and a fault that is always on hides the
 * bugs that need a long stretch without it. So each run draws its own (A. Groce et al., "Swarm testing", 2012).
 *
 * Times are in units of a typical message delay, and rates are probabilities per step.
 */
export interface Plan {
  /** The number of steps in the faulty phase. */
  readonly length: number;
  /** The step at which the network heals if an `eventually` property is still waiting. Later, luck may have satisfied it. */
  readonly earlyHealing: number;
  /** The longest time before a node starts. */
  readonly startSpread: number;
  /**
   * If not 0, there are no delays: links and timers have priorities, and this is the chance that the link of a delivery drops
   * to the lowest. A timer that fires always does (after PCT: S. Burckhardt et al. 2010).
   */
  readonly demotions: number;
  /** The mean delays from which each type of message, each link and each timer name draws its own. */
  readonly typeDelays: readonly number[];
  readonly linkDelays: readonly number[];
  readonly timerDelays: readonly number[];
  /** If not 0, timers keep their real proportions instead, and the first one that is set takes this long. */
  readonly firstTimer: number;
  /** The share of messages that are delayed past several timeouts. */
  readonly stragglers: number;
  /** The mean delay of a straggler, and the mean length of a stall. */
  readonly stragglerDelay: number;
  /** The chance that a message stalls its link, which delays the later ones too. */
  readonly stall: number;
  readonly lose: number;
  readonly duplicate: number;
  readonly crash: number;
  /** The mean number of steps for which a crashed node stays down. */
  readonly downtime: number;
  readonly partition: number;
  /** The chance that the partition changes when a timer fires, which often begins a new round of the protocol. */
  readonly partitionAtTimer: number;
  readonly partitionShapes: readonly PartitionShape[];
  /** Whether a partition loses the messages that cross it, or holds them until it ends. */
  readonly partitionLoses: boolean;
  readonly lie: number;
  /** Whether a Byzantine node tells each node one story, with one message of each type, instead of anything. */
  readonly liesConsistently: boolean;
  /** Whether flips are fair instead of having their own probabilities. */
  readonly flipsFairly: boolean;
}

const MAX_LENGTH = 100_000;

/** The values from which each setting is drawn. `length` is per node, and `earlyHealing` is a share of it. */
type Choices = { readonly [Setting in keyof Plan]: readonly Plan[Setting][] };

/** Messages are fast, timers are slow, and faults are rare. */
const PLAIN: Choices = {
  length: [10, 20, 40, 40, 80],
  earlyHealing: [0.05, 0.2, 1, 2],
  startSpread: [0, 0, 0, 1, 30],
  demotions: [0],
  typeDelays: [[1]],
  linkDelays: [[1]],
  timerDelays: [[10]],
  firstTimer: [0],
  stragglers: [0],
  stragglerDelay: [50],
  stall: [0],
  lose: [0, 0.02, 0.1],
  duplicate: [0, 0.02, 0.1],
  crash: [0, 0.02, 0.02, 0.06],
  downtime: [0],
  partition: [0],
  partitionAtTimer: [0],
  partitionShapes: [['halves']],
  partitionLoses: [true],
  lie: [0.05, 0.2, 0.5, 0.8],
  liesConsistently: [false, true],
  flipsFairly: [false, true],
};

/** Each strategy changes a few settings. Drawing all of them independently would bury every bug in unrelated noise. */
const STRATEGIES: readonly Partial<Choices>[] = [
  {},
  // Timeouts that race with messages.
  { timerDelays: [[1], [3], [5]], length: [10, 20] },
  // Priorities.
  { demotions: [0.025] },
  { demotions: [0.025, 0.1], length: [10, 20, 40] },
  // Messages that arrive a round late, or never.
  { timerDelays: [[10], [30]], stragglers: [0.1, 0.3], stragglerDelay: [10, 50], length: [10, 20, 40] },
  { timerDelays: [[10], [30]], stall: [0, 0.1, 0.3], lose: [0, 0.3], length: [10, 20, 40] },
  // Partitions that lose messages.
  {
    timerDelays: [[10], [30]],
    partition: [0.03, 0.1],
    partitionShapes: [['isolate'], ['isolate', 'halves', 'none']],
  },
  { timerDelays: [[10], [30]], partitionAtTimer: [0.3, 1], partitionShapes: [['quorum']] },
  // Partitions that hold messages back.
  { timerDelays: [[10], [30]], partition: [0.03, 0.1], partitionLoses: [false] },
  { partition: [0.03, 0.1], partitionShapes: [['halves'], ['isolate'], ['shift']], partitionLoses: [false] },
  // Frequent crashes and duplicates.
  {
    timerDelays: [[3, 10, 30, 100]],
    crash: [0.05, 0.15],
    downtime: [0, 10, 50],
    duplicate: [0, 0.3],
    length: [10, 20, 40],
  },
  // Uneven speeds, and some long runs with real timer lengths.
  {
    typeDelays: [[1], [0.1, 1, 10]],
    linkDelays: [[1], [1, 1, 20]],
    timerDelays: [[3, 10, 30, 100]],
    downtime: [0, 10],
  },
  { firstTimer: [5, 20, 100], stragglers: [0, 0.1], partition: [0, 0.02], length: [20, 20, 40, 40, 80, 400] },
];

export function drawPlan(random: Random, { system: { nodes }, rules, liars }: Problem): Plan {
  const strategy = random.pick(STRATEGIES);
  // Adding this many keys one by one would make V8 store the plan as a hash table, which every step reads.
  const plan = { ...PLAIN } as unknown as Writable<Plan>;
  for (const setting of Object.keys(PLAIN) as (keyof Plan)[]) {
    (plan as Record<keyof Plan, unknown>)[setting] = random.pick<unknown>(
      strategy[setting] ?? PLAIN[setting],
    );
  }
  // In a large system, one all-to-all exchange takes many steps.
  const size = nodes * Math.max(1, nodes / 8);
  const slowdown = Math.min(1, 5 / size);
  plan.length = Math.ceil(Math.min(plan.length * size, MAX_LENGTH) * (0.5 + random.fraction()));
  plan.earlyHealing *= plan.length * random.fraction();
  plan.partition *= slowdown;
  plan.downtime /= slowdown;
  plan.crash *= rules.crash > 0 && rules.crashing.length > 0 ? slowdown : 0;
  if (rules.lose === 0) plan.partitionLoses = false;
  if (liars.length === 0) plan.lie = 0;
  return plan;
}
