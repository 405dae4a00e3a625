/** Which parts of a node an outcome has looked at: paths of keys. */
export type Paths = Map<string, readonly string[]>;

/** At the end of a path: which keys there are. */
const KEYS = '(keys)';

const noted = (paths: Paths, path: readonly string[]): void => {
  paths.set(JSON.stringify(path), path);
};

/** A copy of a value that notes which of its parts are read. The same part is the same object each time. */
export function trackReads<Value>(value: Value, paths: Paths, path: readonly string[] = []): Value {
  if (path.length > 0) noted(paths, path);
  if (typeof value !== 'object' || value === null) return value;
  const parts = new Map<string, unknown>();
  const part = (key: string, held: unknown): unknown => {
    if (!parts.has(key)) parts.set(key, trackReads(held, paths, [...path, key]));
    return parts.get(key);
  };
  // A copy, since a proxy of a frozen object must return the very parts that the object has.
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Value & object;
  return new Proxy(copy, {
    get(target, key, receiver) {
      const held: unknown = Reflect.get(target, key, receiver);
      // An array's methods are no part of the value; when they run, they read the value through this proxy.
      return typeof key === 'symbol' || typeof held === 'function' ? held : part(key, held);
    },
    has(target, key) {
      noted(paths, [...path, KEYS]);
      return Reflect.has(target, key);
    },
    ownKeys(target) {
      noted(paths, [...path, KEYS]);
      return Reflect.ownKeys(target);
    },
    getOwnPropertyDescriptor(target, key) {
      const own = Reflect.getOwnPropertyDescriptor(target, key);
      return own === undefined || typeof key === 'symbol' ? own : { ...own, value: part(key, own.value) };
    },
  });
}

/** A text of these parts of a value: equal for values that are equal in them. */
export const serializePaths = (value: unknown, paths: Paths): string =>
  JSON.stringify(Array.from(paths.values(), (path) => partSeen(value, path)));

function partSeen(value: unknown, path: readonly string[]): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null) return 'nothing';
    if (key === KEYS) return Object.keys(part);
    part = (part as { readonly [key: string]: unknown })[key];
  }
  if (part === undefined) return 'nothing';
  return typeof part === 'object' && part !== null ? { array: Array.isArray(part) } : { is: part };
}
