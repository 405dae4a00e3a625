/*
 * Argument validation. Each check returns the value with a narrower type, or throws an ArgumentError. `what` names the
 * argument in the message: an identifier ('trials'), an identifier and its owner ('every of gossip'), or a capitalized phrase.
 */
import { ArgumentError } from './errors.js';

/** Describes any value briefly for an error message. Never throws. It shortens text, so do not use it for a path. */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') return `'${value.length > 60 ? `${value.slice(0, 57)}...` : value}'`;
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'object' && value !== null) {
    if (Array.isArray(value)) return `an array of length ${value.length}`;
    const name = (value as { constructor?: { name?: unknown } }).constructor?.name;
    if (typeof name !== 'string' || name === 'Object') return 'an object';
    return `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`;
  }
  return Object.is(value, -0) ? '-0' : String(value);
}

/** Puts a leading identifier in backticks, because names such as `at` and `from` would otherwise read as prose. */
const quoteName = (what: string): string => what.replace(/^[a-z][\w.[\]]*(?= of |$)/, '`$&`');

/** Creates the error "`what` must be `expected`, but is `value`.", followed by an optional hint. */
export const invalidArgument = (what: string, expected: string, value: unknown, hint = ''): ArgumentError =>
  new ArgumentError(
    `${quoteName(what)} must be ${expected}, but is ${formatValue(value)}. ${hint}`.trimEnd(),
  );

/** Checks for an integer from `min` to `max`, inclusive. */
export function checkInteger(
  what: string,
  value: unknown,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  throw invalidArgument(what, `a whole number ${range}`, value);
}

/** Checks for a finite number from `min` to `max`, inclusive. */
export function checkNumber(what: string, value: unknown, min: number, max = Infinity): number {
  if (typeof value === 'number' && Number.isFinite(value) && value >= min && value <= max) return value;
  const range = max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`;
  throw invalidArgument(what, `a number ${range}`, value);
}

/** Says how to write a value that looks like a percentage, such as 20 or '20%', as a fraction. Otherwise empty. */
export function suggestFraction(value: unknown): string {
  const isText = typeof value === 'string' && /^[\d.]+ ?%$/.test(value);
  const percentage = isText ? Number.parseFloat(value) : value;
  // A number just above 1 is more likely a sum or a ratio.
  if (typeof percentage !== 'number' || !(percentage >= (isText ? 0 : 2) && percentage <= 100)) return '';
  return `For ${percentage}%, write ${Number((percentage / 100).toPrecision(12))}.`;
}

/** Checks for a number from 0 to 1, and suggests the fraction if the value looks like a percentage. */
export function checkProbability(what: string, value: unknown): number {
  if (typeof value === 'number' && value >= 0 && value <= 1) return value;
  throw invalidArgument(what, 'a number from 0 to 1', value, suggestFraction(value));
}

export function checkNumberAbove(what: string, value: unknown, bound: number): number {
  if (typeof value === 'number' && Number.isFinite(value) && value > bound) return value;
  throw invalidArgument(what, `a number above ${bound}`, value);
}

export function checkString(what: string, value: unknown): string {
  if (typeof value === 'string' && value !== '') return value;
  throw invalidArgument(what, 'a non-empty string', value);
}

export function checkBoolean(what: string, value: unknown): boolean {
  if (typeof value === 'boolean') return value;
  throw invalidArgument(what, 'true or false', value);
}

export function checkChoice<Choice extends string>(
  what: string,
  value: unknown,
  choices: readonly Choice[],
): Choice {
  if (choices.includes(value as Choice)) return value as Choice;
  throw invalidArgument(what, `one of ${choices.join(', ')}`, value);
}

/** @param signature completes "must be a function", such as 'from a state to a boolean' */
export function checkFunction(what: string, value: unknown, signature: string): void {
  if (typeof value !== 'function') throw invalidArgument(what, `a function ${signature}`, value);
}

export function checkArray(what: string, value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value as unknown[];
  throw invalidArgument(what, 'an array', value);
}

/** An object whose fields have not been checked yet. */
export type Fields = { readonly [name: string]: unknown };

/** Tests for an object that is neither null nor an array. */
export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The entries of a Map or a Set are not fields, so one would be read as an empty object. */
const hasFields = (value: unknown): value is Fields =>
  isRecord(value) && !(value instanceof Map || value instanceof Set);

/** @param expected completes "must be", such as 'an object of functions by name' */
export function checkRecord(what: string, value: unknown, expected: string): Fields {
  if (hasFields(value)) return value;
  throw invalidArgument(what, expected, value);
}

/** Checks for an object whose keys are all in `allowed`. */
export function checkOptionNames(what: string, options: unknown, allowed: readonly string[]): Fields {
  const owner = (): string => (what.includes(' of ') ? quoteName(what) : what);
  if (!hasFields(options)) {
    throw new ArgumentError(
      `${owner()} takes its options as an object, but was given ${formatValue(options)}.`,
    );
  }
  for (const key of Object.keys(options)) {
    if (allowed.includes(key)) continue;
    throw new ArgumentError(`${owner()} has no option '${key}': it takes ${allowed.join(', ') || 'none'}.`);
  }
  return options;
}
