/* Notices that V8's heap is nearly full. V8 aborts the process when it is, and that cannot be caught. */

import { MB } from './address-space.js';

/** V8's heap limit includes the young generation, but the process dies when the old generation is full. */
const YOUNG_GENERATION = 192 * MB;

/** Thrown instead of letting V8 abort. Engines do not repeat or shrink the run that leads to it. */
export class MemoryError extends Error {
  override readonly name = 'MemoryError';
}

/** The bytes that the old generation may hold. V8 does not report this, so it is an estimate unless an option sets it. */
function estimateOldGeneration(heapLimit: number): number {
  const { env, execArgv } = globalThis.process;
  const options = [env.NODE_OPTIONS, ...execArgv].join(' ').replaceAll('_', '-');
  const given = Number([...options.matchAll(/--max-old-space-size=(\d+)/g)].at(-1)?.[1]) * MB;
  if (given > 0 && given < heapLimit) return given;
  // Where the default heap is small, the young generation is small too.
  return Math.max(heapLimit - YOUNG_GENERATION, 0.375 * heapLimit);
}

/** The share of the heap that is in use, where 1 is the most that is safe. Always 0 in a web page. */
export function measureHeap(): number {
  const v8 = globalThis.process?.getBuiltinModule?.('node:v8');
  if (v8 === undefined) return 0;
  const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics();
  // Objects of an awkward size leave a part of each page unused, which counts towards the limit.
  const pages =
    v8.getHeapSpaceStatistics().find((space) => space.space_name === 'old_space')?.space_size ?? 0;
  return Math.max(used, pages) / (0.8 * estimateOldGeneration(limit));
}

/** Collects all garbage, which V8 does before it refuses an allocation. */
function collectGarbage(): void {
  const v8 = globalThis.process.getBuiltinModule('node:v8');
  // V8 collects several times in a row here. With 80% of the heap in use, it would take that for thrashing and abort.
  // The detection stays off, because all threads share the option and another may be collecting.
  v8.setFlagsFromString('--no-detect-ineffective-gcs-near-heap-limit');
  try {
    // The bundler would remove an unused `new ArrayBuffer(…)`.
    Reflect.construct(ArrayBuffer, [2 ** 52]);
  } catch {}
}

/** @param level the value of {@link measureHeap} that counts as nearly full */
export function isHeapNearlyFull(level = 1): boolean {
  if (measureHeap() < level) return false;
  // The heap may hold garbage, such as a run that failed.
  collectGarbage();
  // A margin, so that the next check does not collect again.
  return measureHeap() > 0.9 * level;
}
