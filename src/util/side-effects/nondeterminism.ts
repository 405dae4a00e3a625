/*
 * Notices when code reads a clock or draws a random number. Engines cache the result of a handler, so one draw would stand for
 * all, and calling the handler twice does not reveal a draw that seldom changes the result.
 *
 * The built-in sources are wrapped while an engine runs, and restored afterwards. An alias from outside that time, such as
 * `const { random } = Math`, bypasses the wrapper. So our own programs keep the wrappers, and elsewhere the engines search for
 * aliases before they start (`engines/purity/refuse-generators.ts`).
 *
 * A wrapper only takes note and then calls the original. It never throws, so one that outlives its engine does no harm.
 */
import { ArgumentError } from '../arguments/errors.js';

export type SourceKind = 'random' | 'clock' | 'timer';

/** The watched functions, by the path from the global object or from Node's `crypto` module. */
const SOURCES: { readonly [path: string]: SourceKind } = {
  'Math.random': 'random',
  'crypto.getRandomValues': 'random',
  'crypto.randomUUID': 'random',
  'node:crypto.randomBytes': 'random',
  'node:crypto.randomFillSync': 'random',
  'node:crypto.randomInt': 'random',
  'node:crypto.randomUUID': 'random',
  'Date.now': 'clock',
  // Keeps `date.constructor === Date` true.
  'Date.prototype.constructor': 'clock',
  Date: 'clock',
  'performance.now': 'clock',
  'process.hrtime.bigint': 'clock',
  'process.hrtime': 'clock',
  'process.uptime': 'clock',
  'process.cpuUsage': 'clock',
  'Temporal.Now.instant': 'clock',
  'Temporal.Now.plainDateISO': 'clock',
  'Temporal.Now.plainDateTimeISO': 'clock',
  'Temporal.Now.plainTimeISO': 'clock',
  'Temporal.Now.zonedDateTimeISO': 'clock',
  setTimeout: 'timer',
  setInterval: 'timer',
  setImmediate: 'timer',
};

/** A call of a watched function. */
export interface SourceUse {
  readonly path: string;
  /** Its stack shows where the call was made. */
  readonly origin: Error;
}

interface Watch {
  /** The number of calls so far. It wraps around. */
  count: number;
  /** Set while {@link watchSources} waits for the first call. */
  isTracing: boolean;
  first: SourceUse | null;
}

const watch: Watch = { count: 0, isTracing: false, first: null };

/** Returns a number that changes with every call of a watched function. */
export const countSourceUses = (): number => watch.count;

/**
 * Runs `work`. If it called a watched function, passes the first such call to `report`, even if `work` has thrown. The sources
 * must be wrapped.
 */
export function watchSources<Result>(work: () => Result, report: (use: SourceUse) => void): Result {
  // A callback may have replaced it since the engine started, as seedrandom does.
  if (Math.random !== RANDOM.last?.wrapper) wrapSource(RANDOM, Math as unknown as Owner);
  const { isTracing, first } = watch;
  watch.isTracing = true;
  watch.first = null;
  try {
    return work();
  } finally {
    const use = watch.first;
    watch.isTracing = isTracing;
    watch.first = first;
    if (use !== null) report(use);
  }
}

/**
 * Runs `work` and returns its result, without refusing a handler for the clocks, timers and random numbers that `work` uses.
 * Use it for a call that only touches them: Luxon reads the clock when it parses a date, and Ed25519 code may draw random
 * numbers when it signs.
 *
 * You promise that the result does not depend on them. Engines still call the handler twice and compare the results, but that
 * misses a rare difference and a clock that has not advanced.
 *
 * @throws ArgumentError if `work` is not a function
 * @example
 * // Like many libraries, this reads the clock for a default that it may not need.
 * const yearOf = (date: { year?: number }) => ({ year: new Date().getFullYear(), ...date }).year;
 * const historian = machine<{}, never>({
 *   state: () => ({}),
 *   start: (me, node) => node.decide(runUnwatched(() => yearOf({ year: 1982 }))),
 * });
 * run(system({ nodes: 1, role: historian })).end.nodes[0].decided   // 1982
 */
export function runUnwatched<Result>(work: () => Result): Result {
  if (typeof work !== 'function')
    throw new ArgumentError(
      `runUnwatched takes a function, but was given a value of type ${typeof work}. Write runUnwatched(() => …).`,
    );
  const watches = [watch, ...listWatches(globalThis.setTimeout)];
  const saved = watches.map((one) => ({ ...one }));
  for (const one of watches) one.isTracing = false;
  try {
    return work();
  } finally {
    for (const [i, one] of watches.entries()) Object.assign(one, saved[i]);
  }
}

/** Records a call of a watched function. The sandbox reports its calls this way; an unknown path is ignored. */
export function noteSourceUse(path: string): void {
  watch.count = (watch.count + 1) | 0;
  if (!watch.isTracing || !Object.hasOwn(SOURCES, path)) return;
  const origin = new Error(`${path} was called here.`);
  // A program that redirects the console, such as a kernel or a test runner, may put the time on what a handler prints.
  if (origin.stack?.includes('node:internal/console/')) return;
  watch.first = { path, origin };
  watch.isTracing = false;
}

export const getSourceKind = (path: string): SourceKind => SOURCES[path] as SourceKind;

// The wrappers. Every `run` swaps them in and out, so the look-ups are cached.

type Owner = { [key: string]: unknown };

/** A function that was found in a slot, and its wrapper. They are the same if it cannot be replaced. */
interface Replacement {
  readonly owner: Owner;
  /** The owner, or the prototype from which it inherits the function: adding and deleting a property would be slow. */
  readonly holder: Owner;
  readonly key: string;
  readonly original: unknown;
  readonly wrapper: unknown;
}

/** The place of a watched function. */
interface Slot {
  readonly path: string;
  readonly key: string;
  last: Replacement | undefined;
}

const globals = globalThis as unknown as { readonly [name: string]: Owner | undefined };
let nodeCrypto: unknown;

/** The objects that have the watched functions, by the start of their paths. A program may replace them, as fake timers do. */
const OWNERS: { readonly [prefix: string]: () => unknown } = {
  'Math.': () => Math,
  'crypto.': () => globals.crypto,
  'node:crypto.': () => (nodeCrypto ??= globalThis.process?.getBuiltinModule?.('node:crypto')),
  'Date.': () => Date,
  'Date.prototype.': () => Date.prototype,
  'performance.': () => globals.performance,
  'process.hrtime.': () => globals.process?.hrtime,
  'process.': () => globals.process,
  'Temporal.Now.': () => globals.Temporal?.Now,
  '': () => globalThis,
};

const GROUPS = Object.entries(OWNERS).map(([prefix, getOwner]) => ({
  getOwner,
  slots: Object.keys(SOURCES).flatMap((path): Slot[] => {
    const key = path.slice(path.lastIndexOf('.') + 1);
    return path === prefix + key
      ? [{ path: key === 'constructor' ? 'Date' : path, key, last: undefined }]
      : [];
  }),
}));
const RANDOM = GROUPS[0]?.slots[0] as Slot;

const wrappers = new WeakMap<object, object>();
const originals = new WeakMap<object, object>();
/** The path of each original. The program may replace these two before an engine sees them, and keep an alias. */
const paths = new WeakMap<object, string>([
  [Math.random, 'Math.random'],
  [Date.now, 'Date.now'],
]);

/** Returns the function that a wrapper stands for, and any other value as it is. */
export const unwrapSource = (value: unknown): unknown => originals.get(value as object) ?? value;

/** Returns the path of a built-in source, if `value` is one and not its wrapper. The sources must be wrapped. */
export const findUnwatchedSource = (value: object): string | undefined => paths.get(value);

/** What {@link restoreSources} has yet to undo, oldest first. */
const replacements: Replacement[] = [];
let isKept = false;

/**
 * Wraps the sources that exist here, can be replaced and are not wrapped yet.
 *
 * @returns the mark with which {@link restoreSources} undoes just this call
 */
export function wrapSources(): number {
  const mark = replacements.length;
  // Kept sources are wrapped only once. The sandbox would count a look at its missing `crypto` as the cell's use of it.
  if (isKept) return mark;
  for (const { getOwner, slots } of GROUPS) {
    const owner = getOwner() as Owner | undefined;
    if (owner !== undefined) for (const slot of slots) wrapSource(slot, owner);
  }
  return mark;
}

/** Restores the sources that were wrapped since `mark`, except those that the program has replaced in the meantime. */
export function restoreSources(mark: number): void {
  while (replacements.length > mark) {
    const { holder, key, original, wrapper } = replacements[replacements.length - 1] as Replacement;
    if (holder[key] === wrapper) assign(holder, key, original);
    replacements.pop();
  }
}

/** Wraps the sources for good, so that aliases are watched too. Only for a thread that is ours, before it loads a user's code. */
export function keepSourcesWrapped(): void {
  if (isKept) return;
  replacements.length = wrapSources();
  isKept = true;
  // Named imports, such as `import { randomInt } from 'node:crypto'`, follow the module only on request.
  globalThis.process?.getBuiltinModule?.('node:module')?.syncBuiltinESMExports?.();
}

function wrapSource(slot: Slot, owner: Owner): void {
  const found = owner[slot.key];
  let { last } = slot;
  if (found === last?.wrapper || typeof found !== 'function') return;
  if (found !== last?.original || owner !== last.owner) {
    if (originals.has(found)) return;
    last = planReplacement(slot, owner, found);
    slot.last = last;
  }
  replacements.push(last);
  if (assign(last.holder, last.key, last.wrapper)) return;
  replacements.pop();
  slot.last = { ...last, wrapper: found };
}

function planReplacement({ key, path }: Slot, owner: Owner, original: object): Replacement {
  paths.set(original, path);
  let holder: Owner | null = owner;
  while (holder !== null && !Object.hasOwn(holder, key)) holder = Object.getPrototypeOf(holder);
  // With a frozen prototype, dates would no longer have `Date` as their constructor.
  const isFixed = path === 'Date' && Object.isFrozen(Reflect.get(original, 'prototype'));
  const wrapper = isFixed ? original : (wrappers.get(original) ?? createWrapper(original, path));
  return { owner, holder: holder ?? owner, key, original, wrapper };
}

/** Returns false if the property is read-only, as it is under `node --frozen-intrinsics`. */
function assign(holder: Owner, key: string, value: unknown): boolean {
  try {
    holder[key] = value;
    return true;
  } catch {
    return false;
  }
}

/** A wrapper lists the watches that it reports to, so that an exemption also holds in the engines of another copy of the library. */
const WATCHES = Symbol.for('quorumlab.watches');

const listWatches = (source: unknown): readonly Watch[] =>
  (source as { readonly [WATCHES]?: readonly Watch[] } | undefined)?.[WATCHES] ?? [];

function createWrapper(original: object, path: string): object {
  const wrapper = new Proxy(original as () => unknown, {
    apply(target, receiver, args) {
      noteSourceUse(path);
      return Reflect.apply(target, receiver, args);
    },
    construct(target, args, newTarget) {
      // Only `new Date(…)` with arguments does not read the clock.
      if (path !== 'Date' || args.length === 0) noteSourceUse(path);
      return Reflect.construct(target, args, newTarget === wrapper ? target : newTarget);
    },
    get: (target, key) => (key === WATCHES ? [watch, ...listWatches(target)] : Reflect.get(target, key)),
  }) as object;
  wrappers.set(original, wrapper);
  originals.set(wrapper, original);
  return wrapper;
}

// Our kernels, in Jupyter and on the site, run nothing but cells.
if (Symbol.for('quorumlab.kernel') in globalThis) keepSourcesWrapped();
