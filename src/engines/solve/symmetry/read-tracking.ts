/** The property paths of a node that an outcome has read. */
export type Paths = Map<string, readonly string[]>;

/** The last segment of a path that records a read of an object's keys. */
const KEYS = '(keys)';

const record = (paths: Paths, path: readonly string[]): void => {
  paths.set(JSON.stringify(path), path);
};

/** Returns a proxy of `value` that records each read in `paths`. Repeated reads return the same object. */
export function trackReads<Value>(value: Value, paths: Paths, path: readonly string[] = []): Value {
  if (path.length > 0) record(paths, path);
  if (typeof value !== 'object' || value === null) return value;
  const parts = new Map<string, unknown>();
  const part = (key: string, child: unknown): unknown => {
    if (!parts.has(key)) parts.set(key, trackReads(child, paths, [...path, key]));
    return parts.get(key);
  };
  // Proxy a copy, because a proxy of a frozen object must return the original property values.
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Value & object;
  return new Proxy(copy, {
    get(target, key, receiver) {
      const child: unknown = Reflect.get(target, key, receiver);
      // Array methods are not data. Their own reads go through this proxy.
      return typeof key === 'symbol' || typeof child === 'function' ? child : part(key, child);
    },
    has(target, key) {
      record(paths, [...path, KEYS]);
      return Reflect.has(target, key);
    },
    ownKeys(target) {
      record(paths, [...path, KEYS]);
      return Reflect.ownKeys(target);
    },
    getOwnPropertyDescriptor(target, key) {
      const own = Reflect.getOwnPropertyDescriptor(target, key);
      return own === undefined || typeof key === 'symbol' ? own : { ...own, value: part(key, own.value) };
    },
  });
}

/** Serializes `value` at `paths`, so that values that agree on those paths give equal strings. */
export const serializePaths = (value: unknown, paths: Paths): string =>
  JSON.stringify(Array.from(paths.values(), (path) => readPath(value, path)));

function readPath(value: unknown, path: readonly string[]): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null) return 'nothing';
    if (key === KEYS) return Object.keys(part);
    part = (part as { readonly [key: string]: unknown })[key];
  }
  if (part === undefined) return 'nothing';
  return typeof part === 'object' && part !== null ? { array: Array.isArray(part) } : { is: part };
}
