import type { RandomDelay } from './network.js';
import type { Value } from './value.js';

/** What can happen to a node. */
export type NodeEvent =
  | { readonly event: 'start' }
  | { readonly event: 'message'; readonly from: number; readonly message: Value }
  | { readonly event: 'timer'; readonly name: string }
  | { readonly event: 'toss'; readonly name: string; readonly face: number }
  | { readonly event: 'crash' }
  | { readonly event: 'recover' };

/**
 * What a step does outside its node, in the order in which the handler asked for it: the actions of the handler, after a
 * broadcast became one send for each node, a flip became a toss, and decisions went into the node's local state.
 */
export type Effect =
  | { readonly action: 'send'; readonly to: number; readonly message: Value }
  | { readonly action: 'setTimer'; readonly name: string; readonly delay: number | RandomDelay }
  | { readonly action: 'cancelTimer'; readonly name: string }
  | Toss;

/** One with a `chance` has two sides and shows 1 with that probability; else all sides are equally likely. */
export interface Toss {
  readonly action: 'toss';
  readonly name: string;
  readonly sides: number;
  readonly chance?: number;
}

/** Whether a toss may show that face: a flip with chance 0 never shows 1, and one with chance 1 never 0. */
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
