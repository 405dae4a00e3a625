import { markAsCache } from './cache-marker.js';

const MAX_CACHE_SIZE = 100_000;

/** Caches the results of a pure function. The key joins the arguments with commas, so only the last may contain one. */
export function memoize<Args extends (number | string)[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const cache = markAsCache(new Map<string, Result>());
  return (...args) => {
    const key = args.join();
    const result = cache.get(key) ?? compute(...args);
    if (cache.size >= MAX_CACHE_SIZE) cache.clear();
    cache.set(key, result);
    return result;
  };
}
