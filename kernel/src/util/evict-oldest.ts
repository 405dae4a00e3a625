/** Makes room for one more entry in `cache` by removing the oldest, if it has reached `capacity`. */
export function evictOldest<Key>(cache: Map<Key, unknown> | Set<Key>, capacity: number): void {
  if (cache.size < capacity) return;
  for (const oldest of cache.keys()) {
    cache.delete(oldest);
    return;
  }
}
