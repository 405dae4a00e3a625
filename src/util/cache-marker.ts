/** The key of a registered symbol, so that every copy of the library recognizes the mark. */
const MARK = 'quorumlab.cache';

/** Marks a map that only memoizes a pure function. A worker then starts with an empty map instead of a copy. */
export const markAsCache = <Cache extends object>(cache: Cache): Cache =>
  Object.defineProperty(cache, Symbol.for(MARK), { value: true });

export const isCache = (value: object): boolean => Object.hasOwn(value, Symbol.for(MARK));
