import type { NodeEvent } from '../../model/event.js';
import type { Local } from '../../model/local-step.js';
import type { RandomDelay } from '../../model/network.js';
import type { StreamState } from './random-streams.js';

/**
 * An observer of a trial: `run` records events with one. Where it leaves all to chance, and has no `happens`, the trial is exactly
 * the one that was counted.
 */
export interface TrialObserver {
  /**
   * Asked before each event, and before `step`: false where it is a message that is lost on its way. It may draw from the
   * trial's random stream, or set it to the start of another one.
   */
  happens?(event: NodeEvent, node: number, stream: StreamState): boolean;
  /** A node is about to take a step. `ticket` is that of the message or timer that led to it, else 0. */
  step(time: number, node: number, event: NodeEvent, before: Local, ticket: number): void;
  /** A copy of a message was sent by that effect of the step. It has this `ticket`, or was lost (ticket 0). */
  copy(time: number, from: number, to: number, event: NodeEvent, ticket: number, effect: number): void;
  /** Decides what a toss with so many sides shows; null leaves it to chance. */
  face(sides: number): number | null;
  /** Decides whether the copy that is about to be sent is lost; null leaves it to chance. */
  fate(): boolean | null;
  /** Decides how long a timer with a random delay runs, in ms; null leaves it to chance. An engine that cannot have one throws. */
  randomTimer?(node: number, name: string, delay: RandomDelay): number | null;
}
