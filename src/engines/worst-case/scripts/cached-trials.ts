/*
 * A small event loop that runs a protocol against a *script*: fixed traitors and inputs, and a fixed list of lies. It exists for its
 * cache of steps, (node's state, event) → (next state, effects). A `Simulation` has such a cache for one set of inputs and traitors,
 * which a search changes all the time. Here all scripts and loss rates share one, so that most steps are look-ups.
 *
 * For example, one script may make node 3 the traitor, and the next node 2. If node 0 has the same input in both, and first gets the same
 * vote from node 1, its handler is called for that vote only in the first.
 *
 * Unless the caller decides the losses, it draws the same random numbers as a `Simulation`, and gives the same verdicts. Those only
 * choose a script: the reported rates are measured in a `Simulation`.
 */
import type { Toss } from '../../../model/event.js';
import type { End } from '../../../model/system.js';
import { addTime, roundTime } from '../../../model/time.js';
import type { Value } from '../../../model/values/value.js';
import type { Arena } from '../../fuzz/timed/arena.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import { drawDelay } from '../../random/random-delays.js';
import { drawToss, type StreamState } from '../../random/random-streams.js';
import { EventQueue } from '../../simulate/event-queue.js';
import { LOST, SimulatedNetwork } from '../../simulate/simulated-network.js';
import type { Lie } from '../../simulate/simulation.js';
import type { AddressedEvent, CachedLocal } from '../../state-space/transition-cache.js';
import type { Script } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';

/** One message of a recorded run. */
export interface SentMessage {
  readonly from: number;
  readonly to: number;
  readonly message: Value;
  /** When it was sent, in ms. */
  readonly sent: number;
}

/** Decides whether the next message that a node sends is lost. `now` is in ms. */
export type LossDecider = (from: number, now: number) => boolean;

export interface CachedTrial {
  readonly end: End;
  /** The time of the last decision, in ms. */
  readonly lastDecision: number;
  /** The length of the run. */
  readonly events: number;
  /** Whether a node tossed a coin or set a random timer. */
  readonly hasCoins: boolean;
}

/** Holds the steps of a machine that keeps a vote for each of seven nodes. */
const CACHE_BYTES = 128 << 20;

/** The system must be one that the adversary can attack: `explainObstacle` must return null for it. */
export class CachedTrials {
  /** Has the system's nodes, and the cache of steps. */
  readonly arena: Arena;
  private readonly queue = new EventQueue();

  constructor(arena: Arena) {
    this.arena = arena;
    arena.cache.maxBytes = CACHE_BYTES;
  }

  /**
   * Returns a function that runs one trial of a script, and throws a ProtocolError if a handler fails. The trial draws its coins and delays
   * from `stream`, and its losses too unless `isLost` is given.
   *
   * @param onSend hears of every message of a loyal node
   */
  prepare(
    { system }: Setup,
    { cast, lies }: Pick<Script, 'cast' | 'lies'>,
    maxEvents: number,
    onSend?: (message: SentMessage) => void,
  ): (stream: StreamState, isLost?: LossDecider) => CachedTrial {
    const { arena, queue } = this;
    const { cache, model } = arena;
    const network = new SimulatedNetwork(system);
    const hasFixedDelays = !network.hasRandomDelays;
    const until = roundTime(system.until ?? Infinity);
    // By node, a number that stands for its input, or for its being a traitor.
    const variants = arena.listVariants(cast);
    const isTraitor = arena.nodes.map((node) => cast.traitors.includes(node));
    const beginning = [
      ...(model.down ?? []).map((node) => cache.events.control(node, 'crash')),
      ...arena.nodes.map((node) => cache.events.control(node, 'start')),
    ];
    const lieEvents = lies.map(({ from, to, message }) => cache.events.message(from, to, message));
    // The queue holds only numbers, which are indices into this list.
    const queued: AddressedEvent[] = [];
    // For each timer that is set, the ticket that the queue has given its latest entry.
    const timers = new Map<AddressedEvent, number>();
    // The results of coin tosses that their nodes have yet to get.
    const tosses: AddressedEvent[] = [];

    return (stream, isLost) => {
      // By node, its current state.
      const locals = cache.begin(variants);
      queue.clear();
      tosses.length = 0;
      let [now, lastDecision, events] = [0, 0, 0];
      // Positions in `beginning`, `lies` and `queued`.
      let [nextBeginning, nextLie, nextQueued] = [0, 0, 0];
      let hasCoins = false;
      while (events < maxEvents) {
        // 1. Take the next event: a coin's result, else a node's start, else the earlier of the next lie and the head of the queue.
        let event: AddressedEvent;
        if (tosses.length > 0) {
          event = tosses.shift() as AddressedEvent;
          hasCoins = true;
        } else if (nextBeginning < beginning.length) event = beginning[nextBeginning++] as AddressedEvent;
        else if (
          nextLie < lies.length &&
          (queue.size === 0 || (lies[nextLie] as Lie).time <= queue.firstTime)
        ) {
          now = (lies[nextLie] as Lie).time;
          event = lieEvents[nextLie++] as AddressedEvent;
        } else if (queue.size > 0) {
          const { firstItem, firstTicket, firstTime } = queue;
          queue.removeFirst();
          event = queued[firstItem] as AddressedEvent;
          // A timer that was cancelled or set again has left a stale entry behind.
          if (event.kind.from < 0 && timers.get(event) !== firstTicket) continue;
          now = firstTime;
        } else break;
        if (now > until) break;
        events++;

        // 2. Let its node handle it, which is usually a look-up. `kind.from` is negative for any event but a message.
        const { node } = event.kind;
        const before = locals[node] as CachedLocal;
        // The cache's initial states have started already, if that has no effects.
        if (event.kind.from < 0 && before.started && event.event.event === 'start') continue;
        const { after, effects, targets, isQuiet } = cache.step(before, event);
        locals[node] = after;
        if (isQuiet) continue;
        if (after.decisions.length > before.decisions.length) lastDecision = now;

        // 3. Schedule the effects: messages, timers and tosses. An effect's target is the delivery or the timeout to which it refers.
        for (let i = 0; i < effects.length; i++) {
          const target = targets[i] as AddressedEvent;
          const isMessage = target?.kind.from === node;
          if (isMessage) {
            const to = target.kind.node;
            onSend?.({ from: node, to, message: getMessage(target), sent: now });
            if (isLost ? isLost(node, now) : network.drawLoss(node, to, stream)) continue;
            const arrival = network.drawArrival(node, to, now, hasFixedDelays, stream);
            if (arrival === LOST || isTraitor[to]) continue;
            queued[nextQueued] = target;
            queue.add(arrival, nextQueued++);
            continue;
          }
          const effect = effects[i] as (typeof effects)[number];
          if (effect.action === 'setTimer') {
            const { delay } = effect;
            hasCoins ||= typeof delay !== 'number';
            queued[nextQueued] = target;
            const timeout = typeof delay === 'number' ? addTime(now, delay) : now + drawDelay(delay, stream);
            timers.set(target, queue.add(timeout, nextQueued++));
          } else if (effect.action === 'cancelTimer') timers.delete(target);
          else {
            const { name, sides, chance } = effect as Toss;
            tosses.push(cache.events.face(node, name, drawToss(sides, chance, stream)));
          }
        }
      }
      return { end: { nodes: locals.map(({ end }) => end) }, lastDecision, events, hasCoins };
    };
  }
}
