/** The child process of grader-pool.node.ts. It grades one notebook at a time. Its argument holds the limits on CPU time. */
import { syncBuiltinESMExports } from 'node:module';
import threads from 'node:worker_threads';
import { activity } from '../../sandbox/quickjs-sandbox.node.js';
import { limitThreadReservation } from '../../util/resources/address-space.js';
import type { GradingJob } from './grade.js';
import type { Report } from './grader-pool.node.js';
import { runNotebook } from './run-notebook.node.js';
import type { WatchdogData } from './watchdog-thread.node.js';

const report = (message: Report): Promise<void> =>
  new Promise((resolve) => process.send?.(message, () => resolve()));

const workerData: WatchdogData = { buffer: activity.buffer, limits: JSON.parse(process.argv[2] as string) };
const watchdog = new threads.Worker(new URL('./watchdog-thread.node.js', import.meta.url), {
  workerData,
  ...limitThreadReservation(),
});
watchdog.unref();

// A thread can be started with more permissions than its process has, so the watchdog must be the last one.
if ('permission' in process) {
  Object.assign(threads, {
    Worker: class {
      constructor() {
        throw new Error('The grading process cannot start threads.');
      }
    },
  });
  syncBuiltinESMExports();
}

// An error here is a failure of the grader. It ends the process, and the pool takes it from there.
process.on('message', async (job: GradingJob) => {
  watchdog.postMessage(true);
  const grades = await runNotebook(job, { onCell: (cell) => report({ cell }) });
  watchdog.postMessage(false);
  await report({ grades });
});
void report({});
