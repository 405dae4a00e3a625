import { type Run, type RunOptions, recordRun } from '../engines/simulate/run.js';
import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import type { Move } from '../engines/state-space/moves.js';
import { replay } from '../engines/state-space/replay.js';
import type { AnyRole } from '../model/role.js';
import type { System } from '../model/system.js';
import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/** A protocol: one role for all nodes, or a function from a node number to its role. */
export type Roles = AnyRole | ((node: number) => AnyRole);

/** A correctness condition for agreement. IC1 and IC2 are the conditions for a commander and its lieutenants. */
export type Condition = 'agreement' | 'validity' | 'termination' | 'IC1' | 'IC2';

/** A recipe for reproducing a run: `options` for `run`, or `moves` for `replay`. */
export type Witness =
  | { readonly system: System; readonly options: RunOptions }
  | {
      readonly system: System;
      readonly moves: readonly Move[];
      /** The time of each move, in ms. Default: 0, 1, 2, … */
      readonly times?: readonly number[];
      readonly faults?: ExploreFaults;
    };

/** The result of applying an impossibility proof to a protocol. */
export interface Refutation {
  /**
   * - `defeated`: `run` violates `condition`.
   * - `undecided`: `run` keeps the protocol undecided for the requested number of steps, and could continue.
   * - `outside`: the theorem does not apply, because the protocol does not meet `assumption`.
   * - `open`: a limit was reached before the proof finished; `why` names it.
   */
  readonly verdict: 'defeated' | 'undecided' | 'outside' | 'open';
  /** The violated condition; null unless `defeated`. */
  readonly condition: Condition | null;
  /** The unmet assumption; null unless `outside`. */
  readonly assumption: string | null;
  /** The length of the argument: runs in a chain, steps in a schedule, or scenarios in a ring. */
  readonly steps: number;
  /** An explanation in a sentence or two. */
  readonly why: string;
  /** The run that demonstrates the verdict, or null. */
  readonly run: Run | null;
  /** The argument with which {@link rerun} reproduces `run`. */
  readonly witness: Witness | null;
}

/** A violated condition, with its explanation. */
export type Violation = Pick<Refutation, 'condition' | 'why'>;

/** Creates a refutation whose other fields are null. */
export const createRefutation = (
  parts: Pick<Refutation, 'verdict' | 'steps' | 'why'> & Partial<Refutation>,
): Refutation => ({ condition: null, assumption: null, run: null, witness: null, ...parts });

/**
 * Reproduces the run of a refutation from its witness.
 *
 * @throws ArgumentError if the argument is not a witness
 * @example
 * const { witness } = lastMessage(general(3));
 * rerun(witness!).end.nodes.map(({ decided }) => decided)   // ['attack', undefined]
 */
export function rerun(witness: Witness): Run {
  if (typeof witness !== 'object' || witness === null || !('system' in witness)) {
    throw new ArgumentError(
      `rerun() needs the witness of a refutation, such as lastMessage(plan).witness, but was given ${formatValue(witness)}.`,
    );
  }
  if ('options' in witness) return recordRun(witness.system, witness.options);
  const { system, moves, times, faults = {} } = witness;
  const made = replay(system, moves, { faults });
  if (times === undefined) return made;
  const at = (move: number) => times[move] as number;
  return {
    ...made,
    events: made.events.map((event) => ({ ...event, time: at(event.time) })),
    messages: made.messages.map((message) => ({
      ...message,
      sent: at(message.sent),
      arrived: message.arrived === null ? null : at(message.arrived),
    })),
  };
}
