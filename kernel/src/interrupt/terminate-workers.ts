/**
 * Threads that a cell starts: an interrupt of the cell ends them too. They would compute on, for a result that
 * no one waits for.
 */
import { syncBuiltinESMExports } from 'node:module';
import threads, { type Worker, type WorkerOptions } from 'node:worker_threads';
import { PERSISTENT_WORKER_NAME } from '../contract.js';
import { InterruptedError } from '../diagnostics/format-errors.js';
import { owningCell } from '../output/capture-streams.js';
import type { CellOutput } from '../output/output-queue.js';

const started = new WeakMap<CellOutput, Set<Worker>>();
/** Cells that were interrupted: a pool, told that a thread has ended, would start another. */
const interrupted = new WeakSet<CellOutput>();
const interrupts = new WeakMap<CellOutput, number>();

/** From now on, threads that cells start are known. */
export function guardWorkers(): void {
  threads.Worker = class extends threads.Worker {
    constructor(file: string | URL, options?: WorkerOptions) {
      const cell = owningCell();
      if (cell && interrupted.has(cell)) throw new InterruptedError();
      super(file, options);
      if (!cell || options?.name === PERSISTENT_WORKER_NAME) return;
      const known = started.get(cell) ?? new Set();
      started.set(cell, known.add(this));
      this.once('exit', () => known.delete(this));
    }
  };
  syncBuiltinESMExports();
}

/** How often a cell was interrupted: what it set before the last time does not go on. */
export function countInterrupts(cell: CellOutput): number {
  return interrupts.get(cell) ?? 0;
}

/** What a cell set to be called later is called by the reader: that is not what was interrupted. */
export function clearInterrupted(): void {
  const cell = owningCell();
  if (cell) interrupted.delete(cell);
}

/** Ends the threads of a cell, and those it would start. */
export function terminateWorkers(cell: CellOutput): void {
  interrupted.add(cell);
  interrupts.set(cell, countInterrupts(cell) + 1);
  for (const worker of started.get(cell) ?? []) void worker.terminate();
}
