import type { Action } from '../../model/actions.js';
import {
  type AnyRole,
  mapHandlers,
  normalizeStep,
  restartRole,
  type Self,
  type Step,
  wrapRecover,
} from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Topology } from '../topology.js';

export type WrapperStep<Me> = readonly [Me, ...Action[]];

/**
 * Creates handlers that run `computation` unchanged on the field `own` of a larger state, forwarding its messages, timers,
 * tosses, decisions and recovery.
 *
 * @param first the wrapper's initial state, without `own`
 * @param onReceive updates the wrapper's state when a message of the computation arrives on a channel
 */
export function wrapComputation<Me extends { readonly own: unknown }>(
  computation: AnyRole,
  topology: Topology,
  first: Omit<Me, 'own'>,
  onReceive: (me: Me, message: Value, from: number) => Me,
) {
  const wrapResult = (me: Omit<Me, 'own'>, result: Step<unknown, unknown>, { id }: Self): WrapperStep<Me> => {
    const [own, ...actions] = normalizeStep(result);
    for (const action of actions) checkChannels(topology, action, id);
    return [{ ...me, own } as Me, ...actions];
  };

  return {
    start: (self: Self) => {
      checkSize(topology, self);
      return wrapResult(first, computation.start(self), self);
    },
    on: mapHandlers(computation.on, (handler) => (me: Me, message: Value, from: number, self: Self) => {
      // A message to the node itself uses no channel.
      const after = from === self.id ? me : onReceive(me, message, from);
      return wrapResult(after, handler(me.own, message, from, self), self);
    }),
    timer: mapHandlers(
      computation.timer,
      (handler) => (me: Me, self: Self) => wrapResult(me, handler(me.own, self), self),
    ),
    toss: mapHandlers(
      computation.toss,
      (handler) => (me: Me, face: number, self: Self) => wrapResult(me, handler(me.own, face, self), self),
    ),
    // The wrapper's own state survives a crash.
    stable: (me: Me): Me => ({ ...me, own: computation.stable?.(me.own) ?? null }),
    recover: wrapRecover([computation], (kept: Me, self: Self) =>
      wrapResult(kept, restartRole(computation, kept.own, self), self),
    ),
  };
}

function checkSize({ out }: Topology, { nodes }: Self): void {
  if (out.length === nodes) return;
  throw new ArgumentError(
    `The topology has ${out.length} nodes, but the system has ${nodes}. Give both the same size.`,
  );
}

/** Rejects a send on a channel that the topology lacks, because no marker would cover it. */
function checkChannels({ out }: Topology, action: Action, id: number): void {
  const everyone = out.map((_, node) => node);
  const to = action?.action === 'broadcast' ? everyone : action?.action === 'send' ? [action.to] : [];
  const outgoing = out[id] as readonly number[];
  const missing = to.find((node) => node !== id && !outgoing.includes(node));
  if (missing === undefined) return;
  const hint =
    outgoing.length > 0 ? `It can only send to ${outgoing.join(', ')}` : 'It has no outgoing channels';
  throw new ArgumentError(
    `Node ${id} sends to node ${missing}, but the topology has no such channel. ${hint}.`,
  );
}
