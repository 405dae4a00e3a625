import { decide, send } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { type AnyRole, normalizeStep, role, type Self, type Step } from '../../model/role.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';
import { Propose, type ProposeMessage, paxosNode } from '../paxos/paxos-node.js';
import { type RaftNode, type RaftOptions, raft } from '../raft/raft.js';

/** Those who lead ask for their own input. */
const wishing = (leaders: number) =>
  role<Record<string, never>, ProposeMessage>({
    start: ({ id, input }) => (id < leaders ? [{}, send(id, Propose(input as number))] : {}),
  });

/**
 * Paxos as a protocol for one value: nodes 0 to `leaders` − 1 propose their inputs, and lead one round after the other.
 *
 * @param leaders how many
 * @param timeout how long a round may take, in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const { end } = run(system({ nodes: 3, role: paxosLedBy(2), inputs: [0, 1, 1] }));
 * new Set(end.nodes.map(({ decided }) => decided)).size   // 1
 */
export function paxosLedBy(leaders: number, timeout = 6): AnyRole {
  checkInteger('leaders of paxosLedBy', leaders, 1);
  checkNumber('timeout of paxosLedBy', timeout, 0);
  return together({ wish: wishing(leaders), paxos: paxosNode({ timeout }) });
}

/**
 * Raft as a protocol for one value: a node decides the first command of the log, once it knows that it is committed.
 *
 * @param options as of {@link raft}
 * @throws ArgumentError for an option out of range
 * @example
 * const three = system({ nodes: 3, role: raftDeciding(), inputs: [0, 1, 1], until: 1000 });
 * new Set(run(three).end.nodes.map(({ decided }) => decided)).size   // 1
 */
export function raftDeciding(options: RaftOptions = {}): AnyRole {
  const { start, on, timer, ...rest } = raft(options);
  const deciding = (answer: Step<RaftNode, unknown>) => {
    const [me, ...actions] = normalizeStep(answer);
    const [first] = me.log;
    return [me, ...actions, ...(first && me.commitIndex > 0 ? [decide(first.command)] : [])] as const;
  };
  type Handler = (...given: readonly unknown[]) => Step<RaftNode, unknown>;
  const each = (handlers: object | undefined) =>
    Object.fromEntries(
      Object.entries(handlers ?? {}).map(([name, handler]) => [
        name,
        (...given: readonly unknown[]) => deciding((handler as Handler)(...given)),
      ]),
    );
  return {
    ...rest,
    start: (self: Self<never>) => deciding(start(self)),
    on: each(on),
    timer: each(timer),
  } as AnyRole;
}
