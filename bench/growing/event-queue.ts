/*
 * A binary heap of events for the hand-written simulators, and the random streams of `sample`, so that they run
 * identical trials.
 */
import { drawDelay } from '../../dist/engines/random/random-delays.js';
import { createStream, drawFrom, trialStreams } from '../../dist/engines/random/random-streams.js';
import type { RandomDelay } from '../../dist/model/network.js';

const stream = createStream();
const start = trialStreams(7);
export const startTrial = (trial: number): void => start(trial, stream);

export const random = (): number => drawFrom(stream);
export const draw = (delay: RandomDelay): number => drawDelay(delay, stream);

export class Queue<Event extends { readonly due: number }> {
  private readonly heap: Event[] = [];

  clear(): void {
    this.heap.length = 0;
  }

  add(event: Event): void {
    const { heap } = this;
    let i = heap.length;
    heap.push(event);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (heap[parent]!.due <= event.due) break;
      heap[i] = heap[parent]!;
      i = parent;
    }
    heap[i] = event;
  }

  next(): Event | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return first;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && heap[child + 1]!.due < heap[child]!.due) child++;
      if (heap[child]!.due >= last.due) break;
      heap[i] = heap[child]!;
      i = child;
    }
    heap[i] = last;
    return first;
  }
}
