import { broadcast } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/values/value.js';
import {
  type AnswerMessage,
  type AskMessage,
  recordAnswer,
  recordCall,
  type Service,
} from './service-interface.js';

export type CopyMessage = AskMessage | AnswerMessage | { readonly type: 'Update'; readonly operation: Value };

/**
 * Creates a service that replicates an object without agreement. Each node applies an operation to its own copy
 * immediately and broadcasts it. This is fast and always available, but replicas diverge when they receive updates in
 * different orders.
 *
 * @param object the object to replicate
 * @throws ArgumentError if `object` is not a sequential object
 * @example
 * const writer = role<{}, AskMessage>({ start: (self) => [{}, send(self.id, Ask(`by ${self.id}`))] });
 * const member = together({ writer, service: localCopies(list) });
 * const { end } = run(system({ nodes: 2, role: member }));
 * end.nodes.map(({ state }) => (state as { service: Service }).service.copy)   // [['by 0', 'by 1'], ['by 1', 'by 0']]
 */
export function localCopies<State, Operation>(
  object: SequentialObject<State, Operation>,
): Role<Service<State>, CopyMessage> {
  const { first, apply } = checkSequentialObject('localCopies', object);
  return role<Service<State>, CopyMessage>({
    needs: { noDuplicates: 'a duplicated update would be applied twice' },
    start: () => ({ copy: first, calls: [] }),
    on: {
      // Handling the answer is optional for the node's other roles.
      Answer: (me) => me,
      Ask: (me, { operation }, _, { id }) => {
        const [copy, answer] = apply(me.copy, operation as Operation);
        const [after, reply] = recordAnswer(
          { ...recordCall(me, operation), copy },
          me.calls.length,
          answer,
          id,
        );
        return [after, broadcast({ type: 'Update', operation }), reply];
      },
      Update: (me, { operation }) => ({ ...me, copy: apply(me.copy, operation as Operation)[0] }),
    },
    stable: (me) => me,
    recover: (kept: Service<State>) => kept,
  });
}
