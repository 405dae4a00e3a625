import { canonicalJson, NotAValue } from '../model/values/value.js';
import { ArgumentError } from '../util/arguments/errors.js';

/*
 * Widget state consists of JSON values with binary data at any depth. The widget protocol sends the binary data in
 * separate buffers, and their positions in `buffer_paths`.
 */

type Path = readonly (string | number)[];

/** An immutable, serialized copy of a state value. */
export interface Packed {
  /** The JSON part, without the bytes. */
  readonly data: unknown;
  readonly paths: readonly Path[];
  readonly buffers: readonly Uint8Array[];
  /** The canonical JSON. Two values are equal exactly if their text, paths and buffers are. */
  readonly text: string;
}

export interface StateMessage {
  readonly state: Record<string, unknown>;
  readonly buffer_paths: Path[];
  readonly buffers: Uint8Array[];
}

const MAX_DEPTH = 200;

/**
 * Validates and serializes `value`. `path` and `of` name it in errors, as in "loss of widget".
 *
 * @throws ArgumentError if it contains anything other than JSON values and Uint8Arrays
 */
export function pack(path: string, of: string, value: unknown): Packed {
  const paths: Path[] = [];
  const buffers: Uint8Array[] = [];
  const extractBytes = (inner: unknown, at: Path): unknown => {
    if (isBytes(inner)) {
      paths.push(at);
      buffers.push(Uint8Array.from(inner));
      return null;
    }
    // Deeper values are rejected below.
    if (at.length > MAX_DEPTH || !isContainer(inner)) return inner;
    if (Array.isArray(inner)) return inner.map((each, i) => extractBytes(each, [...at, i]));
    return Object.fromEntries(
      Object.entries(inner).map(([key, each]) => [key, extractBytes(each, [...at, key])]),
    );
  };
  const json = extractBytes(value, []);
  try {
    return { text: canonicalJson(json, path), data: JSON.parse(JSON.stringify(json)), paths, buffers };
  } catch (error) {
    if (!(error instanceof NotAValue)) throw error;
    throw new ArgumentError(
      `${error.path} of ${of} is ${error.problem}. A widget can only hold null, booleans, finite numbers, ` +
        'strings, arrays, plain objects, and bytes (Uint8Array).',
    );
  }
}

/** Deserializes a value and freezes everything but its binary data. */
export function unpack({ data, paths, buffers }: Packed): unknown {
  const holder = { value: structuredClone(data) };
  const pathsInHolder = paths.map((path) => ['value', ...path]);
  putBytes(holder, pathsInHolder, buffers);
  return deepFreeze(holder.value);
}

export function isSamePacked(a: Packed, b: Packed): boolean {
  return (
    a.text === b.text &&
    JSON.stringify(a.paths) === JSON.stringify(b.paths) &&
    a.buffers.every((bytes, i) => sameBytes(bytes, b.buffers[i]))
  );
}

/** Combines values by key into the fields of one protocol message. */
export function toStateMessage(values: Iterable<readonly [string, Packed]>): StateMessage {
  const all = [...values];
  return {
    state: Object.fromEntries(all.map(([key, { data }]) => [key, data])),
    buffer_paths: all.flatMap(([key, { paths }]) => paths.map((path) => [key, ...path])),
    buffers: all.flatMap(([, { buffers }]) => buffers),
  };
}

/** Inserts `buffers` into `state` at `paths`. Invalid paths are ignored. */
export function putBytes(state: object, paths: unknown, buffers: readonly Uint8Array[]): void {
  for (const [i, path] of (Array.isArray(paths) ? paths : []).entries()) {
    const bytes = buffers[i];
    if (!bytes || !Array.isArray(path) || path.length === 0) continue;
    const keys = path.map(String);
    const last = keys.pop() as string;
    let place: unknown = state;
    for (const step of keys) {
      place = isContainer(place) && Object.hasOwn(place, step) ? (place as never)[step] : undefined;
    }
    if (isContainer(place) && last !== '__proto__') Object.assign(place, { [last]: Uint8Array.from(bytes) });
  }
}

/** Works across realms, since a cell may run in its own. */
function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** Tests for an array or a plain object. */
function isContainer(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
}

function sameBytes(a: Uint8Array, b: Uint8Array | undefined): boolean {
  return b !== undefined && a.length === b.length && a.every((byte, i) => byte === b[i]);
}

function deepFreeze(value: unknown): unknown {
  if (!isContainer(value)) return value;
  for (const inner of Object.values(value)) deepFreeze(inner);
  return Object.freeze(value);
}
