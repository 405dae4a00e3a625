const MB = 2 ** 20;

/** V8's heap limit includes the young generation, but the process dies when the old generation is full. */
const YOUNG_GENERATION = 192 * MB;

/** Whether V8 is close to an out-of-memory abort, which cannot be caught. Always false in a web page. */
export function isMemoryNearlyFull(): boolean {
  const statistics = globalThis.process?.getBuiltinModule?.('node:v8')?.getHeapStatistics();
  if (statistics === undefined) return false;
  const { used_heap_size: used, heap_size_limit: limit } = statistics;
  // In a small heap, the young generation is either small too or most of the limit, depending on the V8 version.
  return used > Math.max(0.8 * (limit - YOUNG_GENERATION), 0.3 * limit);
}
