import { send } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/values/value.js';
import { Append, type AppendMessage, type EntryMessage } from '../paxos/replicated-log.js';
import {
  type AnswerMessage,
  type AskMessage,
  recordAnswer,
  recordCall,
  type Service,
} from './service-interface.js';

/** A log command: the operation, and the index of the call on the node that made it. */
interface Command {
  readonly operation: Value;
  readonly call: number;
}

/**
 * Creates a service that replicates an object by state machine replication. Each operation is appended to a log, and
 * every node applies the log to its copy in order. Combine it with `replicatedLog` using `together`.
 *
 * Source: L. Lamport, "Time, clocks, and the ordering of events in a distributed system" (1978), for the idea; F. Schneider,
 * "Implementing fault-tolerant services using the state machine approach", ACM Computing Surveys 22 (1990).
 *
 * @param object the object to replicate
 * @throws ArgumentError if `object` is not a sequential object
 * @example
 * const writer = role<{}, AskMessage>({ start: (self) => [{}, send(self.id, Ask(`by ${self.id}`))] });
 * const member = together({ writer, service: replicated(list), log: replicatedLog({ timeout: 6 }) });
 * const { end } = run(system({ nodes: 3, role: member }));
 * const copies = end.nodes.map(({ state }) => (state as { service: Service }).service.copy);
 * new Set(copies.map(String)).size   // 1: all have the same list
 */
export function replicated<State, Operation>(
  object: SequentialObject<State, Operation>,
): Role<Service<State>, AskMessage | AnswerMessage | AppendMessage | EntryMessage> {
  const { first, apply } = checkSequentialObject('replicated()', object);
  return role<Service<State>, AskMessage | AnswerMessage | AppendMessage | EntryMessage>({
    start: () => ({ copy: first, calls: [] }),
    on: {
      // Handling the answer is optional for the node's other roles.
      Answer: (me) => me,
      Ask: (me, { operation }, _, { id }) => [
        recordCall(me, operation),
        send(id, Append({ operation, call: me.calls.length })),
      ],
      Entry: (me, { command, by }, _, { id }) => {
        const { operation, call } = command as unknown as Command;
        const [copy, answer] = apply(me.copy, operation as Operation);
        const after = { ...me, copy };
        // The log is replayed after a crash, so skip calls that already have a response.
        return by === id && me.calls[call]?.answer === null ? recordAnswer(after, call, answer, id) : after;
      },
    },
    // The copy is rebuilt from the log.
    stable: ({ calls }) => ({ copy: first, calls }),
    recover: (kept: Service<State>) => kept,
  });
}
