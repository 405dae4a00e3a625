import { decide, send } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { type AnyRole, normalizeStep, role, type Self, type Step, wrapHandlers } from '../../model/role.js';
import { checkInteger, checkNumber } from '../../util/arguments/argument-checks.js';
import { Propose, type ProposeMessage, paxosNode } from '../paxos/paxos-node.js';
import { type RaftNode, type RaftOptions, raftNode } from '../raft/raft.js';

/** Makes each of the first `leaders` nodes propose its input. */
const proposeInput = (leaders: number) =>
  role<Record<string, never>, ProposeMessage>({
    start: ({ id, input }) => (id < leaders ? [{}, send(id, Propose(input as number))] : {}),
  });

/**
 * Creates a single-value consensus role from Paxos. Nodes 0 to `leaders` − 1 propose their inputs and keep leading new
 * rounds.
 *
 * @param leaders the number of proposing nodes
 * @param timeout the length of a round, in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const { end } = run(system({ nodes: 3, role: paxosLedBy(2), inputs: [0, 1, 1] }));
 * new Set(end.nodes.map(({ decided }) => decided)).size   // 1
 */
export function paxosLedBy(leaders: number, timeout = 6): AnyRole {
  checkInteger('leaders of paxosLedBy', leaders, 1);
  checkNumber('timeout of paxosLedBy', timeout, 0);
  return together({ wish: proposeInput(leaders), paxos: paxosNode({ timeout }) });
}

/**
 * Creates a single-value consensus role from Raft. A node decides the first log entry's command once it knows that the
 * entry is committed.
 *
 * @param options the options of {@link raftNode}
 * @throws ArgumentError for an option out of range
 * @example
 * const three = system({ nodes: 3, role: raftDeciding(), inputs: [0, 1, 1], until: 1000 });
 * new Set(run(three).end.nodes.map(({ decided }) => decided)).size   // 1
 */
export function raftDeciding(options: RaftOptions = {}): AnyRole {
  const node = raftNode(options);
  const decideIfCommitted = (result: unknown) => {
    const [me, ...actions] = normalizeStep(result as Step<RaftNode, unknown>);
    const [first] = me.log;
    return [me, ...actions, ...(first && me.commitIndex > 0 ? [decide(first.command)] : [])] as const;
  };
  return {
    ...node,
    start: (self: Self<never>) => decideIfCommitted(node.start(self)),
    ...wrapHandlers(
      node,
      (handler) =>
        (...args: unknown[]) =>
          decideIfCommitted(handler(...args)),
    ),
  } as AnyRole;
}
