import { type Action, send } from '../../model/actions.js';
import type { Call } from '../../model/sequential-object.js';
import type { Value } from '../../model/values/value.js';

/*
 * A service gives many nodes access to one object, such as a register, list or lock. Client roles send `Ask` to their
 * own node and receive `Answer`. Services differ in how they store and replicate the object.
 */

/** A request from a client role to the service on its own node. */
export interface AskMessage {
  readonly type: 'Ask';
  readonly operation: Value;
}

/** A response from the service to the client roles on its own node. */
export interface AnswerMessage {
  readonly type: 'Answer';
  readonly operation: Value;
  readonly answer: Value;
}

/**
 * Creates a request for an operation. A client role sends it to its own node and receives an `Answer`.
 *
 * @param operation plain data that the object understands
 * @example
 * Ask('read')   // { type: 'Ask', operation: 'read' }
 */
export const Ask = (operation: Value): AskMessage => ({ type: 'Ask', operation });

/** The state of a service on one node. */
export interface Service<State = Value> {
  /** This node's copy of the object. */
  readonly copy: State;
  /** The calls that this node has made, in order. */
  readonly calls: readonly Call[];
}

/** Appends a pending call. */
export const recordCall = <State>(me: Service<State>, operation: Value): Service<State> => ({
  ...me,
  calls: [...me.calls, { operation, answer: null }],
});

/** Stores the response to call `number` and sends it to the node's client roles. */
export function recordAnswer<State>(
  me: Service<State>,
  number: number,
  answer: Value,
  id: number,
): readonly [Service<State>, Action<AnswerMessage>] {
  const calls = me.calls.map((call, i) => (i === number ? { ...call, answer } : call));
  const { operation } = calls[number] as Call;
  return [{ ...me, calls }, send(id, { type: 'Answer', operation, answer })];
}
