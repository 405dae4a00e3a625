import {
  checkArray,
  checkBoolean,
  checkNumber,
  checkNumberAbove,
  checkOptionNames,
  checkProbability,
  checkRecord,
  formatValue,
  invalidArgument,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { checkNamesWithExamples, checkWithExamples } from './fault-examples.js';
import { roundTime } from './time.js';

/**
 * A distribution of message or timer delays, in ms.
 *
 * Sums of constant delays are exact: eight delays of 0.1 ms tie with a timer of 0.8 ms. This holds for six decimal places, and for thirds,
 * sevenths and ninths, up to about five simulated hours. Once a time includes a random delay, later ones are added in floating point.
 */
export type Delay =
  | { readonly law: 'constant'; readonly delay: number }
  | { readonly law: 'uniform'; readonly low: number; readonly high: number }
  | { readonly law: 'exponential'; readonly mean: number }
  | { readonly law: 'pareto'; readonly least: number; readonly shape: number };

export type RandomDelay = Exclude<Delay, { readonly law: 'constant' }>;

/**
 * Creates a constant delay of `delay` ms, as in a synchronous network.
 *
 * @throws ArgumentError unless `delay` is a finite number of at least 0
 * @example
 * run(twoGenerals({ loss: 0, delay: constant(5) })).messages[0].arrived   // 5
 */
export const constant = (delay: number): Delay => checkDelay({ law: 'constant', delay });

/**
 * Creates a delay that is uniformly distributed between `low` and `high` ms.
 *
 * @throws ArgumentError unless 0 ≤ low ≤ high < ∞
 * @example
 * show(spaceTime(run(paxosRound({ nodes: 3, loss: 0, delay: uniform(2, 4) }))));
 */
export const uniform = (low: number, high: number): Delay => checkDelay({ law: 'uniform', low, high });

/**
 * Creates an exponentially distributed delay with the given `mean` in ms. It is usually short, but unbounded.
 *
 * @throws ArgumentError unless `mean` is a finite number of at least 0
 * @example
 * run(paxosRound({ nodes: 3, loss: 0, delay: exponential(10) })).outcomes.success   // true
 */
export const exponential = (mean: number): Delay => checkDelay({ law: 'exponential', mean });

/**
 * Creates a heavy-tailed Pareto delay: P(delay > t) = (least / t)^shape.
 *
 * @param parameters `least` is the minimum delay in ms, above 0. `shape` is at least 0.1: smaller values give a heavier tail, and
 *   at 1 or below, the mean is infinite. They are named, because textbooks and libraries differ in their order.
 * @throws ArgumentError if a parameter is missing or out of range
 * @example
 * run(twoGenerals({ messages: 1, loss: 0, delay: pareto({ least: 3, shape: 1.5 }) })).messages[0].arrived! >= 3   // true
 */
export function pareto(parameters: { readonly least: number; readonly shape: number }): Delay {
  checkRecord('The argument of pareto()', parameters, 'an object such as { least: 1, shape: 3 }');
  checkOptionNames('pareto()', parameters, ['least', 'shape']);
  return checkDelay({ law: 'pareto', least: parameters.least, shape: parameters.shape });
}

/**
 * Returns the upper bound of a delay in ms, or Infinity if it is unbounded.
 *
 * @throws ArgumentError if the argument is not a delay
 * @example
 * longestDelay(uniform(1, 4))                // 4
 * longestDelay(exponential(1)) === Infinity  // true
 */
export function longestDelay(given: Delay | number | string): number {
  const delay = parseDelay(given);
  switch (delay.law) {
    case 'constant':
      return delay.delay;
    case 'uniform':
      return delay.high;
    default:
      return Infinity;
  }
}

/** The delay of a timer that ends a round. A handler does not know the network, so the engines call {@link fitRound} for it. */
export const ONE_ROUND = Object.freeze({ law: 'one round' }) as unknown as Delay;

/** Tests by content, because a delay is copied on its way to the engine. */
export const isOneRound = (delay: unknown): boolean => (delay as Delay | null)?.law === ONE_ROUND.law;

/** Returns the length in ms of a round in which every message arrives, or Infinity if the delay is unbounded. */
export const fitRound = ({ delay }: Network): number => longestDelay(delay) + 1;

/** Returns the longest delay of a bounded distribution, and a common one of any other. */
export function getTypicalDelay(delay: number | Delay): number {
  if (typeof delay === 'number') return delay;
  switch (delay.law) {
    case 'constant':
      return delay.delay;
    case 'uniform':
      return delay.high;
    case 'exponential':
      return delay.mean;
    case 'pareto':
      return 2 * delay.least;
  }
}

/**
 * A network partition. While it lasts, messages sent between groups are lost. Nodes that are not listed form one more
 * group.
 */
export interface Partition {
  /** The start time in ms, inclusive. */
  readonly from: number;
  /** The end time in ms, exclusive, or `Infinity` for a partition that never heals. */
  readonly until: number;
  readonly groups: readonly (readonly number[])[];
}

/** The network between the nodes. All options have defaults. */
export interface NetworkOptions {
  /** The probability that each copy of a message is lost, or a matrix `loss[from][to]` by link. Default 0. */
  readonly loss?: number | readonly (readonly number[])[];
  /** The message delay: a number of ms, a distribution such as `uniform(1, 4)`, or its string form 'uniform:1:4'. Default 1. */
  readonly delay?: Delay | number | string;
  /**
   * The maximum time in flight, in ms. A message that would take longer is lost. Default: no limit. `explore` and `fuzz`
   * do not apply this; let them lose messages instead, with their option `faults`.
   */
  readonly lifetime?: number;
  /** Whether each link delivers messages in the order they were sent. Default false. */
  readonly fifo?: boolean;
  /** The probability that a message is sent as two copies, which are lost and delayed independently. Default 0. */
  readonly duplication?: number;
  readonly partitions?: readonly Partition[];
}

/** A network with all defaults filled in. `lifetime` is Infinity if there is no limit. */
export type Network = Required<Omit<NetworkOptions, 'delay'>> & { readonly delay: Delay };

/** Validates network options and applies the defaults. */
export function createNetwork(options: NetworkOptions, nodes: number): Network {
  checkNamesWithExamples('`network`', options, [
    'loss',
    'delay',
    'lifetime',
    'fifo',
    'duplication',
    'partitions',
  ]);
  const { loss = 0, delay = constant(1), fifo = false, duplication = 0, partitions = [] } = options;
  checkBoolean('fifo', fifo);
  return Object.freeze({
    loss: checkLoss(loss, nodes),
    delay: Object.freeze(roundDelay(parseDelay(delay))),
    lifetime:
      options.lifetime === undefined || options.lifetime === Infinity
        ? Infinity
        : roundTime(checkNumber('lifetime of a message', options.lifetime, 0)),
    fifo,
    duplication: checkProbability('duplication', duplication),
    partitions: Object.freeze(
      checkWithExamples(['partition'], () =>
        Array.from(checkArray('partitions', partitions), (partition) => checkPartition(partition, nodes)),
      ),
    ),
  });
}

const roundDelay = (delay: Delay): Delay =>
  delay.law === 'constant' ? constant(roundTime(delay.delay)) : { ...delay };

function checkLoss(loss: unknown, nodes: number): Network['loss'] {
  if (!Array.isArray(loss)) return checkProbability('loss', loss);
  const rows = Array.from(loss as unknown[]);
  if (rows.length !== nodes || rows.some((row) => !Array.isArray(row) || row.length !== nodes)) {
    throw invalidArgument('loss', `one number or a ${nodes} × ${nodes} matrix loss[from][to]`, loss);
  }
  return Object.freeze(
    (rows as unknown[][]).map((row, from) =>
      Object.freeze(Array.from(row, (one, to) => checkProbability(`loss[${from}][${to}]`, one))),
    ),
  );
}

function checkPartition(given: unknown, nodes: number): Partition {
  const partition = checkOptionNames('A partition', given, ['from', 'until', 'groups']);
  const from = roundTime(checkNumber('from of a partition', partition.from, 0));
  const earliest = Math.min(from, partition.from as number);
  const until =
    partition.until === Infinity
      ? Infinity
      : roundTime(checkNumber('until of a partition', partition.until, earliest));
  const seen = new Set<unknown>();
  const groups = Array.from(checkArray('groups of a partition', partition.groups), (group) =>
    Object.freeze(
      Array.from(checkArray('A group of a partition', group), (node) => {
        if (!Number.isInteger(node) || (node as number) < 0 || (node as number) >= nodes || seen.has(node)) {
          throw new ArgumentError(
            `The groups of a partition must list node ids from 0 to ${nodes - 1}, each at most once, but contain ${formatValue(node)}.`,
          );
        }
        seen.add(node);
        return node as number;
      }),
    ),
  );
  return Object.freeze({ from, until, groups: Object.freeze(groups) });
}

/** Validates a delay and returns it. */
export function checkDelay(delay: Delay): Delay {
  switch (delay?.law) {
    case 'constant':
      checkNumber('A constant delay', delay.delay, 0);
      break;
    case 'uniform':
      checkNumber('The lower bound of a uniform delay', delay.low, 0);
      checkNumber('The upper bound of a uniform delay', delay.high, delay.low);
      break;
    case 'exponential':
      checkNumber('The mean of an exponential delay', delay.mean, 0);
      break;
    case 'pareto':
      checkNumberAbove('The minimum of a Pareto delay', delay.least, 0);
      // With a smaller shape, a single draw can overflow to Infinity.
      checkNumber('The shape of a Pareto delay', delay.shape, 0.1);
      break;
    default:
      throw invalidArgument(
        'delay',
        'a number of ms, constant(ms), uniform(low, high), exponential(mean) or pareto({ least, shape })',
        delay,
      );
  }
  return delay;
}

/** The parameters of each distribution, in the order of its string form. */
const PARAMETERS: { readonly [law: string]: readonly string[] } = {
  constant: ['delay'],
  uniform: ['low', 'high'],
  exponential: ['mean'],
  pareto: ['shape', 'least'],
};

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

/**
 * Converts any form of a delay to a distribution. A number is a constant delay in ms. The string forms, used on the
 * command line and in grids, are `MS`, `constant:MS`, `uniform:FROM:TO`, `exponential:MEAN` and `pareto:SHAPE:MINIMUM`.
 *
 * @throws ArgumentError for anything else, or for parameters out of range
 * @example
 * parseDelay('uniform:1:4')   // { law: 'uniform', low: 1, high: 4 }
 * parseDelay(5)               // { law: 'constant', delay: 5 }
 */
export function parseDelay(delay: Delay | number | string): Delay {
  if (typeof delay === 'number') return constant(delay);
  if (typeof delay !== 'string') return checkDelay(delay);
  if (DECIMAL.test(delay.trim())) return constant(Number(delay));
  const [law = '', ...given] = delay.split(':').map((part) => part.trim());
  const names = Object.hasOwn(PARAMETERS, law) ? (PARAMETERS[law] as readonly string[]) : null;
  if (names?.length !== given.length || !given.every((number) => DECIMAL.test(number))) {
    throw invalidArgument(
      'delay',
      'a number of ms, constant:MS, uniform:FROM:TO, exponential:MEAN or pareto:SHAPE:MINIMUM',
      delay,
    );
  }
  return checkDelay({
    law,
    ...Object.fromEntries(names.map((name, i) => [name, Number(given[i])])),
  } as Delay);
}

/** Returns the string that {@link parseDelay} parses into this delay. */
export const serializeDelay = (delay: Delay): string =>
  [
    delay.law,
    ...(PARAMETERS[delay.law] as readonly string[]).map(
      (name) => (delay as unknown as Record<string, number>)[name],
    ),
  ].join(':');
