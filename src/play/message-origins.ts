import type { Run } from '../engines/simulate/run.js';

/**
 * For each message the node whose start or timer it goes back to: all messages of a leader's round have one colour. By the number of
 * the message.
 */
export function threadsOf({
  events,
  messages,
}: Pick<Run, 'events' | 'messages'>): ReadonlyMap<number, number> {
  const threads = new Map<number, number>();
  for (const { number, from, sentBy } of messages) {
    const cause = sentBy === null ? undefined : events[sentBy]?.number;
    threads.set(number, (cause !== undefined ? threads.get(cause) : undefined) ?? from);
  }
  return threads;
}
