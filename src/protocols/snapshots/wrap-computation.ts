import type { Action } from '../../model/actions.js';
import { type AnyRole, normalizeStep, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/value.js';
import { ArgumentError } from '../../util/errors.js';
import type { Topology } from '../topology.js';

/** The state of a node around a computation: the computation's own, and whatever else. */
export interface WrapperState {
  readonly own: unknown;
}

/** A state, and what is to be done. */
export type WrapperStep<Me> = readonly [Me, ...Action[]];

/**
 * The handlers of a role that stands around another one, the computation, and lets it go on as it would by itself: its
 * states, messages, timers, tosses, decisions, and how it comes back after a crash.
 *
 * @param first what the node's state holds besides the computation's
 * @param heard the node's state, when a message of the computation came through a channel
 */
export function wrapComputation<Me extends WrapperState>(
  computation: AnyRole,
  topology: Topology,
  first: Omit<Me, 'own'>,
  heard: (me: Me, message: Value, from: number) => Me,
) {
  const goesOn = (me: Omit<Me, 'own'>, answer: Step<unknown, unknown>, { id }: Self): WrapperStep<Me> => {
    const [own, ...actions] = normalizeStep(answer);
    for (const action of actions) checkChannels(topology, action, id);
    return [{ ...me, own } as Me, ...actions];
  };

  type Handler = (own: unknown, ...given: unknown[]) => Step<unknown, unknown>;
  const each = <Wrapped>(handlers: object | undefined, wrap: (handler: Handler) => Wrapped) =>
    Object.fromEntries(
      Object.entries(handlers ?? {}).map(([name, handler]) => [name, wrap(handler as Handler)]),
    );

  return {
    start: (self: Self) => {
      checkSize(topology, self);
      return goesOn(first, computation.start(self), self);
    },
    on: each(computation.on, (handler) => (me: Me, message: Value, from: number, self: Self) => {
      // What a node sends to itself goes through no channel.
      const after = from === self.id ? me : heard(me, message, from);
      return goesOn(after, handler(me.own, message, from, self), self);
    }),
    timer: each(
      computation.timer,
      (handler) => (me: Me, self: Self) => goesOn(me, handler(me.own, self), self),
    ),
    toss: each(
      computation.toss,
      (handler) => (me: Me, face: number, self: Self) => goesOn(me, handler(me.own, face, self), self),
    ),
    // What stands around it is kept on disk.
    stable: (me: Me): Me => ({ ...me, own: computation.stable?.(me.own) ?? null }),
    recover: (kept: Me, self: Self) => {
      const { recover, start } = computation;
      return goesOn(kept, recover === undefined ? start(self) : recover(kept.own as never, self), self);
    },
  };
}

function checkSize({ out }: Topology, { nodes }: Self): void {
  if (out.length === nodes) return;
  throw new ArgumentError(`the topology has ${out.length} nodes, but the system ${nodes}`);
}

/** A computation that sends where there is no channel is not the one that the topology is of. */
function checkChannels({ out }: Topology, action: Action, id: number): void {
  const everyone = out.map((_, node) => node);
  const to = action?.action === 'broadcast' ? everyone : action?.action === 'send' ? [action.to] : [];
  const outgoing = out[id] as readonly number[];
  const missing = to.find((node) => node !== id && !outgoing.includes(node));
  if (missing === undefined) return;
  const there = outgoing.length > 0 ? `it has channels to ${outgoing.join(', ')} only` : 'it has no channel';
  throw new ArgumentError(`it sends to node ${missing}, but in the topology ${there}`);
}
