import { type Run, type RunOptions, run } from '../engines/simulate/run.js';
import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import type { Move } from '../engines/state-space/moves.js';
import { replay } from '../engines/state-space/replay.js';
import type { AnyRole } from '../model/role.js';
import type { System } from '../model/system.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** A protocol: the one role that all nodes have, or which role each node has. */
export type Roles = AnyRole | ((node: number) => AnyRole);

/** What a protocol for agreement promises. IC1 and IC2 are those of a commander and its lieutenants. */
export type Condition = 'agreement' | 'validity' | 'termination' | 'IC1' | 'IC2';

/** How to run a system once more: by `run` with these options, or by `replay` along these moves. */
export type Witness =
  | { readonly system: System; readonly options: RunOptions }
  | {
      readonly system: System;
      readonly moves: readonly Move[];
      /** When each move happens, in ms. Default: 0, 1, 2, … */
      readonly times?: readonly number[];
      readonly faults?: ExploreFaults;
    };

/** What the proof of an impossibility has made of a protocol. */
export interface Refutation {
  /**
   * - `defeated`: `run` breaks `condition`.
   * - `undecided`: `run` keeps the protocol undecided for as many steps as were asked for, and could go on.
   * - `outside`: the theorem says nothing of this protocol, since it does not meet `assumption`.
   * - `open`: a limit was reached before the proof had come to its end; `why` names it.
   */
  readonly verdict: 'defeated' | 'undecided' | 'outside' | 'open';
  /** Null unless `defeated`. */
  readonly condition: Condition | null;
  /** Null unless `outside`. */
  readonly assumption: string | null;
  /** How many steps the argument has taken: runs of a chain, steps of a schedule, scenarios of a ring. */
  readonly steps: number;
  /** The same as a sentence or two, with the nodes and what they decide. */
  readonly why: string;
  /** Null where there is none to show. */
  readonly run: Run | null;
  /** From this {@link rerun} makes `run` again. */
  readonly witness: Witness | null;
}

/** A violated condition, with its explanation. */
export type Violation = Pick<Refutation, 'condition' | 'why'>;

/** An answer of which only some parts have something to say. */
export const createRefutation = (
  parts: Pick<Refutation, 'verdict' | 'steps' | 'why'> & Partial<Refutation>,
): Refutation => ({ condition: null, assumption: null, run: null, witness: null, ...parts });

/**
 * Makes the run of a refutation again, from nothing but the system and what happens to it.
 *
 * @throws ArgumentError for what is no witness
 * @example
 * const { witness } = lastMessage(general(3));
 * rerun(witness!).end.nodes.map(({ decided }) => decided)   // ['attack', undefined]
 */
export function rerun(witness: Witness): Run {
  if (typeof witness !== 'object' || witness === null || !('system' in witness)) {
    throw new ArgumentError(
      `rerun takes the witness of a refutation, such as lastMessage(plan).witness, but was given ${formatValue(witness)}.`,
    );
  }
  if ('options' in witness) return run(witness.system, witness.options);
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
