/*
 * Engines sort the keys of every object, so that equal states are stored once. A real program keeps them in insertion order.
 * A handler that can tell the difference, for example by breaking a tie with `Object.entries`, may hide a bug from the engines.
 */

import { formatList } from '../../util/text/format-text.js';
import type { Effect } from '../event.js';
import type { Value } from '../values/value.js';
import type { HandlerResult } from './handler-result.js';

type Entries = { [key: string]: Value };

/** A deep copy with the keys of every object reversed. Integer keys stay in place: JavaScript always sorts them. */
export function reverseKeys(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const list: Value[] = [];
    for (const item of value) list.push(reverseKeys(item));
    return list;
  }
  const keys = Object.keys(value);
  let copy: Entries = {};
  for (let i = keys.length - 1; i >= 0; i--) {
    const key = keys[i] as string;
    const item = reverseKeys((value as Entries)[key] as Value);
    // Assigning to __proto__ would add no entry.
    if (key === '__proto__') copy = { ...copy, [key]: item };
    else copy[key] = item;
  }
  return copy;
}

/** Tests whether two handler results differ only in rounding and in the order of independent effects. */
export function areEquivalent(a: HandlerResult, b: HandlerResult, node: number, fifo: boolean): boolean {
  const normalize = ({ state, decisions, effects }: HandlerResult): unknown => {
    const sequences: { [name: string]: Effect[] } = {};
    for (const effect of effects) {
      const name = nameSequence(effect, node, fifo);
      sequences[name] ??= [];
      sequences[name].push(effect);
    }
    return [state, decisions, sequences];
  };
  return areClose(normalize(a), normalize(b));
}

/** Effects whose relative order matters get the same name. */
function nameSequence(effect: Effect, node: number, fifo: boolean): string {
  if (effect.action === 'toss') return 'toss';
  if (effect.action !== 'send') return `timer ${effect.name}`;
  if (fifo || effect.to === node) return `send ${effect.to}`;
  const round = (_: string, item: unknown): unknown =>
    typeof item === 'number' && !Number.isInteger(item) ? Number(item.toPrecision(9)) : item;
  return `send ${effect.to} ${JSON.stringify(effect.message, round)}`;
}

/** Deep equality that tolerates rounding: a floating-point sum over `Object.values` depends on the order in its last bits. */
function areClose(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a === 'number' && typeof b === 'number') {
    return !(Number.isInteger(a) && Number.isInteger(b)) && Math.abs(a - b) <= 1e-12 * Math.abs(a);
  }
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const keys = Object.keys(a);
  return (
    Array.isArray(a) === Array.isArray(b) &&
    keys.length === Object.keys(b).length &&
    keys.every((key) => areClose((a as Entries)[key], (b as Entries)[key]))
  );
}

const ADVICE =
  'Quorumlab sorts keys after each step, while a real program keeps insertion order, so this result may hide a bug. ' +
  'Sort the keys in the handler, or keep the order in an array.';

/** Formats the warning about handlers that depend on key order. Returns null if there are none. */
export function formatKeyOrderWarning(handlers: Iterable<string> = []): string | null {
  const names = [...handlers].sort().map((name) => `'${name}'`);
  if (names.length === 0) return null;
  const subject = names.length === 1 ? `handler ${names[0]} depends` : `handlers ${formatList(names)} depend`;
  return `The ${subject} on the order of object keys. ${ADVICE}`;
}

/** Extracts the key-order part, which comes first, from a sample's warning. Returns null if there is none. */
export function extractKeyOrderWarning(warning = ''): string | null {
  const at = warning.indexOf(ADVICE);
  return at < 0 ? null : warning.slice(0, at + ADVICE.length);
}
