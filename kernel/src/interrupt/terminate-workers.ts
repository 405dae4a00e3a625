/** Terminates the worker threads of an interrupted cell, which would otherwise keep computing. */
import { syncBuiltinESMExports } from 'node:module';
import threads, { type Worker, type WorkerOptions } from 'node:worker_threads';
import { PERSISTENT_WORKER_NAME } from '../contract.js';
import { InterruptedError } from '../diagnostics/format-errors.js';
import { owningCell } from '../output/capture-streams.js';
import type { CellOutput } from '../output/output-queue.js';

const started = new WeakMap<CellOutput, Set<Worker>>();
/** Interrupted cells may not start workers, because a pool would replace the terminated ones. */
const interrupted = new WeakSet<CellOutput>();
const interrupts = new WeakMap<CellOutput, number>();

/** Patches `Worker` to track the workers that each cell starts. */
export function guardWorkers(): void {
  threads.Worker = class extends threads.Worker {
    constructor(file: string | URL, options?: WorkerOptions) {
      // A persistent worker belongs to no cell.
      const cell = options?.name === PERSISTENT_WORKER_NAME ? undefined : owningCell();
      if (cell && interrupted.has(cell)) throw new InterruptedError();
      super(file, options);
      if (!cell) return;
      const known = started.get(cell) ?? new Set();
      started.set(cell, known.add(this));
      this.once('exit', () => known.delete(this));
    }
  };
  syncBuiltinESMExports();
}

/** Timers compare this count to detect an interrupt since they were set. */
export function countInterrupts(cell: CellOutput): number {
  return interrupts.get(cell) ?? 0;
}

/** Lets the current cell start workers again. Called when the user triggers one of its handlers. */
export function clearInterrupted(): void {
  const cell = owningCell();
  if (cell) interrupted.delete(cell);
}

/** Terminates the cell's workers, and prevents it from starting more. */
export function terminateWorkers(cell: CellOutput): void {
  interrupted.add(cell);
  interrupts.set(cell, countInterrupts(cell) + 1);
  for (const worker of started.get(cell) ?? []) void worker.terminate();
}
