/*
 * Runs in the box before a student's cells, and makes their surroundings. Nothing here has to be trusted: what comes out is a text of
 * limited length, which the outside reads as data.
 */
import * as constructors from '../library-subset.js';
import { deserialize, getFunction, serialize } from './serialize.js';

/** What the outside puts here, and finds here. */
const box = globalThis as unknown as {
  outside?: (id: number, given: string) => string;
  /** All names of the library and of Node, as a JSON text: most of them mean nothing in here. */
  names?: string;
  inside?: GuestApi;
  [name: string]: unknown;
};

export interface GuestApi {
  /** All calls of `check.NAME(…)`: a list of names and arguments. */
  readonly answers: () => string;
  /** Calls a function by its number: `{ value }` and, where it has changed its arguments, `{ given }`; or `{ error }`. */
  readonly call: (id: number, given: string) => string;
  /** These names mean nothing from now on. It is noted when one is read; its value is undefined. */
  readonly lack: (names: string) => void;
  /** The first of such names that was read since this was last asked; or an empty text. */
  readonly lacked: () => string;
}

const ask = box.outside as (id: number, given: string) => string;
delete box.outside;

const define = (name: string, property: PropertyDescriptor): void => {
  Object.defineProperty(globalThis, name, { configurable: true, ...property });
};
const put = (name: string, value: unknown): void => define(name, { value, writable: true });

// No clock and no chance: the same submission gets the same points each time.
let seed = 1;
Math.random = () => {
  seed = (seed * 48271) % 2147483647;
  return seed / 2147483647;
};
const Clock = Date;
const stopped = {
  Date: class extends Clock {
    constructor(...given: unknown[]) {
      super(...((given.length === 0 ? [0] : given) as [number]));
    }
    static override now(): number {
      return 0;
    }
  },
};
put('Date', stopped.Date);

const silent = (): void => {};
put(
  'console',
  Object.fromEntries(['log', 'info', 'warn', 'error', 'debug', 'table'].map((name) => [name, silent])),
);
// Right answers use it, and the box has none.
put('structuredClone', (value: unknown) => deserialize(serialize(value), ask));

const handedIn: { readonly name: string; readonly given: readonly unknown[] }[] = [];
/** What it returns is for the cell to show, and nobody reads it. */
const check = new Proxy(Object.freeze({}), {
  get:
    (_, name) =>
    (...given: unknown[]) => {
      handedIn.push({ name: String(name), given });
      return { verdict: 'handed in', points: 0, of: 0, message: 'It is graded later.' };
    },
});

let lacked = '';
const lack = (names: string): void => {
  for (const name of JSON.parse(names) as string[]) {
    const get = (): undefined => {
      lacked ||= name;
    };
    define(name, { get, set: (value) => put(name, value) });
  }
};
lack(JSON.stringify((JSON.parse(box.names as string) as string[]).filter((name) => !(name in globalThis))));
delete box.names;
for (const [name, value] of Object.entries({ ...constructors, check })) put(name, value);

const inside: GuestApi = {
  answers: () => serialize(handedIn),
  lack,
  lacked: () => {
    const name = lacked;
    lacked = '';
    return name;
  },
  call: (id, text) => {
    try {
      const given = deserialize(text, ask) as unknown[];
      const value = serialize((getFunction(id) as (...given: unknown[]) => unknown)(...given));
      // What is kept here, and comes again, is frozen outside: nobody looks whether it has changed.
      const now = text.includes('"kept"') ? text : serialize(given);
      return now === text ? `{"value":${value}}` : `{"value":${value},"given":${now}}`;
    } catch (error) {
      return `{"error":${JSON.stringify(toldError(error))}}`;
    }
  },
};
box.inside = inside;

function toldError(error: unknown): { readonly name: string; readonly message: string } {
  try {
    return error instanceof Error
      ? { name: String(error.name).slice(0, 60), message: String(error.message).slice(0, 500) }
      : { name: '', message: String(error).slice(0, 500) };
  } catch {
    return { name: '', message: 'something that has no text' };
  }
}
