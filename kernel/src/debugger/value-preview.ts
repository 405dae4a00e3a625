/** Values as a debugger shows them: a line each, and what is in them when someone looks. Nothing of the user's runs for it. */
import { inspect, types } from 'node:util';
import type { Variable } from './protocol-types.js';

/** So many characters of a text are shown, and of any other value. */
const TEXT = 1000;
const LINE = 120;
/** An object with more properties is told by their number. */
const MANY = 100;
/** What has more parts than this is shown in ranges, as in a browser's console. */
const RANGE = 100;

/** What is in a value. */
export interface Children {
  readonly length: number;
  /** Whether they are the properties of an object, and no list. */
  readonly isObject?: boolean;
  /** Of each part its name, and its value. */
  part(at: number): readonly [name: string, value: unknown];
}

/** `value` in a line. */
export function previewValue(value: unknown, parts = getChildren(value)): string {
  if (parts?.isObject && parts.length > MANY)
    return `${getTypeName(value)} with ${parts.length.toLocaleString('en')} properties`;
  const text = inspect(value, {
    customInspect: false,
    showProxy: true,
    depth: 1,
    maxArrayLength: 20,
    maxStringLength: TEXT,
    breakLength: Number.POSITIVE_INFINITY,
  });
  if (typeof value === 'string') return text;
  const line = text.replace(/\s*\n\s*/g, ' ');
  return line.length > LINE ? `${line.slice(0, LINE - 1)}…` : line;
}

export function getTypeName(value: unknown): string {
  if (value === null) return 'null';
  if (typeof value === 'function')
    return /^class\b/.test(Function.prototype.toString.call(value)) ? 'class' : 'function';
  if (!isObject(value)) return typeof value;
  if (types.isProxy(value)) return 'Proxy';
  const made = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(value) ?? {}, 'constructor')?.value;
  return typeof made === 'function' && made.name ? made.name : 'object';
}

/** What is in `value`; undefined where nothing is. */
export function getChildren(value: unknown): Children | undefined {
  if (!isObject(value) || types.isProxy(value)) return undefined;
  if (value instanceof Range || value instanceof Computed) return value;
  const parts = listed(value);
  return parts.length > 0 ? parts : undefined;
}

function listed(value: object): Children {
  if (Array.isArray(value) || (ArrayBuffer.isView(value) && !(value instanceof DataView))) {
    const list = value as ArrayLike<unknown>;
    return { length: list.length, part: (at) => [String(at), list[at]] };
  }
  if (types.isMap(value)) {
    const entries = [...Map.prototype.entries.call(value)];
    return {
      length: entries.length,
      part: (at) => {
        const [key, inner] = entries[at] as [unknown, unknown];
        return isObject(key) ? [String(at), { key, value: inner }] : [previewValue(key), inner];
      },
    };
  }
  if (types.isSet(value)) {
    const members = [...Set.prototype.values.call(value)];
    return { length: members.length, part: (at) => [String(at), members[at]] };
  }
  const names = Reflect.ownKeys(value).filter(
    (name) => types.isNativeError(value) || Object.prototype.propertyIsEnumerable.call(value, name),
  );
  return {
    length: names.length,
    isObject: true,
    part: (at) => {
      const name = names[at] as string | symbol;
      const { get, value: inner } = Object.getOwnPropertyDescriptor(value, name) ?? {};
      return [String(name), get ? new Computed(() => get.call(value)) : inner];
    },
  };
}

/** Some of many parts: `length` from one on. */
class Range implements Children {
  readonly length: number;
  readonly from: number;
  readonly #whole: Children;
  constructor(of: Children, from: number, length: number) {
    this.#whole = of instanceof Range ? of.#whole : of;
    this.from = of instanceof Range ? of.from + from : from;
    this.length = length;
  }

  part(at: number): readonly [string, unknown] {
    return this.#whole.part(this.from + at);
  }
}

/** What a getter would give: code of the user's, which runs only when someone opens it. */
class Computed implements Children {
  readonly length = 1;
  readonly #get: () => unknown;
  constructor(get: () => unknown) {
    this.#get = get;
  }

  part(): readonly [string, unknown] {
    return ['value', this.#get()];
  }
}

/** The values that a client can look into, until it is told that they have changed. */
export class ValueRegistry {
  readonly #held = new Map<number, unknown>();
  #last = 0;

  hold(value: unknown): number {
    this.#last += 1;
    this.#held.set(this.#last, value);
    return this.#last;
  }

  forget(): void {
    this.#held.clear();
  }

  get(reference: number): unknown {
    return this.#held.get(reference);
  }

  variable(name: string, value: unknown): Variable {
    const parts = getChildren(value);
    const variablesReference = parts ? this.hold(value) : 0;
    if (parts instanceof Range) return { name, value: '', variablesReference };
    if (parts && value instanceof Computed) return { name, value: '(…)', type: 'getter', variablesReference };
    return { name, value: previewValue(value, parts), type: getTypeName(value), variablesReference };
  }

  /** What is in a value: `count` parts from `start` on, or all, in ranges where they are many. */
  variables(reference: number, start = 0, count = 0): Variable[] {
    const parts = getChildren(this.#held.get(reference));
    if (!parts) return [];
    if (count === 0 && parts.length > RANGE) return this.#ranges(parts);
    const end = count > 0 ? Math.min(start + count, parts.length) : parts.length;
    return Array.from({ length: Math.max(0, end - start) }, (_, at) =>
      this.variable(...parts.part(start + at)),
    );
  }

  #ranges(parts: Children): Variable[] {
    let size = RANGE;
    while (parts.length / size > RANGE) size *= RANGE;
    return Array.from({ length: Math.ceil(parts.length / size) }, (_, at) => {
      const range = new Range(parts, at * size, Math.min(size, parts.length - at * size));
      return this.variable(`[${range.from} … ${range.from + range.length - 1}]`, range);
    });
  }
}

function isObject(value: unknown): value is object {
  return value !== null && (typeof value === 'object' || typeof value === 'function');
}
