import type { NodeEvent } from '../../model/event.js';

/** A message in flight or a running timer. */
export interface PendingEvent {
  /** The node that will handle it. */
  readonly node: number;
  readonly event: Extract<NodeEvent, { event: 'message' | 'timer' }>;
}

export const isMessage = ({ event }: PendingEvent): boolean => event.event === 'message';
