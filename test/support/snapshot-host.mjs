/** Records what a library could leave behind in its host, so that a test program can list what has changed. */
import { builtinModules, createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const MODULES = [
  'crypto',
  'timers',
  'timers/promises',
  'perf_hooks',
  'process',
  'console',
  'module',
  'fs',
  'util',
];
const namespaces = await Promise.all(MODULES.map((name) => import(`node:${name}`)));

/** Node's own records of what has been loaded, and the streams, which change with use. */
const VOLATILE =
  /\.(moduleLoadList|_cache|_pathCache|stdout|stderr|stdin|_stdout|_stderr)$|^globalThis\.RegExp\.(?!prototype)/;

function snapshot() {
  const facts = new Map();
  const seen = new Set();
  const waiting = [
    ['globalThis', globalThis],
    ...MODULES.flatMap((name, i) => [
      [`require(${name})`, require(name)],
      [`import(${name})`, namespaces[i]],
    ]),
  ];
  for (const [path, object] of waiting) {
    if (Object(object) !== object || seen.has(object)) continue;
    seen.add(object);
    const prototype = Object.getPrototypeOf(object);
    facts.set(`${path}.__proto__`, [prototype, Object.isExtensible(object)]);
    waiting.push([`${path}.__proto__`, prototype]);
    for (const key of Reflect.ownKeys(object)) {
      const inside = `${path}.${String(key)}`;
      if (VOLATILE.test(inside)) continue;
      const descriptor = Object.getOwnPropertyDescriptor(object, key) ?? {};
      facts.set(inside, Object.entries(descriptor).flat());
      // Symbols hold Node's private state.
      if (typeof key === 'symbol') continue;
      // `--eval` makes every module a lazy global.
      const isLazy = object === globalThis && (MODULES.includes(key) || !builtinModules.includes(key));
      waiting.push([inside, isLazy ? object[key] : descriptor.value]);
    }
  }
  return facts;
}

/** Returns a function that lists the properties that have changed since this call. `process._events` holds the listeners. */
export function watchHost() {
  // Node defines some globals on first use.
  snapshot();
  snapshot();
  const before = snapshot();
  return () => {
    const after = snapshot();
    /** @type {(a: unknown[], b: unknown[]) => boolean} */
    const isSame = (a, b) => a?.length === b?.length && a.every((part, i) => Object.is(part, b[i]));
    return [...new Set([...before.keys(), ...after.keys()])].filter(
      (path) => !isSame(before.get(path), after.get(path)),
    );
  };
}
