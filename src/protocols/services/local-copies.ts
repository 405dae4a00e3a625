import { broadcast } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/value.js';
import {
  type AnswerMessage,
  type AskMessage,
  recordAnswer,
  recordCall,
  type Service,
} from './service-interface.js';

export type CopyMessage = AskMessage | AnswerMessage | { readonly type: 'Update'; readonly operation: Value };

/**
 * An object of which every node has a copy, without any agreement: each uses its own at once, and tells the others, who do
 * the same to theirs when they hear of it. Quick, always there, and wrong: copies that hear of things in another order
 * become different.
 *
 * @param object what each node has a copy of
 * @throws ArgumentError for what is no object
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
    needs: { noDuplicates: 'a node does what an update says, and does it again for a copy' },
    start: () => ({ copy: first, calls: [] }),
    on: {
      // Handling the answer is optional for the node's other roles.
      Answer: (me) => me,
      Ask: (me, { operation }, _, { id }) => {
        const [copy, answer] = apply(me.copy, operation as Operation);
        const [after, told] = recordAnswer(
          { ...recordCall(me, operation), copy },
          me.calls.length,
          answer,
          id,
        );
        return [after, broadcast({ type: 'Update', operation }), told];
      },
      Update: (me, { operation }) => ({ ...me, copy: apply(me.copy, operation as Operation)[0] }),
    },
    stable: (me) => me,
    recover: (kept: Service<State>) => kept,
  });
}
