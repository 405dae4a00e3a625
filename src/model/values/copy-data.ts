/** Copies and checks the data that the handlers of a `machine` receive and send. */

import { HandlerMistake } from '../step/handler-mistakes.js';
import { chargeCopy } from '../step/step-limits.js';
import {
  formatPath,
  freezeCanonical,
  isCanonicalPrimitive,
  NotAValue,
  type Path,
  rejectHiddenProperties,
} from './freeze-canonical.js';
import { deepCopy } from './value.js';

export type Fields = { [field: string]: unknown };

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/**
 * Returns a mutable copy in which no part occurs twice.
 *
 * @param name the value's name in errors
 * @param copies collects the new objects, each before its parts
 * @throws HandlerMistake if the value is not plain data
 */
export function copyData(value: unknown, name: string, copies: object[] | null = null): unknown {
  const copy = tryCopy(value, 0, copies);
  return copy === undefined ? asMistake(() => deepCopy(freezeCanonical(value, name))) : copy;
}

/** Copies a value that the user's code has made, which may have properties that a copy would lose. */
export function copyOwnData(value: unknown, name: string): unknown {
  const copy = copyData(value, name);
  asMistake(() => rejectHiddenProperties(value, name));
  const accessor = findAccessor(value);
  if (accessor !== undefined) throw new HandlerMistake(describeAccessor([name, ...accessor]));
  return copy;
}

export function asMistake<Result>(check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    throw error instanceof NotAValue ? new HandlerMistake(error.message) : error;
  }
}

const { __lookupGetter__: lookUpGetter } = Object.prototype as { __lookupGetter__(key: string): unknown };

/** Finds a getter in a value that is otherwise plain data. A setter without a getter reads as undefined, which is not. */
export function findAccessor(value: unknown): Path | undefined {
  if (!isObject(value)) return undefined;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const rest = findAccessor(value[i]);
      if (rest !== undefined) return [i, ...rest];
    }
    return undefined;
  }
  for (const key of Object.keys(value)) {
    const rest = lookUpGetter.call(value, key) === undefined ? findAccessor(value[key]) : [];
    if (rest !== undefined) return [key, ...rest];
  }
  return undefined;
}

export const describeAccessor = (path: Path): string =>
  `${formatPath(path)} is a getter or setter, but states, messages and inputs are plain data, so only its current value would be kept. ` +
  'Use a helper function instead, such as countVotes(me).';

/** Deeper values are rare, and may be circular. */
export const MAX_COPY_DEPTH = 32;

/**
 * Copies the usual values quickly. Returns undefined for any other, which `freezeCanonical` then accepts or describes.
 * It makes no call for a string or an integer, because the grader's sandbox interprets it.
 */
function tryCopy(value: unknown, depth: number, copies: object[] | null): unknown {
  if (typeof value !== 'object' || value === null)
    return value === 0 || isCanonicalPrimitive(value) ? value : undefined;
  if (depth > MAX_COPY_DEPTH) return undefined;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Array.prototype) {
    const items = value as readonly unknown[];
    const { length } = items;
    chargeCopy(length);
    const copy: unknown[] = [];
    copies?.push(copy);
    for (let i = 0; i < length; i++) {
      const given = items[i];
      const isPlain = typeof given === 'number' ? (given | 0) === given : typeof given === 'string';
      const item = isPlain ? given : tryCopy(given, depth + 1, copies);
      if (item === undefined) return undefined;
      copy[i] = item;
    }
    return copy;
  }
  if (prototype !== Object.prototype) return undefined;
  // Spreading objects of many shapes is slower than this loop.
  const copy: Fields = {};
  copies?.push(copy);
  const fields = Object.keys(value);
  for (let i = 0; i < fields.length; i++) {
    const field = fields[i] as string;
    const given = (value as Fields)[field];
    const isPlain = typeof given === 'number' ? (given | 0) === given : typeof given === 'string';
    const part = isPlain ? given : tryCopy(given, depth + 1, copies);
    // An assignment to __proto__ would add no entry.
    if (part === undefined || field === '__proto__') return undefined;
    copy[field] = part;
  }
  chargeCopy(fields.length);
  return copy;
}
