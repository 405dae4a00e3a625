import { createPairedDelays } from '../../engines/simulate/random-delays.js';
import { isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { type Local, localStep, UNSTARTED } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/value.js';
import type { Observation } from '../node-view.js';

/** A node somewhere in a network of any shape: which one of the real system it takes itself for. */
export interface Place {
  /** The real system, with the inputs of this place. */
  readonly system: System;
  readonly id: number;
  /** The place that stands for the real node with that number, as this one sees it. Null: nobody is there. */
  readonly neighbour: (id: number) => number | null;
  /** What the toss with that number, from 0, of this place shows, where it may. */
  readonly face: (toss: number) => number;
}

/** A message from a place, or from a traitor who is at none. */
export interface SentMessage {
  readonly time: number;
  /** The real node that it comes from, as the receiver sees it. */
  readonly from: number;
  /** The places that it comes from, and goes to. */
  readonly speaker: number | null;
  readonly to: number;
  readonly message: Value;
}

/** Something that has happened, with what the tosses of that step showed. */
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
  /** What each place has seen, as {@link viewOf} has it of a run. */
  readonly views: readonly (readonly Observation[])[];
  readonly speeches: readonly SentMessage[];
  readonly happenings: readonly HandledEvent[];
  /** Whether anybody has tossed a coin, or set a timer with a random delay. */
  readonly tosses: boolean;
  readonly hasRandomTimers: boolean;
  /** In ms. */
  readonly time: number;
  /**
   * `over`: nothing more can happen. `decided`: all have decided. `circle`: all is as it was some time ago, and so goes on for ever.
   * `cut`: there were too many events.
   */
  readonly end: 'over' | 'decided' | 'circle' | 'cut';
}

/** Whether who has not decided never will. Where coins are tossed, nothing goes round for ever for certain. */
export const isOver = ({ end, tosses }: SynchronousRun): boolean =>
  end !== 'cut' && !(end === 'circle' && tosses);

/** How long a message takes, in ms: as in a network without options. */
const DELAY = 1;

/** After so many moments a run begins to look whether it goes round. */
const MOMENTS_BEFORE_CIRCLES = 32;

/**
 * Runs places in step. What comes to a place at the same time comes in an order that it can see: messages by their senders, those of
 * a sender as they were sent, and then timers as they were set. So a place whose neighbours behave alike sees the same in any
 * network. (The order of `run`, in which things were caused, depends on what happens elsewhere.)
 *
 * @param told what traitors say
 */
export function runSynchronously(
  places: readonly Place[],
  maxEvents: number,
  told: readonly SentMessage[] = [],
): SynchronousRun {
  const locals: Local[] = places.map(() => UNSTARTED);
  const views: Observation[][] = places.map(() => []);
  const speeches: SentMessage[] = [];
  const happenings: HandledEvent[] = [];
  const tossed = places.map(() => 0);
  const timers = places.map(() => new Map<string, number>());
  // Nodes with the same number must not be told apart by chance.
  const delayOf = places.map(() => createPairedDelays(1));
  let hasRandomTimers = false;
  let arriving: SentMessage[] = [...told];
  let left = maxEvents;
  let time = 0;

  const take = (at: number, event: NodeEvent): void => {
    const { system, id, neighbour, face } = places[at] as Place;
    const faces: number[] = [];
    const waiting: Toss[] = [];
    let isQuiet = false;
    let now: NodeEvent | null = event;
    while (now !== null) {
      // A toss may lead to the next one for ever.
      if (left-- <= 0) return;
      const { after, effects, calls } = localStep(system, id, locals[at] as Local, now);
      for (const call of calls) (views[at] as Observation[]).push({ time, what: sightOf(call.event) });
      locals[at] = after;
      isQuiet = now.event === 'start' && effects.length === 0 && after.decisions.length === 0;
      for (const effect of effects) {
        if (effect.action === 'toss') waiting.push(effect);
        else if (effect.action === 'cancelTimer') timers[at]?.delete(effect.name);
        else if (effect.action === 'setTimer') {
          // Set again, it comes after those that were set before.
          const { name, delay } = effect;
          const isRandom = typeof delay !== 'number';
          hasRandomTimers ||= isRandom;
          timers[at]?.delete(name);
          timers[at]?.set(name, time + (isRandom ? (delayOf[at]?.(id, delay) as number) : delay));
        } else {
          const to = neighbour(effect.to);
          if (to !== null) {
            const speech = { time, from: id, speaker: at, to, message: effect.message };
            speeches.push(speech);
            arriving.push(speech);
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
    happenings.push({ time, place: at, event, faces, isQuiet });
  };

  const situation = (): string =>
    canonicalJson(
      [
        locals as unknown as Value,
        timers.map((running) => [...running].map(([name, due]) => [name, due - time])),
        arriving.map((one) => [one.time - time, one.from, one.to, one.message]),
      ],
      'a situation',
    );

  const ended = (end: SynchronousRun['end']): SynchronousRun => {
    const tosses = hasRandomTimers || tossed.some((count) => count > 0);
    return { locals, views, speeches, happenings, tosses, hasRandomTimers, time, end };
  };

  for (const at of places.keys()) take(at, { event: 'start' });
  // One situation is kept, and a later one each time that twice as many moments have passed (R. P. Brent, 1980).
  let kept = '';
  for (let moment = 1; ; moment++) {
    for (const at of places.keys()) fireTimers(at);
    if (locals.every(({ decisions }) => decisions.length > 0)) return ended('decided');
    const due = Math.min(
      ...arriving.map((speech) => speech.time + DELAY),
      ...timers.flatMap((all) => [...all.values()]),
    );
    if (due === Infinity) return ended('over');
    if (left <= 0) return ended('cut');
    if (moment >= MOMENTS_BEFORE_CIRCLES) {
      const now = situation();
      if (now === kept) return ended('circle');
      if ((moment & (moment - 1)) === 0) kept = now;
    }
    time = due;
    const here = arriving.filter((speech) => speech.time + DELAY === time);
    arriving = arriving.filter((speech) => speech.time + DELAY !== time);
    here.sort((a, b) => a.to - b.to || a.from - b.from);
    for (const { to, from, message } of here) take(to, { event: 'message', from, message });
  }

  /** Also those that are set to 0 ms while others run out. */
  function fireTimers(at: number): void {
    const running = timers[at] as Map<string, number>;
    for (;;) {
      const next = [...running].find(([, due]) => due <= time);
      if (next === undefined || left <= 0) return;
      running.delete(next[0]);
      take(at, { event: 'timer', name: next[0] });
    }
  }
}

/** As `viewOf` has it. */
function sightOf(event: NodeEvent): readonly Value[] {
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
