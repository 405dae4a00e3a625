/** One-line previews of values, and their children on demand. Previewing never runs user code. */
import { inspect, types } from 'node:util';
import type { Variable } from './protocol-types.js';

/** The maximum preview length of a string, and of any other value. */
const MAX_STRING = 1000;
const MAX_LINE = 120;
/** Larger objects are summarized by their number of properties. */
const MAX_PROPERTIES = 100;
/** Longer lists of children are grouped into ranges, as in a browser's console. */
const RANGE_SIZE = 100;

/** The elements, entries or properties of a value. */
export interface Children {
  readonly length: number;
  /** Whether these are properties rather than elements. */
  readonly isObject?: boolean;
  child(at: number): readonly [name: string, value: unknown];
}

export function previewValue(value: unknown, children = getChildren(value)): string {
  if (children?.isObject && children.length > MAX_PROPERTIES)
    return `${getTypeName(value)} with ${children.length.toLocaleString('en')} properties`;
  const text = inspect(value, {
    customInspect: false,
    showProxy: true,
    depth: 1,
    maxArrayLength: 20,
    maxStringLength: MAX_STRING,
    breakLength: Number.POSITIVE_INFINITY,
  });
  if (typeof value === 'string') return text;
  const line = text.replace(/\s*\n\s*/g, ' ');
  return line.length > MAX_LINE ? `${line.slice(0, MAX_LINE - 1)}…` : line;
}

export function getTypeName(value: unknown): string {
  if (value === null) return 'null';
  if (typeof value === 'function')
    return /^class\b/.test(Function.prototype.toString.call(value)) ? 'class' : 'function';
  if (!isObject(value)) return typeof value;
  if (types.isProxy(value)) return 'Proxy';
  const type = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(value) ?? {}, 'constructor')?.value;
  return typeof type === 'function' && type.name ? type.name : 'object';
}

/** Returns undefined if `value` has no children. */
export function getChildren(value: unknown): Children | undefined {
  if (!isObject(value) || types.isProxy(value)) return undefined;
  if (value instanceof Range || value instanceof Getter) return value;
  const children = listChildren(value);
  return children.length > 0 ? children : undefined;
}

function listChildren(value: object): Children {
  if (Array.isArray(value) || (ArrayBuffer.isView(value) && !(value instanceof DataView))) {
    const list = value as ArrayLike<unknown>;
    return { length: list.length, child: (at) => [String(at), list[at]] };
  }
  if (types.isMap(value)) {
    const entries = [...Map.prototype.entries.call(value)];
    return {
      length: entries.length,
      child: (at) => {
        const [key, inner] = entries[at] as [unknown, unknown];
        return isObject(key) ? [String(at), { key, value: inner }] : [previewValue(key), inner];
      },
    };
  }
  if (types.isSet(value)) {
    const members = [...Set.prototype.values.call(value)];
    return { length: members.length, child: (at) => [String(at), members[at]] };
  }
  const names = Reflect.ownKeys(value).filter(
    (name) => types.isNativeError(value) || Object.prototype.propertyIsEnumerable.call(value, name),
  );
  return {
    length: names.length,
    isObject: true,
    child: (at) => {
      const name = names[at] as string | symbol;
      const { get, value: inner } = Object.getOwnPropertyDescriptor(value, name) ?? {};
      return [String(name), get ? new Getter(() => get.call(value)) : inner];
    },
  };
}

/** A slice of a long list of children. */
class Range implements Children {
  readonly length: number;
  readonly from: number;
  readonly #whole: Children;
  constructor(of: Children, from: number, length: number) {
    this.#whole = of instanceof Range ? of.#whole : of;
    this.from = of instanceof Range ? of.from + from : from;
    this.length = length;
  }

  child(at: number): readonly [string, unknown] {
    return this.#whole.child(this.from + at);
  }
}

/** A getter, which runs only when the user expands it. */
class Getter implements Children {
  readonly length = 1;
  readonly #get: () => unknown;
  constructor(get: () => unknown) {
    this.#get = get;
  }

  child(): readonly [string, unknown] {
    return ['value', this.#get()];
  }
}

/** Holds the values that a client can expand, by reference number. */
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
    const children = getChildren(value);
    const variablesReference = children ? this.hold(value) : 0;
    if (children instanceof Range) return { name, value: '', variablesReference };
    if (children && value instanceof Getter)
      return { name, value: '(…)', type: 'getter', variablesReference };
    return { name, value: previewValue(value, children), type: getTypeName(value), variablesReference };
  }

  /** Returns `count` children from `start`. A count of 0 means all, grouped into ranges if there are many. */
  variables(reference: number, start = 0, count = 0): Variable[] {
    const children = getChildren(this.#held.get(reference));
    if (!children) return [];
    if (count === 0 && children.length > RANGE_SIZE) return this.#ranges(children);
    const end = count > 0 ? Math.min(start + count, children.length) : children.length;
    return Array.from({ length: Math.max(0, end - start) }, (_, at) =>
      this.variable(...children.child(start + at)),
    );
  }

  #ranges(children: Children): Variable[] {
    let size = RANGE_SIZE;
    while (children.length / size > RANGE_SIZE) size *= RANGE_SIZE;
    return Array.from({ length: Math.ceil(children.length / size) }, (_, at) => {
      const range = new Range(children, at * size, Math.min(size, children.length - at * size));
      return this.variable(`[${range.from} … ${range.from + range.length - 1}]`, range);
    });
  }
}

function isObject(value: unknown): value is object {
  return value !== null && (typeof value === 'object' || typeof value === 'function');
}
