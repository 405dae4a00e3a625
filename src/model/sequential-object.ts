import { checkFunction, invalidArgument } from '../util/arguments/argument-checks.js';
import type { Value } from './values/value.js';

/**
 * The sequential specification of an object such as a register, lock or list: how it behaves on one machine with one
 * caller at a time. Replicated versions are checked against it (M. Herlihy and J. Wing, "Linearizability", ACM TOPLAS
 * 12 (1990)).
 */
export interface SequentialObject<State = Value, Operation = Value> {
  readonly name: string;
  /** The initial state. */
  readonly first: State;
  /** Applies an operation and returns the next state and the response. Must be pure. */
  readonly apply: (state: State, operation: Operation) => readonly [State, Value];
}

/** An operation that a node has invoked. `answer` is null while the call is pending. */
export interface Call<Operation = Value> {
  readonly operation: Operation;
  readonly answer: Value | null;
  /**
   * Needed only if null is a possible answer: false while the call is pending, and then true. Without it, a check
   * throws if it sees that a pending call could have been answered with null, but it cannot always see that. The
   * library's services, such as `replicated`, do not set it, so give them an object that never answers null.
   */
  readonly done?: boolean;
}

export const isAnswered = ({ answer, done }: Call<unknown>): boolean => answer !== null || done === true;

/** Validates a sequential object that was passed to the function `what`, and returns it. */
export function checkSequentialObject<State, Operation>(
  what: string,
  given: SequentialObject<State, Operation>,
): SequentialObject<State, Operation> {
  // Every function inherits a method `apply`.
  if (typeof given === 'function' && (given as { apply: unknown }).apply === Function.prototype.apply)
    throw invalidArgument(`The object passed to ${what}`, '{ name, first, apply }', given);
  checkFunction(
    `apply of the object passed to ${what}`,
    given?.apply,
    'from a state and an operation to [state, answer]',
  );
  return given;
}
