import { type Action, send } from '../../model/actions.js';
import type { Call } from '../../model/sequential-object.js';
import type { Value } from '../../model/value.js';

/*
 * A service is an object that many nodes use: a register, a list, a lock. A node's other roles ask their own node, and hear
 * from it; how the nodes keep the object between them is what services differ in.
 */

/** What a role tells its own node: use the object. */
export interface AskMessage {
  readonly type: 'Ask';
  readonly operation: Value;
}

/** What the service tells its own node. */
export interface AnswerMessage {
  readonly type: 'Answer';
  readonly operation: Value;
  readonly answer: Value;
}

/**
 * Asks the service for an operation. A role beside it sends this to its own node, and hears an `Answer`.
 *
 * @param operation plain data that the object understands
 * @example
 * Ask('read')   // { type: 'Ask', operation: 'read' }
 */
export const Ask = (operation: Value): AskMessage => ({ type: 'Ask', operation });

/** A node's part in a service. */
export interface Service<State = Value> {
  /** The object, as far as this node knows. */
  readonly copy: State;
  /** What this node has asked for, in order. */
  readonly calls: readonly Call[];
}

/** A node that has asked for one thing more. */
export const recordCall = <State>(me: Service<State>, operation: Value): Service<State> => ({
  ...me,
  calls: [...me.calls, { operation, answer: null }],
});

/** A node whose call of that number has its answer; it hears of it. */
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
