/*
 * Sets up the sandbox's globals before any untrusted code runs. Nothing here needs to be trusted: the host receives
 * only strings of limited length, and treats them as data.
 */
import * as constructors from '../library-subset.js';
import { deserialize, getFunction, serialize } from './serialize.js';

/** The globals through which the host and the guest connect. */
const globals = globalThis as unknown as {
  callHost?: (id: number, given: string) => string;
  /** The names of the library and of Node's globals, as JSON. Most are unavailable here. */
  names?: string;
  guest?: GuestApi;
  [name: string]: unknown;
};

export interface GuestApi {
  /** Returns the name and arguments of every call of `check.NAME(…)`. */
  readonly checkCalls: () => string;
  /** Calls a function by id. Returns `{ value }`, with `given` if it mutated its arguments, or `{ error }`. */
  readonly call: (id: number, given: string) => string;
  /** Marks names as unavailable. Reading one gives undefined, and is recorded. */
  readonly markUnavailable: (names: string) => void;
  /** Returns the first unavailable name read since the last call, or an empty string. */
  readonly takeUnavailable: () => string;
}

const callHost = globals.callHost as (id: number, given: string) => string;
delete globals.callHost;

const define = (name: string, property: PropertyDescriptor): void => {
  Object.defineProperty(globalThis, name, { configurable: true, ...property });
};
const setGlobal = (name: string, value: unknown): void => define(name, { value, writable: true });

// A fixed clock and seed make grading reproducible.
let seed = 1;
Math.random = () => {
  seed = (seed * 48271) % 2147483647;
  return seed / 2147483647;
};
const RealDate = Date;
const frozen = {
  Date: class extends RealDate {
    constructor(...given: unknown[]) {
      super(...((given.length === 0 ? [0] : given) as [number]));
    }
    static override now(): number {
      return 0;
    }
  },
};
setGlobal('Date', frozen.Date);

const silent = (): void => {};
setGlobal(
  'console',
  Object.fromEntries(['log', 'info', 'warn', 'error', 'debug', 'table'].map((name) => [name, silent])),
);
// QuickJS has no structuredClone, and correct answers use it.
setGlobal('structuredClone', (value: unknown) => deserialize(serialize(value), callHost));

const checkCalls: { readonly name: string; readonly given: readonly unknown[] }[] = [];
/** Records each call for the host. The result is only a placeholder. */
const check = new Proxy(Object.freeze({}), {
  get:
    (_, name) =>
    (...given: unknown[]) => {
      checkCalls.push({ name: String(name), given });
      return { verdict: 'handed in', points: 0, of: 0, message: 'It is graded later.' };
    },
});

let firstUnavailable = '';
const markUnavailable = (names: string): void => {
  for (const name of JSON.parse(names) as string[]) {
    const get = (): undefined => {
      firstUnavailable ||= name;
    };
    define(name, { get, set: (value) => setGlobal(name, value) });
  }
};
markUnavailable(
  JSON.stringify((JSON.parse(globals.names as string) as string[]).filter((name) => !(name in globalThis))),
);
delete globals.names;
for (const [name, value] of Object.entries({ ...constructors, check })) setGlobal(name, value);

const guest: GuestApi = {
  checkCalls: () => serialize(checkCalls),
  markUnavailable,
  takeUnavailable: () => {
    const name = firstUnavailable;
    firstUnavailable = '';
    return name;
  },
  call: (id, text) => {
    try {
      const given = deserialize(text, callHost) as unknown[];
      const value = serialize((getFunction(id) as (...given: unknown[]) => unknown)(...given));
      // Cached values are frozen on the host, so there is no need to report mutations.
      const now = text.includes('"kept"') ? text : serialize(given);
      return now === text ? `{"value":${value}}` : `{"value":${value},"given":${now}}`;
    } catch (error) {
      return `{"error":${JSON.stringify(serializeError(error))}}`;
    }
  },
};
globals.guest = guest;

function serializeError(error: unknown): { readonly name: string; readonly message: string } {
  try {
    return error instanceof Error
      ? { name: String(error.name).slice(0, 60), message: String(error.message).slice(0, 500) }
      : { name: '', message: String(error).slice(0, 500) };
  } catch {
    return { name: '', message: 'a value that cannot be converted to a string' };
  }
}
