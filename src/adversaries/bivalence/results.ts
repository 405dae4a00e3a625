import type { Move } from '../../engines/state-space/moves.js';
import type { Violation } from '../refutation.js';
import { createRefutation, type Refutation, rerun } from '../refutation.js';
import type { Stage } from './bivalent-schedule.js';
import type { ConfigurationGraph } from './configuration-graph.js';
import type { Configurations } from './configurations.js';
import type { NonTerminatingRun } from './non-terminating-run.js';
import { computeValences, type Valence } from './valence.js';

/** Every configuration that can be reached, and what can still be decided there. */
export interface Valences {
  readonly valence: readonly Valence[];
  /** From each one, by their places in `valence`, to those that can come next. The first one is 0. */
  readonly next: readonly (readonly number[])[];
  /** Those that `run` goes through. */
  readonly path: readonly number[];
}

/** A moment of an undecided schedule: what could come next so that 0 is decided, and what so that 1 is. */
export interface Undecided {
  /** After so many moves of the schedule. */
  readonly at: number;
  readonly toZero: readonly Move[];
  readonly toOne: readonly Move[];
}

/** A schedule that keeps a protocol undecided. */
export interface UndecidedSchedule {
  /** Each step of the proof. */
  readonly stages: readonly Undecided[];
  /**
   * Who takes no steps, and may have crashed; null: nobody. Where there is one, its input is what the others cannot know, and on which
   * the decision hangs.
   */
  readonly silent: number | null;
  /** The inputs with which 0 is decided, and those with which 1 is: the same, but for those of `silent`. */
  readonly inputs: readonly [readonly number[], readonly number[]];
}

/** What the proof has made of an asynchronous protocol. */
export interface Bivalence extends Refutation {
  /** Of the run. Empty where there is none. */
  readonly inputs: readonly number[];
  /** What happens in the run, as `replay` takes it. */
  readonly moves: readonly Move[];
  /** The last so many moves lead back to where they began, and so can be repeated for ever. */
  readonly circle: number;
  /** Who crashes in the run; null: nobody. */
  readonly crashed: number | null;
  /** Null where there is no end of configurations. */
  readonly valences: Valences | null;
  /** Null where there are finitely many configurations, or a condition is broken. */
  readonly undecided: UndecidedSchedule | null;
}

const NOTHING = { inputs: [], moves: [], circle: 0, crashed: null, valences: null, undecided: null } as const;

/** The theorem says nothing of it. */
export const outsideResult = (assumption: string, why: string): Bivalence => ({
  ...createRefutation({ verdict: 'outside', assumption, why, steps: 0 }),
  ...NOTHING,
});

/** A schedule that was found, in one system, or in two that differ in the input of a silent node. */
export interface FoundSchedule {
  readonly pair: readonly [Configurations, Configurations];
  readonly silent: number | null;
  readonly events: readonly number[];
  readonly stages: readonly Stage[];
}

export function undecidedResult(
  { pair: [zero, one], silent, events, stages }: FoundSchedule,
  steps: number,
): Bivalence {
  const moves = zero.toMoves(events);
  const isReached = events.length >= steps;
  const undecided =
    silent === null
      ? 'Nobody crashes, what was due the longest happens again and again, and each time both 0 and 1 could still be decided'
      : `Node ${silent} takes no steps, and may have crashed. The others cannot know its input, on which it hangs whether 0 or 1 is decided`;
  const why = isReached
    ? `Undecided for ${events.length} steps. ${undecided}.`
    : `After ${events.length} steps no way was found to keep it undecided.`;
  return {
    ...createRefutation({
      verdict: isReached ? 'undecided' : 'open',
      why,
      steps: events.length,
      ...shown(zero, moves),
    }),
    ...NOTHING,
    inputs: inputsIn(zero),
    moves,
    undecided: {
      stages: stages.map(({ at, toZero, toOne }) => ({
        at,
        toZero: zero.toMoves(toZero),
        toOne: one.toMoves(toOne),
      })),
      silent,
      inputs: [inputsIn(zero), inputsIn(one)],
    },
  };
}

const inputsIn = ({ system }: Configurations) => system.inputs as readonly number[];

const crashOf = (node: number | null): Move[] => (node === null ? [] : [{ move: 'crash', node }]);

const shown = ({ system }: Configurations, moves: readonly Move[]) => {
  const witness = { system, moves };
  return { witness, run: rerun(witness) };
};

/** A condition is broken after these events, where that node has crashed then, if one has. */
export function violationResult(
  all: Configurations,
  events: readonly number[],
  { condition, why }: Violation,
  crashed: number | null = null,
): Bivalence {
  const moves = [...all.toMoves(events), ...crashOf(crashed)];
  return {
    ...createRefutation({ verdict: 'defeated', condition, why, steps: moves.length, ...shown(all, moves) }),
    ...NOTHING,
    inputs: inputsIn(all),
    moves,
    crashed,
  };
}

/** Termination is broken. */
export function nonTerminationResult(
  graph: ConfigurationGraph,
  { stem, cycle, crashed, waiting }: NonTerminatingRun,
): Bivalence {
  const { all } = graph;
  const moves = [...all.toMoves(stem), ...crashOf(crashed), ...all.toMoves(cycle)];
  const who = waiting === null ? 'nobody ever decides' : `node ${waiting} never decides`;
  const down = crashed === null ? 'Nobody crashes' : `Node ${crashed} crashes`;
  const end =
    cycle.length === 0
      ? 'no message and no timer is left'
      : `the last ${cycle.length} steps can be repeated for ever, and put nothing off for ever`;
  const path = [0];
  for (const event of [...stem, ...cycle]) {
    const edge = graph.edges[path.at(-1) as number]?.find((one) => one.event === event);
    path.push(edge?.to as number);
  }
  return {
    ...createRefutation({
      verdict: 'defeated',
      condition: 'termination',
      why: `${down}, and ${who}: ${end}.`,
      steps: moves.length,
      ...shown(all, moves),
    }),
    inputs: inputsIn(all),
    moves,
    circle: cycle.length,
    crashed,
    valences: {
      valence: computeValences(graph),
      next: graph.edges.map((out) => [...new Set(out.map(({ to }) => to))]),
      path,
    },
    undecided: null,
  };
}
