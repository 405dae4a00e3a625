import { createPairedDelays } from '../../engines/random/random-delays.js';
import { isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { addTime } from '../../model/time.js';
import { canonicalJson, type Value } from '../../model/values/value.js';
import type { Observation } from '../node-view.js';

/** A position in a network of any shape, occupied by a node of the real system. */
export interface Place {
  /** The real system, with this position's inputs. */
  readonly system: System;
  readonly id: number;
  /** Returns the position that this one sees as node `id`, or null if there is none. */
  readonly neighbour: (id: number) => number | null;
  /** Returns the preferred outcome of this position's toss, by its index from 0. */
  readonly face: (toss: number) => number;
}

/** A message from a position, or from a traitor outside the network. */
export interface SentMessage {
  readonly time: number;
  /** The sender's id, as the receiver sees it. */
  readonly from: number;
  /** The receiver's position. */
  readonly to: number;
  readonly message: Value;
}

/** An event that a position handled, with the outcomes of its tosses. */
export interface HandledEvent {
  readonly time: number;
  readonly place: number;
  readonly event: NodeEvent;
  readonly faces: readonly number[];
  /** Whether it is a start without effects. */
  readonly isQuiet: boolean;
}

export interface SynchronousRun {
  readonly locals: readonly Local[];
  /** What each position observed, in the format of `viewOf`. */
  readonly views: readonly (readonly Observation[])[];
  readonly sentMessages: readonly SentMessage[];
  readonly handled: readonly HandledEvent[];
  /** Whether any node tossed a coin or set a random timer. */
  readonly tosses: boolean;
  readonly hasRandomTimers: boolean;
  /** In ms. */
  readonly time: number;
  /**
   * Why the run ended. `over`: nothing more can happen. `decided`: all nodes have decided. `circle`: an earlier state
   * recurred. `cut`: it reached the event limit.
   */
  readonly end: 'over' | 'decided' | 'circle' | 'cut';
}

/** Tests whether an undecided node will never decide. With tosses, a cycle does not prove that. */
export const isOver = ({ end, tosses }: SynchronousRun): boolean =>
  end !== 'cut' && !(end === 'circle' && tosses);

/** The message delay in ms, as in the default network. */
const DELAY = 1;

/** Cycle detection starts after this many distinct times. */
const CYCLE_CHECK_START = 32;

/**
 * Runs a network synchronously. A position handles simultaneous events in an order that depends only on what it can
 * observe: messages by sender and then in sending order, and then timers in the order they were set. So a position
 * whose neighbours behave the same sees the same in any network. (`run` orders events by when they were caused, which
 * depends on distant nodes.)
 *
 * @param scripted the traitors' messages
 */
export function runSynchronously(
  places: readonly Place[],
  maxEvents: number,
  scripted: readonly SentMessage[] = [],
): SynchronousRun {
  const locals: Local[] = places.map(() => UNSTARTED);
  const views: Observation[][] = places.map(() => []);
  const sentMessages: SentMessage[] = [];
  const handled: HandledEvent[] = [];
  const tossed = places.map(() => 0);
  const timers = places.map(() => new Map<string, number>());
  // Copies of a node must draw the same delays.
  const delayOf = places.map(() => createPairedDelays(1));
  let hasRandomTimers = false;
  let arriving: SentMessage[] = [...scripted];
  let left = maxEvents;
  let time = 0;

  const handle = (at: number, event: NodeEvent): void => {
    const { system, id, neighbour, face } = places[at] as Place;
    const faces: number[] = [];
    const waiting: Toss[] = [];
    let isQuiet = false;
    let now: NodeEvent | null = event;
    while (now !== null) {
      // Tosses may trigger each other for ever.
      if (left-- <= 0) return;
      const { after, effects, calls } = localStep(system, id, locals[at] as Local, now);
      for (const call of calls) (views[at] as Observation[]).push({ time, what: toObservation(call.event) });
      locals[at] = after;
      isQuiet = now.event === 'start' && effects.length === 0 && after.decisions.length === 0;
      for (const effect of effects) {
        if (effect.action === 'toss') waiting.push(effect);
        else if (effect.action === 'cancelTimer') timers[at]?.delete(effect.name);
        else if (effect.action === 'setTimer') {
          // A timer that is set again moves to the back.
          const { name, delay } = effect;
          const isRandom = typeof delay !== 'number';
          hasRandomTimers ||= isRandom;
          timers[at]?.delete(name);
          timers[at]?.set(
            name,
            isRandom ? time + (delayOf[at]?.(id, delay) as number) : addTime(time, delay),
          );
        } else {
          const to = neighbour(effect.to);
          if (to !== null) {
            const sent = { time, from: id, to, message: effect.message };
            sentMessages.push(sent);
            arriving.push(sent);
          }
        }
      }
      const toss = waiting.shift();
      now = null;
      if (toss !== undefined) {
        const wanted = Math.min(face(tossed[at] as number), toss.sides - 1);
        (tossed[at] as number)++;
        faces.push(isPossibleFace(toss, wanted) ? wanted : 1 - wanted);
        now = { event: 'toss', name: toss.name, face: faces.at(-1) as number };
      }
    }
    handled.push({ time, place: at, event, faces, isQuiet });
  };

  const snapshot = (): string =>
    canonicalJson(
      [
        locals as unknown as Value,
        timers.map((running) => [...running].map(([name, due]) => [name, addTime(due, -time)])),
        arriving.map((one) => [addTime(one.time, -time), one.from, one.to, one.message]),
      ],
      'a state',
    );

  const ended = (end: SynchronousRun['end']): SynchronousRun => {
    const tosses = hasRandomTimers || tossed.some((count) => count > 0);
    return { locals, views, sentMessages, handled, tosses, hasRandomTimers, time, end };
  };

  for (const at of places.keys()) handle(at, { event: 'start' });
  // Cycle detection by R. P. Brent (1980): compare with a snapshot that is renewed at every power of two.
  let lastSnapshot = '';
  for (let moment = 1; ; moment++) {
    for (const at of places.keys()) fireTimers(at);
    if (locals.every(({ decisions }) => decisions.length > 0)) return ended('decided');
    const due = Math.min(
      ...arriving.map((sent) => addTime(sent.time, DELAY)),
      ...timers.flatMap((all) => [...all.values()]),
    );
    if (due === Infinity) return ended('over');
    if (left <= 0) return ended('cut');
    if (moment >= CYCLE_CHECK_START) {
      const now = snapshot();
      if (now === lastSnapshot) return ended('circle');
      if ((moment & (moment - 1)) === 0) lastSnapshot = now;
    }
    time = due;
    const here = arriving.filter((sent) => addTime(sent.time, DELAY) === time);
    arriving = arriving.filter((sent) => addTime(sent.time, DELAY) !== time);
    here.sort((a, b) => a.to - b.to || a.from - b.from);
    for (const { to, from, message } of here) handle(to, { event: 'message', from, message });
  }

  /** Fires the timers that are due, including any that they set with delay 0. */
  function fireTimers(at: number): void {
    const running = timers[at] as Map<string, number>;
    for (;;) {
      const next = [...running].find(([, due]) => due <= time);
      if (next === undefined || left <= 0) return;
      running.delete(next[0]);
      handle(at, { event: 'timer', name: next[0] });
    }
  }
}

/** Converts an event to the format of `viewOf`. */
function toObservation(event: NodeEvent): readonly Value[] {
  switch (event.event) {
    case 'message':
      return ['message', event.from, event.message, null, null];
    case 'timer':
      return ['timer', null, null, event.name, null];
    case 'toss':
      return ['toss', null, null, event.name, event.face];
    default:
      return [event.event, null, null, null, null];
  }
}
