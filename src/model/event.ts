import type { RandomDelay } from './network.js';
import type { Value } from './values/value.js';

/** An event that a node can receive. */
export type NodeEvent =
  | { readonly event: 'start' }
  | { readonly event: 'message'; readonly from: number; readonly message: Value }
  | { readonly event: 'timer'; readonly name: string }
  | { readonly event: 'toss'; readonly name: string; readonly face: number }
  | { readonly event: 'crash' }
  | { readonly event: 'recover' };

/**
 * An externally visible result of a step, in the order of the handler's actions. A broadcast is expanded into sends and
 * a flip into a toss. Decisions are not effects: they are part of the node's local state.
 */
export type Effect =
  | { readonly action: 'send'; readonly to: number; readonly message: Value }
  | { readonly action: 'setTimer'; readonly name: string; readonly delay: number | RandomDelay }
  | { readonly action: 'cancelTimer'; readonly name: string }
  | Toss;

/**
 * A random choice. With `chance` it is a coin that shows 1 with that probability; otherwise all sides are equally
 * likely.
 */
export interface Toss {
  readonly action: 'toss';
  readonly name: string;
  readonly sides: number;
  readonly chance?: number;
}

/** Tests whether a toss can show `face`. A flip with chance 0 never shows 1, and one with chance 1 never shows 0. */
export const isPossibleFace = ({ sides, chance }: Toss, face: number): boolean =>
  Number.isInteger(face) && face >= 0 && face < sides && chance !== 1 - face;

/** The name of a handler in messages: `start`, `on Collect`, `timer resend`, `toss coin`. */
export function handlerName(event: NodeEvent): string {
  switch (event.event) {
    case 'message':
      return `on ${(event.message as { type: string }).type}`;
    case 'timer':
    case 'toss':
      return `${event.event} ${event.name}`;
    default:
      return event.event;
  }
}
