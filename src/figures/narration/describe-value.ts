import type { Value } from '../../model/values/value.js';
import { quoteString } from '../../util/text/format-text.js';
import { truncate } from '../core/format-text.js';
import { isPlain } from '../core/theme.js';

/** The words and signs with which figures show a boolean, null, an empty list, or no value at all. */
const RESERVED = /^(true|false|null|undefined|NaN|none|nothing|empty|[–†])$/;
/** Text that reads as a list, a record or a quotation, or as the start of one, or whose ends cannot be seen. */
const STRUCTURED = /^['"\s]|\s$|, |^[[({](.*[\])}]|[^\])}]*)$/s;
/** The words that `condenseCertificates` puts in place of signatures. */
const SIGNERS = /^(signed )?by /;

/**
 * Formats a single value so that no other looks the same. A string is quoted if it could be read as something else, as '1' or 'true'
 * could, and ordinary words are not. Every story, diagram and summary prints its values through this function.
 */
function formatPrimitive(value: string | number | boolean | null): string {
  if (typeof value !== 'string') return value === null ? 'none' : String(value);
  // The empty string converts to a number too.
  const isAmbiguous =
    !Number.isNaN(Number(value)) || RESERVED.test(value) || (STRUCTURED.test(value) && !SIGNERS.test(value));
  return isAmbiguous ? quoteString(value) : value;
}

/** Formats a state, message or decision for prose: `round 1, accepted (round 1, value 7)`. */
export function describeValue(value: Value): string {
  if (value === null || typeof value !== 'object') return formatPrimitive(value);
  if (Array.isArray(value)) return value.length === 0 ? 'empty' : `[${value.map(describeNested).join(', ')}]`;
  const entries = Object.entries(value);
  return entries.length === 0
    ? '{}'
    : entries.map(([name, inner]) => `${name} ${describeNested(inner as Value)}`).join(', ');
}

/** Formats a message as its type, with its fields in parentheses. */
export function describeMessage(message: Value): string {
  const { type, ...fields } = message as { readonly type: string; readonly [name: string]: Value };
  return Object.keys(fields).length === 0 ? type : `${type}(${describeValue(fields)})`;
}

/**
 * Formats a short arrow label from a message's type and the primitive fields that fit, the round first as in a
 * space-time diagram: `Collect 1` for `{ type: 'Collect', round: 1 }`.
 */
export function messageLabel(message: Value): string {
  const { type, ...fields } = message as { readonly type: string; readonly [name: string]: Value };
  let label = truncate(type, MAX_LABEL_LENGTH);
  let separator = ' ';
  for (const [, field] of listFieldsRoundFirst(fields)) {
    if (field === null || typeof field === 'object') continue;
    const longer = label + separator + formatPrimitive(field);
    if (longer.length > MAX_LABEL_LENGTH) break;
    [label, separator] = [longer, ', '];
  }
  return label;
}

const MAX_LABEL_LENGTH = 16;

/** A changed field. `path` is like `leader.round`, or empty if the state is not an object. */
export interface Difference {
  readonly path: string;
  readonly before: Value;
  readonly after: Value;
  /** Whether the field was removed; `after` is then null. */
  readonly removed: boolean;
}

/** Lists the fields that differ between two states. */
export function diffStates(before: Value | undefined, after: Value | undefined, path = ''): Difference[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (!isRecord(before) || !isRecord(after)) {
    return [{ path, before: before ?? null, after: after ?? null, removed: after === undefined }];
  }
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) =>
    diffStates(before[key], after[key], path === '' ? key : `${path}.${key}`),
  );
}

/** Formats each changed field: `lasts 1 → 2`, `accepted none → (round 1, value 7)`. */
export function describeChanges(before: Value, after: Value): string[] {
  return diffStates(before, after).map(
    (place) =>
      `${place.path === '' ? '' : `${place.path} `}${describeNested(place.before)} → ${describeNested(place.after)}`,
  );
}

function isRecord(value: Value | undefined): value is { readonly [key: string]: Value } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Like `describeValue`, but puts a non-empty object in parentheses. */
export function describeNested(value: Value): string {
  return isRecord(value) && Object.keys(value).length > 0
    ? `(${describeValue(value)})`
    : describeValue(value);
}

/** The usual names of the field that numbers a protocol's rounds, most specific first. */
export const ROUND_FIELDS = ['round', 'ballot', 'term', 'view', 'epoch', 'attempt', 'proposalNumber', 'bal'];

export const listFields = (value: Value | undefined): [string, Value][] =>
  isPlain(value) ? (Object.entries(value) as [string, Value][]) : [];

/** The name of the field that holds the round of a message or log entry, if there is one. */
export const findRoundField = (value: Value): string | undefined =>
  isPlain(value) ? ROUND_FIELDS.find((name) => Object.hasOwn(value, name)) : undefined;

/** Lists the fields of an object, with the round first. */
export function listFieldsRoundFirst(value: Value): [string, Value][] {
  const round = findRoundField(value);
  return listFields(value).sort(([a], [b]) => Number(b === round) - Number(a === round));
}

/**
 * Reads a field by its path (`acceptor.promised`) or its name. Because `together` nests the states of its roles,
 * a name is also looked up in nested objects, outermost first.
 */
export function readField(value: Value | undefined, path: string): Value | undefined {
  const child = (parent: Value | undefined, name: string) =>
    listFields(parent).find(([key]) => key === name)?.[1];
  for (let level = [value]; level.length > 0; level = level.flatMap(listFields).map(([, inner]) => inner)) {
    for (const one of level) {
      const found = path.split('.').reduce(child, one);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Formats a value without field names: `(1, tea)`, `[1, 2]`, `none`. */
export function formatCompact(value: Value): string {
  if (value === null || typeof value !== 'object') return formatPrimitive(value);
  if (Array.isArray(value)) return `[${value.map(formatCompact).join(', ')}]`;
  const parts = listFieldsRoundFirst(value).map(([, inner]) => formatCompact(inner));
  return parts.length === 1 ? (parts[0] as string) : `(${parts.join(', ')})`;
}
