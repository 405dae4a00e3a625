import { checkFunction } from '../util/argument-checks.js';
import type { Value } from './value.js';

/**
 * An object as it would be on a single machine, used by one after the other: a register, a lock, a list. What copies of it
 * on many machines should look like from the outside (M. Herlihy and J. Wing, "Linearizability", ACM TOPLAS 12 (1990)).
 */
export interface SequentialObject<State = Value, Operation = Value> {
  readonly name: string;
  /** Its state before the first operation. */
  readonly first: State;
  /** The state after an operation, and the answer to the caller. A pure function; an answer is never null. */
  readonly apply: (state: State, operation: Operation) => readonly [State, Value];
}

/** An operation that a node has asked for, and its answer; null: there is none yet. */
export interface Call<Operation = Value> {
  readonly operation: Operation;
  readonly answer: Value | null;
}

/**
 * `given` as an object.
 *
 * @param what the function that was given it
 * @throws ArgumentError where it has no apply
 */
export function checkSequentialObject<State, Operation>(
  what: string,
  given: SequentialObject<State, Operation>,
): SequentialObject<State, Operation> {
  checkFunction(
    `apply of the object of ${what}`,
    given?.apply,
    'from a state and an operation to [state, answer]',
  );
  return given;
}
