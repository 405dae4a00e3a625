import type { NodeEvent } from '../../model/event.js';

/** An event that will happen to a node: a message in flight, or a timer that runs. */
export interface PendingEvent {
  /** The node it will happen to. */
  readonly node: number;
  readonly event: Extract<NodeEvent, { event: 'message' | 'timer' }>;
}

/** Whether a pending event is a message, and so can be lost. */
export const isMessage = ({ event }: PendingEvent): boolean => event.event === 'message';
