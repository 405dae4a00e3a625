import type { NodeEvent } from '../../model/event.js';
import type { Local } from '../../model/local-step.js';
import type { RandomDelay } from '../../model/network.js';
import type { StreamState } from './random-streams.js';

/**
 * Observes a trial, and can override its random choices. An observer without `happens` that overrides nothing sees
 * exactly the trial that `sample` simulates.
 */
export interface TrialObserver {
  /**
   * Called before `step`. Returning false drops a message at delivery. It may draw from the trial's random stream, or
   * switch to another one.
   */
  happens?(event: NodeEvent, node: number, stream: StreamState): boolean;
  /** Called before a step. `ticket` identifies the message or timer that caused it, and is otherwise 0. */
  step(time: number, node: number, event: NodeEvent, before: Local, ticket: number): void;
  /** Called for each copy of a message, with its `ticket` (0 if it is lost) and the index of its effect. */
  copy(time: number, from: number, to: number, event: NodeEvent, ticket: number, effect: number): void;
  /** Overrides the result of a toss. Null keeps the random result. */
  face(sides: number): number | null;
  /** Overrides whether the next copy of a message is lost. Null keeps the random result. */
  fate(): boolean | null;
  /**
   * Overrides a random timer's delay in ms. Null keeps the random delay. It throws if the engine does not support one.
   */
  randomTimer?(node: number, name: string, delay: RandomDelay): number | null;
}
