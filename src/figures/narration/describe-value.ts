import type { Value } from '../../model/value.js';
import { truncate } from '../core/format-text.js';

/** Formats a state, message or decision for prose: `round 1, accepted (round 1, value 7)`. */
export function describeValue(value: Value): string {
  if (value === null) return 'none';
  if (Array.isArray(value)) return value.length === 0 ? 'empty' : `[${value.map(describeNested).join(', ')}]`;
  if (typeof value !== 'object') return value === '' ? "''" : String(value);
  const entries = Object.entries(value);
  return entries.length === 0
    ? 'empty'
    : entries.map(([name, inner]) => `${name} ${describeNested(inner as Value)}`).join(', ');
}

/** Formats a message as its type, with its fields in parentheses. */
export function describeMessage(message: Value): string {
  const { type, ...fields } = message as { readonly type: string; readonly [name: string]: Value };
  return Object.keys(fields).length === 0 ? type : `${type}(${describeValue(fields)})`;
}

/**
 * Formats a short arrow label from a message's type and the primitive fields that fit: `Collect 1` for `{
 * type: 'Collect', round: 1 }`.
 */
export function messageLabel(message: Value): string {
  const { type, ...fields } = message as { readonly type: string; readonly [name: string]: Value };
  let label = truncate(type, MAX_LENGTH);
  let separator = ' ';
  for (const field of Object.values(fields)) {
    if (field === null || typeof field === 'object') continue;
    const longer = label + separator + String(field);
    if (longer.length > MAX_LENGTH) break;
    [label, separator] = [longer, ', '];
  }
  return label;
}

const MAX_LENGTH = 16;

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
