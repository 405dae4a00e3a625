/** The key of a registered symbol, so that every copy of the library recognizes the mark. */
const MARK = 'quorumlab.cache';

/** Marks a map that only memoizes a pure function. A worker then starts with an empty map instead of a copy. */
export const markAsCache = <Cache extends object>(cache: Cache): Cache =>
  Object.defineProperty(cache, Symbol.for(MARK), { value: true });

/** Returns the source of an empty cache for a worker. It keeps the mark, or it would pass for a user's variable. */
export const formatEmptyCache = (kind: 'Map' | 'WeakMap'): string =>
  `Object.defineProperty(new ${kind}(), Symbol.for('${MARK}'), { value: true })`;

export const isCache = (value: object): boolean => Object.hasOwn(value, Symbol.for(MARK));

const MAX_CACHE_SIZE = 100_000;

/** Caches the results of a pure function. The key joins the arguments with commas, so only the last may contain one. */
export function memoize<Args extends (number | string)[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const cache = markAsCache(new Map<string, Result>());
  return (...args) => {
    const key = args.join();
    const known = cache.get(key);
    if (known !== undefined) return known;
    const result = compute(...args);
    if (cache.size >= MAX_CACHE_SIZE) cache.clear();
    cache.set(key, result);
    return result;
  };
}
