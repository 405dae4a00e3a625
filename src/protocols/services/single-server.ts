import { send } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/values/value.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import {
  type AnswerMessage,
  type AskMessage,
  recordAnswer,
  recordCall,
  type Service,
} from './service-interface.js';

export type ServerMessage =
  | AskMessage
  | AnswerMessage
  | { readonly type: 'Request'; readonly operation: Value; readonly call: number }
  | { readonly type: 'Reply'; readonly answer: Value; readonly call: number };

/**
 * Creates a service that keeps an object on a single server. All nodes see the same object, but only while the server
 * is up.
 *
 * @param object the object that the server keeps
 * @param server the server's node id. Default 0.
 * @throws ArgumentError if `object` is not a sequential object or `server` is not a node id
 * @example
 * const writer = role<{}, AskMessage>({ start: (self) => [{}, send(self.id, Ask(`by ${self.id}`))] });
 * const member = together({ writer, service: oneServer(list) });
 * const { end } = run(system({ nodes: 3, role: member }));
 * end.nodes.map(({ state }) => (state as { service: Service }).service.calls[0]?.answer)   // [1, 2, 3]: places in the list
 */
export function oneServer<State, Operation>(
  object: SequentialObject<State, Operation>,
  server = 0,
): Role<Service<State>, ServerMessage> {
  const { first, apply } = checkSequentialObject('oneServer', object);
  checkInteger('server of oneServer', server, 0);
  return role<Service<State>, ServerMessage>({
    needs: { noDuplicates: 'a duplicated request would be applied twice' },
    start: () => ({ copy: first, calls: [] }),
    on: {
      // Handling the answer is optional for the node's other roles.
      Answer: (me) => me,
      Ask: (me, { operation }) => [
        recordCall(me, operation),
        send(server, { type: 'Request', operation, call: me.calls.length }),
      ],
      Request: (me, { operation, call }, from) => {
        const [copy, answer] = apply(me.copy, operation as Operation);
        return [{ ...me, copy }, send(from, { type: 'Reply', answer, call })];
      },
      Reply: (me, { answer, call }, _, { id }) => recordAnswer(me, call, answer, id),
    },
    // The server's object and every node's calls survive a crash.
    stable: (me) => me,
    recover: (kept: Service<State>) => kept,
  });
}
