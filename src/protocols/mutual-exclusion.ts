import { type Action, broadcast, send, setTimer } from '../model/actions.js';
import { normalizeStep, type Role, role, type Self, type Step } from '../model/role.js';
import { checkNumber, checkOptionNames } from '../util/arguments/argument-checks.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from './initiator-timers.js';

/*
 * Mutual exclusion without a server (L. Lamport, "Time, clocks, and the ordering of events in a distributed system",
 * CACM 21 (1978)). Each node keeps a queue of all requests, ordered by logical timestamp. The rules are numbered as in
 * the paper. It assumes FIFO channels (`network: { fifo: true }`) and no loss; after a loss, a node may wait forever.
 */

/** A request for the resource. */
export interface ResourceRequest {
  /** The logical timestamp of the request. */
  readonly time: number;
  readonly node: number;
}

/** A message with the sender's logical timestamp. */
export type MutualExclusionMessage =
  | { readonly type: 'Request'; readonly time: number }
  | { readonly type: 'Acknowledge'; readonly time: number }
  | { readonly type: 'Release'; readonly time: number };

export interface MutualExclusionNode {
  readonly clock: number;
  /** The requests that it knows of, the earliest first. */
  readonly queue: readonly ResourceRequest[];
  /** The latest timestamp received from each node, or 0. */
  readonly heard: readonly number[];
  readonly uses: boolean;
  /** The number of further requests to make after releasing the resource. */
  readonly wants: number;
  /** The number of releases that this node knows of. */
  readonly released: number;
  /** The value of `released` at each grant to this node. Under mutual exclusion, these are distinct across all nodes. */
  readonly turns: readonly number[];
}

export interface MutualExclusionOptions {
  /** How long a node uses the resource, in ms. */
  readonly use: number;
  /**
   * The nodes that request the resource, and when. A node may appear more than once. Default: every node once, at its
   * start.
   */
  readonly initiators?: readonly Initiator[];
}

/** The paper's total order ⇒, which breaks timestamp ties by node id. */
const compareRequests = (a: ResourceRequest, b: ResourceRequest) => a.time - b.time || a.node - b.node;

/**
 * Creates a node of Lamport's mutual exclusion algorithm. The resource is granted in request order. Each use takes
 * 3 (n − 1) messages: a request, an acknowledgement and a release for every other node.
 *
 * Source: L. Lamport (1978).
 *
 * @param options `use`: the time a node holds the resource, in ms; `initiators`: who requests it, in ms after its own
 *   start (default: everyone, immediately)
 * @throws ArgumentError if a time is negative or an initiator is invalid
 * @example
 * const three = system({ nodes: 3, role: mutualExclusionNode({ use: 5 }), network: { fifo: true } });
 * const { end, messages } = run(three);
 * end.nodes.map(({ state }) => (state as MutualExclusionNode).turns)   // [[0], [1], [2]]
 * messages.length                                                      // 18
 */
export function mutualExclusionNode(
  options: MutualExclusionOptions,
): Role<MutualExclusionNode, MutualExclusionMessage> {
  checkOptionNames('mutualExclusionNode', options, ['use', 'initiators']);
  const use = checkNumber('use of mutualExclusionNode', options.use, 0);
  const initiators =
    options.initiators === undefined ? null : checkInitiators('mutualExclusionNode', options.initiators);

  // 1. To request the resource, it puts the request on its queue, and sends it to every other node.
  const request = (me: MutualExclusionNode, self: Self) => {
    const time = me.clock + 1;
    const queue = [...me.queue, { time, node: self.id }].sort(compareRequests);
    return enterIfGranted({ ...me, clock: time, queue, wants: me.wants - 1 }, self, [
      broadcast<MutualExclusionMessage>({ type: 'Request', time }),
    ]);
  };
  /** 5. It is granted the resource when its request heads its queue and it has a later message from every other node. */
  const enterIfGranted = (
    me: MutualExclusionNode,
    { id }: Self,
    actions: readonly Action<MutualExclusionMessage>[] = [],
  ): Step<MutualExclusionNode, MutualExclusionMessage> => {
    const [first] = me.queue;
    const isNext = first?.node === id && me.heard.every((time, node) => node === id || time > first.time);
    if (me.uses || !isNext) return [me, ...actions];
    return [{ ...me, uses: true, turns: [...me.turns, me.released] }, ...actions, setTimer('release', use)];
  };
  const isWaiting = (me: MutualExclusionNode, { id }: Self) => me.queue.some(({ node }) => node === id);
  const want = (me: MutualExclusionNode, self: Self) => {
    const more = { ...me, wants: me.wants + 1 };
    return isWaiting(me, self) ? more : request(more, self);
  };

  /** Advances the logical clock past the timestamp of a received message. */
  const receive = (me: MutualExclusionNode, time: number, from: number): MutualExclusionNode => ({
    ...me,
    clock: Math.max(me.clock, time) + 1,
    heard: me.heard.map((latest, node) => (node === from ? Math.max(latest, time) : latest)),
  });
  const without = (queue: readonly ResourceRequest[], gone: number) =>
    queue.filter(({ node }) => node !== gone);

  const timers = createInitiatorTimers('request', initiators ?? [], () => want);
  return role<MutualExclusionNode, MutualExclusionMessage>({
    start: (self) => {
      const heard = Array.from({ length: self.nodes }, () => 0);
      const idle = { clock: 0, queue: [], heard, uses: false, wants: 0, released: 0, turns: [] };
      return initiators === null ? want(idle, self) : [idle, ...timers.set(self)];
    },
    on: {
      // 2. It places the request on its queue, and acknowledges it.
      Request: (me, { time }, from, self) => {
        const heard = receive(me, time, from);
        const queue = [...heard.queue, { time, node: from }].sort(compareRequests);
        const acknowledge = send<MutualExclusionMessage>(from, { type: 'Acknowledge', time: heard.clock });
        return enterIfGranted({ ...heard, queue }, self, [acknowledge]);
      },
      Acknowledge: (me, { time }, from, self) => enterIfGranted(receive(me, time, from), self),
      // 4. It removes the request from its queue.
      Release: (me, { time }, from, self) => {
        const heard = receive(me, time, from);
        return enterIfGranted(
          { ...heard, queue: without(heard.queue, from), released: me.released + 1 },
          self,
        );
      },
    },
    timer: {
      ...timers.timer,
      // 3. To release the resource, it removes its request from its queue, and tells every other node.
      release: (me, self) => {
        const time = me.clock + 1;
        const queue = without(me.queue, self.id);
        const done = { ...me, clock: time, queue, uses: false, released: me.released + 1 };
        const [after, ...more] = normalizeStep(done.wants > 0 ? request(done, self) : done);
        return [after, broadcast({ type: 'Release', time }), ...more];
      },
    },
  });
}
