import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventQueue } from '../../../src/engines/simulate/event-queue.js';

type Entry = { time: number; item: number; ticket: number };

/** Applies the operations, checking each against a sorted list. Returns the largest size reached. */
function compare(steps: readonly (number | 'take' | 'clear')[], queue = new EventQueue()): number {
  let list: Entry[] = [];
  let tickets = 0;
  let longest = 0;
  for (const [item, step] of [...steps, ...steps.map(() => 'take' as const)].entries()) {
    if (step === 'clear') {
      queue.clear();
      list = [];
      tickets = 0;
    } else if (step === 'take') {
      const first = list.shift();
      if (first === undefined) continue;
      expect([queue.firstTime, queue.firstItem, queue.firstTicket]).toEqual([
        first.time,
        first.item,
        first.ticket,
      ]);
      queue.removeFirst();
    } else {
      expect(queue.add(step, item)).toBe(++tickets);
      list = [...list, { time: step, item, ticket: tickets }].sort(
        (a, b) => a.time - b.time || a.ticket - b.ticket,
      );
    }
    longest = Math.max(longest, list.length);
    expect(queue.size).toBe(list.length);
  }
  return longest;
}

const time = fc.oneof(fc.nat(5), fc.double({ min: 0, max: 100, noNaN: true }));

test('removes events in time order, and simultaneous events in insertion order', () => {
  const step = fc.oneof(
    { weight: 5, arbitrary: time },
    { weight: 4, arbitrary: fc.constant('take' as const) },
    { weight: 1, arbitrary: fc.constant('clear' as const) },
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      compare(steps);
    }),
    { numRuns: 200 },
  );
});

test('keeps the order with hundreds of events, across repeated growth and reuse after clear', () => {
  fc.assert(
    fc.property(
      fc.array(time, { minLength: 300, maxLength: 500 }),
      fc.array(time, { minLength: 60 }),
      (many, more) => {
        const queue = new EventQueue();
        expect(
          compare(
            many.flatMap((at, i) => (i % 5 === 4 ? [at, 'take' as const] : [at])),
            queue,
          ),
        ).toBeGreaterThan(200);
        queue.clear();
        compare(more, queue);
      },
    ),
    { numRuns: 8 },
  );
});

test('keeps the order when events are inserted in decreasing time order', () => {
  compare(Array.from({ length: 400 }, (_, i) => 400 - Math.floor(i / 3)));
});

test('reuses the space of removed events when few are pending at a time', () => {
  const queue = new EventQueue();
  compare(
    Array.from({ length: 3000 }, (_, i) => (i % 2 === 0 || i < 20 ? i : 'take')),
    queue,
  );
  expect(Reflect.get(queue, 'time').length).toBeLessThan(4096);
});
