/*
 * Finds the open parts of an answer: the fields and elements of its result that are still `todo()`.
 * An open part counts as a wrong one, so it earns nothing, and the other parts keep their credit.
 */
import { type Fields, isRecord } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { type Finding, ignoreRejection, NOT_STARTED, NotStarted, passes } from './feedback.js';
import { extendHeadline } from './message-parts.js';
import { withStandIns } from './stand-ins.js';

/** Takes the place of an open part in a result. */
export const OPEN = Symbol('todo()');

const MAX_OPEN_PARTS = 1000;

export const hasParts = (value: unknown): value is Fields =>
  Array.isArray(value) || (isRecord(value) && Object.getPrototypeOf(value) === Object.prototype);

/** Lists the values in nested arrays and plain objects. An empty one is a value itself. */
export const listLeaves = (value: unknown): unknown[] =>
  hasParts(value) && Object.keys(value).length > 0 ? Object.values(value).flatMap(listLeaves) : [value];

/** Copies an array or a plain object, with each part converted. */
export function mapParts(value: Fields, convert: (part: unknown, key: string) => unknown): Fields {
  const parts = Object.entries(value).map(([key, part]) => [key, convert(part, key)]);
  const copy = Object.fromEntries(parts);
  return Array.isArray(value) ? Object.assign(new Array(value.length), copy) : copy;
}

/**
 * Calls an answer, and returns its result with {@link OPEN} for each `todo()`. The whole result is open if a `todo()` is
 * anything other than a part of it, such as a statement or an operand.
 */
export function callWithOpenParts(answer: (...given: never[]) => unknown, ...given: unknown[]): unknown {
  const call = (copy: readonly unknown[]): unknown => ignoreRejection(answer(...(copy as never[])));
  // The answer may change its arguments before it throws. Callbacks cannot be copied, and must not be called again.
  const saved = attempt(() => structuredClone(given));
  try {
    return call(given);
  } catch (error) {
    if (!(error instanceof NotStarted)) throw error;
  }
  if (saved === OPEN) return OPEN;
  const repeat = (count: number, isBlank: boolean): unknown =>
    withStandIns({ count, isBlank }, () => call(structuredClone(saved)));
  return attempt(() => {
    const marked = repeat(MAX_OPEN_PARTS, false);
    const count = listLeaves(marked).filter((leaf) => typeof leaf === 'symbol').length;
    // The second call throws if it reaches a `todo()` that the result does not show.
    return count > 0 && hasParts(marked) ? markOpenParts(marked, repeat(count, true)) : OPEN;
  });
}

function attempt<Result>(compute: () => Result): Result | typeof OPEN {
  let result: Result | typeof OPEN = OPEN;
  passes(() => {
    result = compute();
    return true;
  });
  return result;
}

/** A part is also open if it changes with the stand-in, as `part ? 1 : 0` does. */
function markOpenParts(marked: unknown, blank: unknown): unknown {
  if (!hasParts(marked) || !hasParts(blank)) return isSame(marked, blank) ? marked : OPEN;
  return mapParts(marked, (part, key) => markOpenParts(part, blank[key]));
}

function isSame(first: unknown, second: unknown): boolean {
  if (typeof first === 'symbol' || typeof first !== typeof second) return false;
  // Each call creates its own functions.
  if (typeof first === 'function') return true;
  if (!isObject(first) || !isObject(second)) return Object.is(first, second);
  const [firsts, seconds] = [listContents(first), listContents(second)];
  return firsts.length === seconds.length && firsts.every((part, i) => isSame(part, seconds[i]));
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const listContents = (value: object): unknown[] =>
  value instanceof Map || value instanceof Set ? [...value] : Object.entries(value).flat();

/**
 * Returns the parts that a check has collected with {@link callWithOpenParts}, with undefined for each that is open or
 * left out. Returns null if all are left out.
 *
 * @throws NotStarted if `result` has a `todo()`, and none of these parts is answered
 */
export function selectAnswered(result: unknown, keys: readonly (string | number)[]): unknown[] | null {
  const hasTodo = (part: unknown): boolean => attempt(() => listLeaves(part).includes(OPEN)) === true;
  const parts = keys.map((key) => (isObject(result) ? (result as Fields)[key] : undefined) ?? undefined);
  const answered = parts.map((part) => (hasTodo(part) ? undefined : part));
  if (answered.some((part) => part !== undefined)) return answered;
  if (hasTodo(result)) throw new NotStarted(NOT_STARTED);
  return null;
}

/**
 * Like {@link selectAnswered}, for a list of `length` parts. Returns null if `result` is no such list, or an answered
 * part is not valid.
 */
export function selectAnsweredItems<Item>(
  result: unknown,
  length: number,
  isValid: (item: unknown) => boolean,
): (Item | undefined)[] | null {
  const items = selectAnswered(result, [...new Array(length).keys()]);
  const isList = Array.isArray(result) && result.length <= length;
  return isList && items?.every((item) => item === undefined || isValid(item)) ? (items as Item[]) : null;
}

export const describeOpenParts = (names: readonly string[]): string =>
  `Not answered yet: ${formatList(names)}.`;

/** Adds the names of the open parts to the finding on the others. Without a `fault`, the others are right. */
export function reportOpenParts(names: readonly string[], fault: Finding | undefined): Finding {
  const found: Finding = fault ?? {
    verdict: 'wrong',
    message: 'The parts that you have answered are right.',
    incomplete: true,
  };
  return names.length === 0
    ? found
    : { ...found, message: extendHeadline(found.message, describeOpenParts(names)) };
}
