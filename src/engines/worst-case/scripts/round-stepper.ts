/*
 * Takes one node through one round by calling its handlers. It is the slow path of the model in `lockstep.ts`, which memoizes the results.
 * The model is for protocols that run in *lockstep*: nodes send only at the fixed times at which rounds start.
 *
 * A round lasts from just after its start up to and including the start of the next. So a node first receives the round's messages, then
 * its timer fires, and what it sends then is its *outbox* for the next round.
 *
 * For example, let a node broadcast its vote at the start, and count the votes when a timer fires at 2 ms. `start` returns a state with the
 * votes in `outbox` and the timer in `pending`. `advance(state, inbox, 0)` delivers the votes in `inbox` and fires the timer. It returns a
 * state in which the node has decided, and both lists are empty.
 */
import { addTime } from '../../../model/time.js';
import { mix } from '../../../util/algorithms/pair-table.js';
import type { Arena } from '../../fuzz/timed/arena.js';
import type { AddressedEvent, CachedLocal } from '../../state-space/transition-cache.js';
import type { Vocabulary, Word } from './vocabulary.js';

/** The protocol does something that the model cannot express. The search then goes on without the model. */
export class OutOfStep extends Error {}

/** A message that is on its way, or a timer that is set. */
export interface ScheduledEvent {
  readonly event: AddressedEvent;
  /** When it happens, in ms. */
  readonly time: number;
  /** When it was sent or set, or `BEFORE_ALL`. */
  readonly causedAt: number;
}

/** All that determines a node's future, between two rounds. */
export interface NodeState {
  /** The protocol's own state, and the node's decisions. */
  readonly local: CachedLocal;
  /** Its timers, and any late messages that it has yet to receive. */
  readonly pending: readonly ScheduledEvent[];
  /** The messages that it sends in the coming round. */
  readonly outbox: readonly ScheduledEvent[];
}

/** A `causedAt` that puts a traitor's message, or a node's start, ahead of the other events at its time. */
const BEFORE_ALL = -1;

/** The "round" that ends at time 0, in which the nodes start. */
const START_ROUND = -1;

/** A node that takes more steps in one round may never stop. */
const MAX_STEPS = 10_000;

/** Returns the sender of a message, or the node that has set a timer. */
export const findOrigin = ({ event: { kind } }: ScheduledEvent): number =>
  kind.from < 0 ? kind.node : kind.from;

const compareByTime = (a: ScheduledEvent, b: ScheduledEvent): number =>
  a.time - b.time || a.causedAt - b.causedAt || findOrigin(a) - findOrigin(b);

export class RoundStepper {
  /** Has the system's nodes, and the cache through which their handlers are called. */
  readonly arena: Arena;
  /** Has the times of the rounds, and the *words*: what one traitor can send to one node in one round. */
  readonly vocabulary: Vocabulary;
  private readonly until: number;
  /** Caches `toMessages`, at `[word.id][from * nodes + to]`. */
  private readonly messages: ScheduledEvent[][][] = [];
  private readonly ids = new Map<unknown, number>();

  /** @param until the time at which the last round ends, in ms */
  constructor(arena: Arena, vocabulary: Vocabulary, until: number) {
    this.arena = arena;
    this.vocabulary = vocabulary;
    this.until = until;
  }

  /**
   * Returns the state of a node before round 0.
   *
   * @param variant stands for the node's input, or for its being a traitor: see `Arena.listVariants`
   */
  start(node: number, variant: number): NodeState {
    const { cache, model } = this.arena;
    const local = cache.beginNode(node, variant);
    const schedule = (name: 'crash' | 'start'): ScheduledEvent[] => [
      { event: cache.events.control(node, name), time: 0, causedAt: BEFORE_ALL },
    ];
    // The cache has started the node already if that has no effects.
    const inbox = model.down?.includes(node) ? schedule('crash') : local.started ? [] : schedule('start');
    return this.advance({ local, pending: [], outbox: [] }, inbox, START_ROUND);
  }

  /**
   * Handles the inbox and the pending events in order of time, up to the end of the round.
   *
   * @throws OutOfStep if the node tosses a coin, sets a random timer, sends a message that would arrive in the same round, or never stops
   */
  advance({ local, pending }: NodeState, inbox: readonly ScheduledEvent[], round: number): NodeState {
    const { roundStarts, delay } = this.vocabulary;
    const end = roundStarts[round + 1] ?? this.until;
    let queue = [...inbox, ...pending].sort(compareByTime);
    const outbox: ScheduledEvent[] = [];
    for (let steps = 0; queue.length > 0 && (queue[0] as ScheduledEvent).time <= end; steps++) {
      const { event, time: now } = queue.shift() as ScheduledEvent;
      const { after, effects, targets } = this.arena.cache.step(local, event);
      local = after;
      for (let i = 0; i < effects.length; i++) {
        const effect = effects[i] as (typeof effects)[number];
        // The delivery or the timeout to which the effect refers.
        const target = targets[i] as AddressedEvent;
        if (effect.action === 'toss' || steps > MAX_STEPS) throw new OutOfStep();
        if (effect.action === 'send') {
          const time = addTime(now, delay);
          if (time <= end) throw new OutOfStep();
          outbox.push({ event: target, time, causedAt: now });
          continue;
        }
        // Both cancelling a timer and setting it again remove its earlier timeout.
        queue = queue.filter((one) => one.event !== target);
        if (effect.action === 'cancelTimer') continue;
        if (typeof effect.delay !== 'number') throw new OutOfStep();
        queue.push({ event: target, time: addTime(now, effect.delay), causedAt: now });
        queue.sort(compareByTime);
      }
    }
    return { local, pending: queue, outbox };
  }

  /** Returns the messages by which one node says a word to another, for an inbox. */
  toMessages({ id, lies }: Word, from: number, to: number): readonly ScheduledEvent[] {
    const { cache, nodes } = this.arena;
    this.messages[id] ??= [];
    const byLink = this.messages[id];
    const link = from * nodes.length + to;
    byLink[link] ??= lies.map(({ message, time }) => ({
      event: cache.events.message(from, to, message),
      time,
      causedAt: BEFORE_ALL,
    }));
    return byLink[link];
  }

  /** Numbers things from 1, so that they can be hashed. The same object, or an equal string or number, gets the same id again. */
  identify(thing: unknown): number {
    return this.ids.get(thing) ?? this.ids.set(thing, this.ids.size + 1).size;
  }

  /** Hashes events with their times, in their order. */
  hashEvents(events: readonly ScheduledEvent[], seed: number): number {
    let hash = seed;
    for (const { event, time } of events) hash = mix(mix(hash, this.identify(event)), this.identify(time));
    return hash;
  }
}
