import type { NetworkOptions } from '../../model/network.js';
import type { AnyRole } from '../../model/role.js';
import { type Call, checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import { checkSystem, type End, type System, system } from '../../model/system.js';
import { checkArray, checkFunction, checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { markAsCache } from '../../util/cache-marker.js';
import { ArgumentError } from '../../util/errors.js';
import { always, type Property } from '../state-space/properties.js';
import type { Order } from './call-order.js';
import { type ClientRouting, wrapServer } from './client-routing.js';
import { type CallsOf, type Clients, listStartedClients } from './client-state.js';
import type { TimedCall } from './history.js';
import { linearize } from './linearize.js';
import { mergeClients } from './merged-clients.js';

export interface ObservedOptions<State = unknown, Operation = unknown> {
  /** The nodes that use the object. They may send messages to the other nodes only. */
  readonly clients: readonly number[];
  /** A client's calls, out of its state: the list grows at its end only, and an answer that has come stays. */
  readonly calls: (state: State) => readonly Call<Operation>[];
  /** What a single machine would do. */
  // biome-ignore lint/suspicious/noExplicitAny: whatever the object's states are
  readonly object: SequentialObject<any, any>;
}

/**
 * The same system with somebody who watches its clients: one node that does what they all do, and keeps the order of their
 * calls and answers in its state. So the end of a run tells whether its history is linearizable: the outcome `linearizable`
 * for `sample` and `solve`, and the property {@link linearizable} for `explore`.
 *
 * The other nodes notice nothing: they see the numbers, inputs and messages that they saw before. In runs the clients have
 * the place of the first of them, and nodes behind the others move up. Messages to and from a client name it in their type,
 * such as `Answer to node 3`, also those that a Byzantine node of `explore` may send. So do a client's timers and tosses. The
 * system's own outcomes, measures and symmetry, and what clients decide, are left out.
 *
 * An answer and a call in the very same ms come one after the other here, as they happen in the run; `linearize` takes them
 * to overlap.
 *
 * @param plain the system, in which each client is a node of its own
 * @param options `clients`; `calls`: from a client's state; `object`
 * @throws ArgumentError for what is no system or no option; for a client that is Byzantine or crashes; and for a network that
 *   does not treat all clients alike, or keeps the order of messages: they share one link
 * @example
 * type Message = { type: 'Read' } | { type: 'Value'; value: number };
 * const server = role<{ value: number }, Message>({
 *   start: ({ id }) => ({ value: id }),
 *   on: { Read: (me, _, from) => [me, send(from, { type: 'Value', value: me.value })] },
 * });
 * const reader = role<{ calls: readonly Call[] }, Message>({
 *   start: ({ id }) => [{ calls: [{ operation: 'read', answer: null }] }, send(id - 2, { type: 'Read' })],
 *   on: { Value: (_, { value }) => ({ calls: [{ operation: 'read', answer: value }] }) },
 * });
 * const copies = system({ nodes: 4, role: (id) => (id < 2 ? server : reader), network: { loss: 0.5 } });
 * const zero: SequentialObject = { name: 'zero', first: 0, apply: (value) => [value, value] };
 * const watched = observed(copies, { clients: [2, 3], calls: ({ calls }) => calls, object: zero });
 * solve(watched).outcomes.linearizable.at(0.5).value                       // 0.75: node 3 reads 1
 * explore(watched, { properties: [linearizable] }).properties[0].verdict   // 'violated'
 */
export function observed(
  plain: System,
  // biome-ignore lint/suspicious/noExplicitAny: calls written in a cell read their states without a type argument
  options: ObservedOptions<any, any>,
): System<'linearizable'> {
  checkSystem('observed', plain);
  checkOptionNames('observed', options, ['clients', 'calls', 'object']);
  const clients = checkedClients(options.clients, plain);
  checkFunction('calls of observed', options.calls, "from a client's state to its calls");
  const object = checkSequentialObject('observed', options.object);

  const first = clients[0] as number;
  const isOther = (node: number) => node !== first && clients.includes(node);
  const nodes = plain.roles.flatMap((_, node) => (isOther(node) ? [] : [node]));
  const places = plain.roles.map((_, node) => nodes.indexOf(isOther(node) ? first : node));
  const passage: ClientRouting = { system: plain, clients, places };
  const roles = nodes.map((node) =>
    node === first ? mergeClients(passage, options.calls) : wrapServer(node, passage),
  );

  // In many states of the system, its clients are in the same.
  const known = markAsCache(new WeakMap<object, boolean>());
  const isLinearizable = ({ nodes: ends }: End): boolean => {
    const state = ends[places[first] as number]?.state as Clients | null;
    if (state === null) return true;
    const holds = known.get(state) ?? linearize(historyIn(state, options.calls), object) !== null;
    known.set(state, holds);
    return holds;
  };
  const { name, faults, parameters, until } = plain;
  return system({
    name,
    parameters,
    ...(until === undefined ? {} : { until }),
    nodes: nodes.length,
    role: (place) => roles[place] as AnyRole,
    network: networkOf(passage),
    faults: {
      crash: faults.crash.map((crash) => ({ ...crash, node: places[crash.node] as number })),
      byzantine: Object.fromEntries(
        Object.keys(faults.byzantine).map((node) => {
          const place = places[Number(node)] as number;
          return [place, roles[place] as AnyRole];
        }),
      ),
    },
    outcomes: { linearizable: isLinearizable },
  });
}

/**
 * Claims that all clients of an {@link observed} system get answers that a single machine could have given.
 *
 * @example
 * linearizable.kind   // 'always'
 */
export const linearizable: Property = always('linearizable', (at, { outcomes }) => {
  if (outcomes.linearizable !== undefined) return outcomes.linearizable(at);
  throw new ArgumentError('it is about systems made by observed(system, { clients, calls, object })');
});

/** The history that the clients' node has seen. Its times tell only what was before what. */
const historyIn = (state: Clients, callsOf: CallsOf): readonly TimedCall<unknown>[] =>
  (listStartedClients(state) ?? []).flatMap(([node, own]) =>
    callsOf(own as never).map(({ operation, answer }, i) => {
      const times = state.callOrder[node] as Order[number];
      const [called, answered] = times[i] as Order[number][number];
      return { node, operation, answer, called, answered };
    }),
  );

function checkedClients(given: unknown, { nodes, faults }: System): readonly number[] {
  const clients = checkArray('clients of observed', given).map((client) =>
    checkInteger('A client of observed', client, 0, nodes - 1),
  );
  if (clients.length === 0) throw new ArgumentError('clients of observed must name a node, but is empty.');
  for (const client of clients) {
    const does =
      client in faults.byzantine
        ? 'is Byzantine'
        : faults.crash.some(({ node }) => node === client)
          ? 'crashes'
          : null;
    if (does !== null) {
      throw new ArgumentError(
        `Node ${client} ${does}, so it cannot be a client of observed: all clients are one node there, which follows the protocol. Let servers fail only.`,
      );
    }
  }
  return [...new Set(clients)].sort((a, b) => a - b);
}

/** The same network between fewer nodes, as far as it treats all clients alike. */
function networkOf({ system: { network, nodes }, clients, places }: ClientRouting): NetworkOptions {
  const { loss, lifetime, partitions } = network;
  const refuse = (does: string, right: string): never => {
    throw new ArgumentError(
      `The network ${does}, but all clients of observed are one node, with one link to each server. Right would be ${right}.`,
    );
  };
  if (network.fifo && clients.length > 1)
    refuse('keeps the order of the messages of each link (fifo: true)', 'fifo: false');
  const first = clients[0] as number;
  const kept = Array.from({ length: nodes }, (_, node) => node).filter(
    (node) => node === first || !clients.includes(node),
  );
  const isUnlike = (client: number) =>
    typeof loss !== 'number' &&
    kept.some(
      (node) =>
        node !== first &&
        (loss[node]?.[client] !== loss[node]?.[first] || loss[client]?.[node] !== loss[first]?.[node]),
    );
  if (clients.some(isUnlike))
    refuse('loses more messages of one client than of another', 'the same loss for all of them');
  return {
    ...network,
    loss: typeof loss === 'number' ? loss : kept.map((from) => kept.map((to) => loss[from]?.[to] as number)),
    ...(lifetime === Infinity ? { lifetime: undefined } : {}),
    partitions: partitions.map((partition) => {
      const sides = new Set(
        clients.map((client) => partition.groups.findIndex((group) => group.includes(client))),
      );
      if (sides.size > 1) refuse('has a partition between clients', 'all clients in one group');
      return {
        ...partition,
        groups: partition.groups.map((group) => [...new Set(group.map((node) => places[node] as number))]),
      };
    }),
  } as NetworkOptions;
}
