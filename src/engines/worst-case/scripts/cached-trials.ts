/*
 * Runs the trials of a search for scripts. A `Simulation` has a step cache for one set of inputs and traitors, which a search
 * changes all the time. Here they all share one, at every loss rate, so that most steps are look-ups.
 *
 * Unless the caller decides the losses, it draws the same random numbers as a `Simulation`, and gives the same verdicts. Those only
 * choose a script: the row is measured in a `Simulation`.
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
export interface Speech {
  readonly from: number;
  readonly to: number;
  readonly message: Value;
  /** When it was sent, in ms. */
  readonly sent: number;
}

export interface CachedTrial {
  readonly end: End;
  readonly lastDecision: number;
  readonly events: number;
  /** Whether a node tossed a coin or set a random timer. */
  readonly hasCoins: boolean;
}

/** Holds the steps of a machine that keeps a vote for each of seven nodes. */
const CACHE_BYTES = 128 << 20;

/** The system must be one that the adversary can attack: `explainObstacle` must return null for it. */
export class CachedTrials {
  readonly arena: Arena;
  private readonly queue = new EventQueue();

  constructor(arena: Arena) {
    this.arena = arena;
    arena.cache.maxBytes = CACHE_BYTES;
  }

  /**
   * Returns a function that runs one trial of a script, and throws a ProtocolError if a handler fails.
   *
   * @param onSend hears of every message of a loyal node
   */
  prepare(
    { system }: Setup,
    { cast, lies }: Pick<Script, 'cast' | 'lies'>,
    maxEvents: number,
    onSend?: (speech: Speech) => void,
  ): (stream: StreamState, isLost?: (from: number, now: number) => boolean) => CachedTrial {
    const { arena, queue } = this;
    const { cache, model } = arena;
    const network = new SimulatedNetwork(system);
    const isExact = !network.hasRandomDelays;
    const until = roundTime(system.until ?? Infinity);
    const variants = arena.listVariants(cast);
    const isTraitor = arena.nodes.map((node) => cast.traitors.includes(node));
    const beginning = [
      ...(model.down ?? []).map((node) => cache.events.control(node, 'crash')),
      ...arena.nodes.map((node) => cache.events.control(node, 'start')),
    ];
    const told = lies.map(({ from, to, message }) => cache.events.message(from, to, message));
    const queued: AddressedEvent[] = [];
    const timers = new Map<AddressedEvent, number>();
    const tosses: AddressedEvent[] = [];

    return (stream, isLost) => {
      const locals = cache.begin(variants);
      queue.clear();
      tosses.length = 0;
      let [now, lastDecision, events, begun, nextLie, count] = [0, 0, 0, 0, 0, 0];
      let hasCoins = false;
      while (events < maxEvents) {
        let event: AddressedEvent;
        if (tosses.length > 0) {
          event = tosses.shift() as AddressedEvent;
          hasCoins = true;
        } else if (begun < beginning.length) event = beginning[begun++] as AddressedEvent;
        else if (
          nextLie < lies.length &&
          (queue.size === 0 || (lies[nextLie] as Lie).time <= queue.firstTime)
        ) {
          now = (lies[nextLie] as Lie).time;
          event = told[nextLie++] as AddressedEvent;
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

        const { node } = event.kind;
        const before = locals[node] as CachedLocal;
        // The cache's initial states have started already, if that has no effects.
        if (event.kind.from < 0 && before.started && event.event.event === 'start') continue;
        const { after, effects, targets, isQuiet } = cache.step(before, event);
        locals[node] = after;
        if (isQuiet) continue;
        if (after.decisions.length > before.decisions.length) lastDecision = now;
        for (let i = 0; i < effects.length; i++) {
          const target = targets[i] as AddressedEvent;
          if (target?.kind.from === node) {
            const to = target.kind.node;
            onSend?.({ from: node, to, message: getMessage(target), sent: now });
            if (isLost ? isLost(node, now) : network.drawLoss(node, to, stream)) continue;
            const arrival = network.drawArrival(node, to, now, isExact, stream);
            if (arrival === LOST || isTraitor[to]) continue;
            queued[count] = target;
            queue.add(arrival, count++);
            continue;
          }
          const effect = effects[i] as (typeof effects)[number];
          if (effect.action === 'setTimer') {
            const { delay } = effect;
            hasCoins ||= typeof delay !== 'number';
            queued[count] = target;
            timers.set(
              target,
              queue.add(
                typeof delay === 'number' ? addTime(now, delay) : now + drawDelay(delay, stream),
                count++,
              ),
            );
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
