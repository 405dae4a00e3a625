import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkArray, checkNumber } from '../../util/arguments/argument-checks.js';
import { Propose, type ProposeMessage } from './paxos-node.js';

/**
 * Creates a role that proposes the node's input. Combine it with `paxosNode` using `together`. A node whose input is
 * null proposes nothing. After a crash, the node proposes again.
 *
 * @param after the time each node waits before proposing, in ms, by node id. Default: no wait.
 * @throws ArgumentError if a time is not a finite number of at least 0
 * @example
 * const member = together({ client: proposing([0, 20]), paxos: paxosNode({ timeout: 6 }) });
 * const { end } = run(system({ nodes: 3, role: member, inputs: ['tea', 'coffee', null] }));
 * end.nodes[1].decided   // 'tea': node 1 proposes too late
 */
export function proposing(after: readonly number[] = []): Role<object, ProposeMessage, Value> {
  for (const [node, ms] of checkArray('after of proposing()', after).entries()) {
    checkNumber(`after[${node}] of proposing()`, ms, 0);
  }
  return role<object, ProposeMessage, Value>({
    acceptsNullInput: true,
    start: ({ id, input }) => {
      if (input === null) return {};
      return [{}, after[id] ? setTimer('propose', after[id]) : send(id, Propose(input))];
    },
    timer: { propose: (me, { id, input }) => [me, send(id, Propose(input))] },
  });
}
