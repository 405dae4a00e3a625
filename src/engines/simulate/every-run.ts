import type { RandomDelay } from '../../model/network.js';
import { checkSystem, type System } from '../../model/system.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { buildEnd, evaluateOutcomes } from '../end-state.js';
import { refuseRandomTimer } from '../refuse-random-timer.js';
import { RowInterner } from './row-interner.js';
import { type Run, run } from './run.js';
import { resolveRunLimits } from './run-limits.js';
import { Simulation } from './simulation.js';

export interface EveryRunOptions {
  /** Refuses a system that has more runs than this. Default 1,000,000. */
  readonly most?: number;
}

/** All runs of a system, one for each combination of faces that its tosses can show. */
export interface EveryRun<Outcome extends string = string> {
  /** How many there are. */
  readonly runs: number;
  readonly outcomes: {
    readonly [name in Outcome]: {
      /** In how many of them it holds. */
      readonly count: number;
      /**
       * The plainest run in which it does not: one in which the fewest tosses show anything but 0. Null where it always
       * holds.
       */
      readonly broken: Run<Outcome> | null;
    };
  };
}

/**
 * Runs a system once for each combination of faces that its tosses can show; nothing else may be left to chance. A
 * traitor that tosses a coin for each of its messages can say anything, so this covers everything that a traitor can do.
 *
 * @param options `most`: how many runs there may be
 * @throws ArgumentError where anything but tosses is left to chance, a run does not end, or there are too many runs, with
 *   their number
 * @example
 * const dice = role<{ first: number }, never>({
 *   start: () => [{ first: -1 }, toss('die', 6)],
 *   toss: {
 *     die: (me, face) => (me.first < 0 ? [{ first: face }, toss('die', 6)] : [me, decide(me.first + face)]),
 *   },
 * });
 * const small = ({ nodes }: End) => (nodes[0].decided as number) < 9;
 * const { runs, outcomes } = everyRun(system({ nodes: 1, role: dice, outcomes: { small } }));
 * [runs, outcomes.small.count]                  // [36, 33]
 * outcomes.small.broken?.end.nodes[0].decided   // 9
 */
export function everyRun<Outcome extends string>(
  system: System<Outcome>,
  options: EveryRunOptions = {},
): EveryRun<Outcome> {
  checkSystem('everyRun', system);
  const names = Object.keys(system.outcomes) as Outcome[];
  const counts = new Map(names.map((name) => [name, 0]));
  const broken = new Map<Outcome, { readonly other: number; readonly faces: readonly number[] }>();
  let runs = 0;
  for (const { faces, outcomes } of enumerateTosses(system, options)) {
    runs++;
    for (const name of names) {
      if (outcomes[name]) counts.set(name, (counts.get(name) as number) + 1);
      else {
        const other = faces.reduce((sum, face) => sum + Math.min(face, 1), 0);
        if (other < (broken.get(name)?.other ?? Infinity)) broken.set(name, { other, faces: [...faces] });
      }
    }
  }
  const found = names.map((name) => {
    const way = broken.get(name);
    const shown = way === undefined ? null : run(system, { faces: way.faces });
    return [name, { count: counts.get(name), broken: shown }];
  });
  return { runs, outcomes: Object.fromEntries(found) };
}

/** A run with more events than this counts as one without an end. */
const MOST_EVENTS = 100_000;

/** One combination of faces that all tosses can show. */
export interface TossSequence<Outcome extends string = string> {
  /** The face of each toss. The list changes when the next combination is asked for. */
  readonly faces: readonly number[];
  /** The node that made each toss. */
  readonly tossers: readonly number[];
  readonly outcomes: { readonly [name in Outcome]: boolean };
}

/** All combinations of faces; the last toss changes fastest. See {@link everyRun}. */
export function* enumerateTosses<Outcome extends string>(
  system: System<Outcome>,
  options: EveryRunOptions = {},
): Generator<TossSequence<Outcome>, void, void> {
  checkOptionNames('everyRun', options, ['most']);
  const most = checkInteger('most of everyRun', options.most ?? 1_000_000, 1);
  checkChance(system);
  const simulation = new Simulation(system, {
    ...resolveRunLimits(system, { maxEvents: MOST_EVENTS }),
    maxCells: 1 << 24,
  });
  const faces: number[] = [];
  const sides: number[] = [];
  const tossers: number[] = [];
  let tosses = 0;
  let stepping = 0;
  const watch = {
    step: (_time: number, node: number) => {
      stepping = node;
    },
    copy: () => {},
    fate: () => null,
    randomTimer: (node: number, name: string, delay: RandomDelay) =>
      refuseRandomTimer('everyRun tries what tosses can show, and nothing else', node, name, delay),
    face: (of: number) => {
      if (tosses === faces.length) faces.push(0);
      sides[tosses] = of;
      tossers[tosses] = stepping;
      return faces[tosses++] as number;
    },
  };

  // Outcomes are asked once for each different end.
  const ends = new RowInterner(system.nodes);
  let meanings: { readonly [name in Outcome]: boolean }[] = [];
  const forget = () => {
    ends.clear();
    meanings = [];
  };
  simulation.beforeForgetting = forget;

  for (let runs = 1; ; runs++) {
    tosses = 0;
    const ended = simulation.trial({ s0: 0, s1: 0, s2: 0, c: 1 }, watch);
    if (!ended) throw new ArgumentError(tooLong(system.name));
    faces.length = tosses;
    tossers.length = tosses;
    const all = runs === 1 ? sides.slice(0, tosses).reduce((product, one) => product * one, 1) : runs;
    if (all > most) throw new ArgumentError(tooMany(system.name, all, most));
    const judged = () => evaluateOutcomes(system, buildEnd(system, simulation.locals()));
    const end = simulation.remembers ? ends.number(simulation.now) : -1;
    if (end >= 0) meanings[end] ??= judged();
    yield { faces, tossers, outcomes: meanings[end] ?? judged() };
    while (faces.length > 0 && (faces.at(-1) as number) + 1 === sides[faces.length - 1]) faces.pop();
    if (faces.length === 0) return;
    (faces[faces.length - 1] as number)++;
  }
}

const tooLong = (name: string): string =>
  `A run of ${name} has more than ${MOST_EVENTS.toLocaleString('en')} events; everyRun takes a system whose runs all end.`;

const tooMany = (name: string, runs: number, most: number): string =>
  `The tosses of ${name} can fall in ${runs < 2 ** 53 ? runs.toLocaleString('en') : runs.toPrecision(2)} ways` +
  `${Number.isInteger(Math.log2(runs)) ? ` (2^${Math.log2(runs)})` : ''}; everyRun tries ${most.toLocaleString('en')} at most.`;

function checkChance({ network, faults }: System): void {
  const { loss, delay, duplication } = network;
  const certain = (chance: number) => chance === 0 || chance === 1;
  const rates = typeof loss === 'number' ? [loss] : loss.flat();
  if (
    delay.law === 'constant' &&
    [duplication, ...rates, ...faults.crash.map(({ chance = 1 }) => chance)].every(certain)
  )
    return;
  throw new ArgumentError(
    'everyRun tries what tosses can show, and nothing else: losses, duplicates and crashes may not have a chance, and delays must be constant.',
  );
}
