/** Values as MIME bundles. */
import { inspect } from 'node:util';
import { getDisplayMethod, type MimeBundle } from '../contract.js';
import { type Content, isRecord } from '../protocol/wire-format.js';
import { inferRichBundle } from './rich-display.js';

/** How many characters of a value's text are shown: `globalThis` has half a million. */
const SHOWN = 100_000;

/** The first half of a character that is two of JavaScript's. */
const HALF_AT_END = /[\uD800-\uDBFF]$/;

/** MIME types whose value is JSON, as notebooks are saved. All others have text. */
const IS_JSON = /^application\/(.*\+)?json$/;

/** The text of a value that has no display of its own. */
export function inspectText(value: unknown): string {
  const text = inspect(value, { colors: false, depth: 4, maxArrayLength: 100, breakLength: 100 });
  if (text.length <= SHOWN) return text;
  const end = text.lastIndexOf('\n', SHOWN);
  const shown = text.slice(0, end > 0 ? end : SHOWN).replace(HALF_AT_END, '');
  const more = (text.length - shown.length).toLocaleString('en');
  return `${shown}\n… and ${more} characters more, which console.dir(…, { depth: 4 }) prints`;
}

/** How `value` is shown, in a form that can be sent. */
export async function toMimeBundle(value: unknown): Promise<MimeBundle> {
  const own = getDisplayMethod(value);
  return own
    ? serializeBundle(await own())
    : serializeBundle({ ...inferRichBundle(value), 'text/plain': inspectText(value) });
}

/** `bundle` with bytes as base64; refuses what is no bundle or cannot be sent. */
export function serializeBundle(bundle: unknown): MimeBundle {
  const entries: [string, unknown][] = [];
  for (const [type, value] of Object.entries(
    requireObject('A MIME bundle', bundle, "{ 'text/plain': '…' }"),
  )) {
    if (value !== undefined)
      entries.push([type, IS_JSON.test(type) ? cloneAsJson(type, value) : text(type, value)]);
  }
  return Object.fromEntries(entries);
}

/** Text, or bytes as base64. */
function text(type: string, value: unknown): string {
  if (typeof value === 'string') return value;
  if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
  // As notebooks are saved: in lines.
  if (Array.isArray(value) && value.every((line) => typeof line === 'string')) return value.join('');
  throw new TypeError(`What is shown as ${type} must be a string, not ${inspectShort(value)}.`);
}

/** `value`, if it is an object like `example`: Jupyter's programs fail at anything else. */
export function requireObject(what: string, value: unknown, example: string): Content {
  if (isRecord(value)) return value;
  throw new TypeError(`${what} must be an object like ${example}, not ${inspectShort(value)}.`);
}

/** Checked here, where the cell that made it can be told, and not when it is sent. */
export function cloneAsJson(what: string, value: unknown): unknown {
  try {
    // What JSON would leave out or change is changed now, and once.
    return JSON.parse(JSON.stringify(value) ?? 'null');
  } catch (error) {
    throw new TypeError(`This ${what} cannot be written as JSON: ${(error as Error).message}`);
  }
}

function inspectShort(value: unknown): string {
  return inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY, maxStringLength: 60 });
}
