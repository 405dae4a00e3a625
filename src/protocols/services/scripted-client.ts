import { send } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkPlainValue, type Value } from '../../model/values/value.js';
import { checkArray } from '../../util/arguments/argument-checks.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiator-timers.js';
import { Ask, type AskMessage } from './service-interface.js';

/** An operation that a node invokes on its service, `at` ms after its start. */
export interface Question extends Initiator {
  readonly operation: Value;
}

/**
 * Creates a client role that invokes operations on a fixed schedule and ignores the responses.
 *
 * @param questions each with the calling `node`, a time `at` in ms after its start, and an `operation`
 * @throws ArgumentError if the list or an entry is invalid
 * @example
 * const user = asking([{ node: 1, at: 2, operation: { write: 5 } }]);
 * const { end } = run(system({ nodes: 2, role: together({ user, service: oneServer(register) }) }));
 * end.nodes.map(({ state }) => (state as { service: Service }).service.copy)   // [5, 0]: node 0 is the server
 */
export function asking(questions: readonly Question[]): Role<object, AskMessage> {
  const operations = checkArray('questions of asking()', questions).map((one, i) =>
    checkPlainValue(`questions[${i}].operation`, (one as Partial<Question> | null)?.operation),
  );
  const initiators = checkInitiators(
    'asking()',
    questions.map(({ node, at }) => ({ node, at })),
  );
  const ask = createInitiatorTimers('ask', initiators, (number) => (me: object, { id }: { id: number }) => {
    return [me, send(id, Ask(operations[number - 1] as Value))] as const;
  });
  return role<object, AskMessage>({ start: (self) => [{}, ...ask.set(self)], timer: ask.timer });
}
