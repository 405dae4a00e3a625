import { syncBuiltinESMExports } from 'node:module';
import threads, { MessagePort } from 'node:worker_threads';
import { onTestFinished, vi } from 'vitest';
import { PATIENCE } from '../../patience.js';

const formatKey = ({ job, id }: { job: number; id: number }): string => `${job}/${id}`;

/**
 * Makes workers take part in every synchronous job of this test that has a few hundred trials, on a machine of any speed.
 * Normally the calling thread never waits for a worker, so it may finish a short job alone.
 *
 * @returns a count of the batches that workers have answered
 */
export function waitForWorkers(): { answered: number } {
  const batches = { answered: 0 };
  const unanswered = new Map<MessagePort, Set<string>>();
  const { postMessage } = MessagePort.prototype;
  const { receiveMessageOnPort } = threads;
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  let now = performance.now();

  const spies = [
    // Every batch seems to take 25 ms, so the pool starts at once and batches stay small.
    vi.spyOn(performance, 'now').mockImplementation(() => (now += 25)),
    vi.spyOn(MessagePort.prototype, 'postMessage').mockImplementation(function (this: MessagePort, ...args) {
      const [request] = args;
      if (request?.batch !== undefined)
        unanswered.set(this, (unanswered.get(this) ?? new Set<string>()).add(formatKey(request)));
      postMessage.apply(this, args);
    }),
    vi.spyOn(threads, 'receiveMessageOnPort').mockImplementation((port) => {
      const expected = unanswered.get(port);
      if (!expected?.size) return receiveMessageOnPort(port);
      for (const deadline = Date.now() + PATIENCE; Date.now() < deadline; Atomics.wait(sleeper, 0, 0, 1)) {
        const reply = receiveMessageOnPort(port);
        if (reply === undefined) continue;
        // The port may still hold replies to an earlier test.
        if (expected.delete(formatKey(reply.message))) batches.answered += 1;
        return reply;
      }
      throw new Error('A worker did not answer its batch.');
    }),
  ];
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  });
  return batches;
}
