import { broadcast, send, setTimer } from '../model/actions.js';
import { normalizeStep, type Role, role, type Self, type Step } from '../model/role.js';
import { checkNumber, checkOptionNames } from '../util/argument-checks.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from './initiators.js';

/*
 * Mutual exclusion without a server (L. Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 21
 * (1978)): each node keeps a queue of all requests, ordered by the time of logical clocks. The rules have the paper's numbers.
 * It takes for granted that messages from one node to another are received in the order in which they were sent
 * (`network: { fifo: true }`), and that none is lost: else a node that waits may wait for ever.
 */

/** A request for the resource. */
export interface ResourceRequest {
  /** What its node's clock said. */
  readonly time: number;
  readonly node: number;
}

/** What a node tells the others, with the time of its clock. */
export type MutualExclusionMessage =
  | { readonly type: 'Request'; readonly time: number }
  | { readonly type: 'Acknowledge'; readonly time: number }
  | { readonly type: 'Release'; readonly time: number };

export interface MutualExclusionNode {
  readonly clock: number;
  /** The requests that it knows of, the earliest first. */
  readonly queue: readonly ResourceRequest[];
  /** For each node the latest time on a message from it; 0: there was none. */
  readonly heard: readonly number[];
  readonly uses: boolean;
  /** How often it is still to ask for the resource, once it has released it. */
  readonly wants: number;
  /** How often the resource was released, as far as it knows. */
  readonly released: number;
  /** What `released` was each time that the resource was granted to it. Where nobody uses it together with another, no two are equal. */
  readonly turns: readonly number[];
}

export interface MutualExclusionOptions {
  /** How long a node uses the resource, in ms. */
  readonly use: number;
  /** Who asks for it, and when; a node may be named more than once. Default: every node once, at its start. */
  readonly initiators?: readonly Initiator[];
}

/** The relation ⇒ of the paper: a total order, which tells requests of the same time apart by their nodes. */
const before = (a: ResourceRequest, b: ResourceRequest) => a.time - b.time || a.node - b.node;

/**
 * A node that uses a resource which no two may use at once, by the algorithm of Lamport's clocks. The resource is granted
 * in the order of the requests, and each use takes 3 (n − 1) messages: a request, an acknowledgement and a release for
 * every other node.
 *
 * Source: L. Lamport (1978).
 *
 * @param options `use`: how long a node uses the resource, in ms; `initiators`: who asks for it, and when, in ms after its
 *   start; default: everyone, at once
 * @throws ArgumentError for a time that is no number of at least 0, or an initiator that is none
 * @example
 * const three = system({ nodes: 3, role: mutualExclusion({ use: 5 }), network: { fifo: true } });
 * const { end, messages } = run(three);
 * end.nodes.map(({ state }) => (state as MutualExclusionNode).turns)   // [[0], [1], [2]]
 * messages.length                                                      // 18
 */
export function mutualExclusion(
  options: MutualExclusionOptions,
): Role<MutualExclusionNode, MutualExclusionMessage> {
  checkOptionNames('mutualExclusion', options, ['use', 'initiators']);
  const use = checkNumber('use of mutualExclusion', options.use, 0);
  const initiators =
    options.initiators === undefined ? null : checkInitiators('mutualExclusion', options.initiators);

  // 1. To request the resource, it puts the request on its queue, and sends it to every other node.
  const request = (me: MutualExclusionNode, self: Self) => {
    const time = me.clock + 1;
    const queue = [...me.queue, { time, node: self.id }].sort(before);
    return granted({ ...me, clock: time, queue, wants: me.wants - 1 }, self, [
      broadcast<MutualExclusionMessage>({ type: 'Request', time }),
    ]);
  };
  /** 5. It is granted the resource when its request is the first in its queue, and it has heard something later from everyone. */
  const granted = (
    me: MutualExclusionNode,
    { id }: Self,
    actions: readonly ReturnType<typeof broadcast<MutualExclusionMessage>>[] = [],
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

  /** A clock moves on with each event, and past the time of every message that comes. */
  const hear = (me: MutualExclusionNode, time: number, from: number): MutualExclusionNode => ({
    ...me,
    clock: Math.max(me.clock, time) + 1,
    heard: me.heard.map((latest, node) => (node === from ? Math.max(latest, time) : latest)),
  });
  const without = (queue: readonly ResourceRequest[], gone: number) =>
    queue.filter(({ node }) => node !== gone);

  const notice = createInitiatorTimers('request', initiators ?? [], () => want);
  return role<MutualExclusionNode, MutualExclusionMessage>({
    start: (self) => {
      const heard = Array.from({ length: self.nodes }, () => 0);
      const idle = { clock: 0, queue: [], heard, uses: false, wants: 0, released: 0, turns: [] };
      return initiators === null ? want(idle, self) : [idle, ...notice.set(self)];
    },
    on: {
      // 2. It places the request on its queue, and acknowledges it.
      Request: (me, { time }, from, self) => {
        const heard = hear(me, time, from);
        const queue = [...heard.queue, { time, node: from }].sort(before);
        const acknowledge = send<MutualExclusionMessage>(from, { type: 'Acknowledge', time: heard.clock });
        return granted({ ...heard, queue }, self, [acknowledge]);
      },
      Acknowledge: (me, { time }, from, self) => granted(hear(me, time, from), self),
      // 4. It removes the request from its queue.
      Release: (me, { time }, from, self) => {
        const heard = hear(me, time, from);
        return granted({ ...heard, queue: without(heard.queue, from), released: me.released + 1 }, self);
      },
    },
    timer: {
      ...notice.timer,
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
