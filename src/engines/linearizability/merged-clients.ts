import { type Action, cancelTimer, setTimer } from '../../model/actions.js';
import { getSelf } from '../../model/bound-handler.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, normalizeStep, type Step } from '../../model/role.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-list.js';
import { updateCallOrder } from './call-order.js';
import { type ClientRouting, from, type Handler, handlersOf, retyped, sentBy, to } from './client-routing.js';
import type { CallsOf, Clients } from './client-state.js';

/**
 * One node that does what all clients do, and sees the order of all their calls and answers. Their timers and tosses name
 * the client.
 */
export function mergeClients(passage: ClientRouting, callsOf: CallsOf): AnyRole {
  const { system, clients, places } = passage;
  const roleOf = (client: number) => system.roles[client] as AnyRole;
  const of = (name: string, client: number) => `${name} of node ${client}`;
  const starts = (client: number) => `node ${client} starts`;

  /** What comes of it where a client, whose state is at hand, answers an event. */
  const step = (me: Clients, client: number, answer: Step<unknown, unknown>): Step<Clients, unknown> => {
    const [state, ...actions] = normalizeStep(answer);
    // A missing state is passed on, so that the engine refuses it with its usual error.
    if (state === undefined) return state as never;
    const callOrder = updateCallOrder(me.callOrder, client, callsOf(state as never));
    return [
      { clients: { ...me.clients, [client]: state }, callOrder },
      ...actions.flatMap((action) => passedOn(client, action)),
    ];
  };

  const passedOn = (client: number, action: Action): readonly Action[] => {
    // Nobody asks what clients decide: only their calls count.
    if (action?.action === 'decide') return [];
    if (action !== null && typeof action === 'object' && 'name' in action) {
      return [{ ...action, name: of(action.name, client) }];
    }
    const sent = sentBy(client, action, passage);
    if (sent === null) return [action];
    return sent.flatMap(({ to: node, message }): readonly Action[] => {
      const isClient = clients.includes(node);
      if (isClient && node !== client) return unheard(client, node, message);
      const type = isClient ? to : from;
      return [
        {
          action: 'send',
          to: places[node] as number,
          message: retyped(message, (name) => type(name, client)),
        },
      ];
    });
  };

  /** A message from client to client would cross no network here. One that is not listened to does not matter. */
  const unheard = (client: number, node: number, message: unknown): readonly [] => {
    const type = String((message as { readonly type?: unknown } | null | undefined)?.type);
    if (!Object.hasOwn(roleOf(node).on ?? {}, type)) return [];
    throw new ArgumentError(
      `client ${client} sends ${type} to client ${node}, but all clients of observed are one node, with no network between them; clients may send to servers only`,
    );
  };

  /** The client starts now, if it has not: a message that came earlier would have waited for it. */
  const started = (me: Clients, client: number): readonly [Clients, ...Action[]] => {
    if (me.clients[client] !== null) return [me];
    return normalizeStep(step(me, client, roleOf(client).start(getSelf(system, client)))) as readonly [
      Clients,
      ...Action[],
    ];
  };

  const messages = (client: number) =>
    handlersOf(roleOf(client), 'on').map(([type, handler]) => [
      to(type, client),
      (me: Clients, message: object, sender: number) => {
        const [now, ...first] = started(me, client);
        const author = sender === places[client] ? client : senderIn(sender);
        const answer = handler(now.clients[client], { ...message, type }, author, getSelf(system, client));
        const [next, ...then] = normalizeStep(step(now, client, answer));
        return now === me ? [next, ...then] : [next, cancelTimer(starts(client)), ...first, ...then];
      },
    ]);
  const senderIn = (place: number) =>
    places.findIndex((other, node) => other === place && !clients.includes(node));

  const named = (kind: 'timer' | 'toss') => (client: number) =>
    handlersOf(roleOf(client), kind).map(([name, handler]): [string, Handler] => [
      of(name, client),
      // The first argument is the state, the last one the node itself; a toss has its face between them.
      (me, ...given) =>
        step(
          me as Clients,
          client,
          handler((me as Clients).clients[client], ...given.slice(0, -1), getSelf(system, client)),
        ),
    ]);

  return {
    ...mergeNeeds(...clients.map(roleOf)),
    // Each client starts by itself, so that one may have been served before another one begins.
    start: () => [
      { clients: Object.fromEntries(clients.map((client) => [client, null])), callOrder: {} },
      ...clients.map((client) => setTimer(starts(client), 0)),
    ],
    on: Object.fromEntries(clients.flatMap(messages)),
    timer: Object.fromEntries([
      ...clients.map((client) => [starts(client), (me: Clients) => started(me, client)]),
      ...clients.flatMap(named('timer')),
    ]),
    toss: Object.fromEntries(clients.flatMap(named('toss'))),
    recover: () => {
      throw new ArgumentError(
        `clients ${formatList(clients.map(String))} are one node in observed, which cannot come back from a crash; let servers crash only, such as crash: { nodes: [0], atMost: 1 }`,
      );
    },
  };
}
