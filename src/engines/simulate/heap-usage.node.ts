const MB = 2 ** 20;

/** V8 counts its space for new objects in its limit, but dies when the rest is full. */
const SPACE_FOR_NEW = 192 * MB;

/**
 * Whether so much of V8's heap is in use that it may soon end the process, which no program can catch. Always false in a web
 * page, which cannot know.
 */
export function isMemoryNearlyFull(): boolean {
  const statistics = globalThis.process?.getBuiltinModule?.('node:v8')?.getHeapStatistics();
  if (statistics === undefined) return false;
  const { used_heap_size: used, heap_size_limit: limit } = statistics;
  // In a small heap the space for new objects is small, too, or most of the limit: which of them depends on the version.
  return used > Math.max(0.8 * (limit - SPACE_FOR_NEW), 0.3 * limit);
}
