/* The summary of an array or an object that holds values of the library, such as a list of samples or the result of `verify`. */
import { getKernel } from '../../jupyter/kernel-bridge.js';
import { formatCount } from '../../util/text/format-text.js';
import { isPlainObject, listFields } from './recognize.js';
import { formatAccess, type Line, mergeCaveats, type Summary } from './summary.js';

type FindSummary = (value: unknown) => Summary | undefined;

/** A field, by the code that leads to it. */
interface Part {
  readonly path: string;
  readonly value: unknown;
  readonly summary: Summary | undefined;
}

const MAX_ITEMS = 12;
/** A larger or deeper object is not searched, so that showing a user's own data stays fast. */
const MAX_FIELDS = 30;
const MAX_DEPTH = 3;

/** An array of the user's own rows gets no summary, because the kernel shows it as a table. */
export const summarizeArray = (array: readonly unknown[], find: FindSummary): Summary | undefined =>
  listItems(array, find) ??
  (array.length > MAX_FIELDS || array.every(isPlainObject) ? undefined : summarizeObject(array, find));

/** Lists the first items, if each has a summary, and the caveats of all. */
function listItems(array: readonly unknown[], find: FindSummary): Summary | undefined {
  if (find(array[0]) === undefined || listFields(array).length !== array.length) return undefined;
  const parts: Part[] = [];
  for (const [i, value] of array.entries()) {
    const summary = find(value);
    if (summary === undefined) return undefined;
    parts.push({ path: `[${i}]`, value, summary });
  }
  const omitted = parts.slice(MAX_ITEMS);
  const caveats = omitted.flatMap(({ path, summary }) =>
    (summary?.caveats ?? []).flatMap((text) => (text === false ? [] : [[path, text] as const])),
  );
  return {
    lines: [
      ...parts.slice(0, MAX_ITEMS).flatMap(formatPart),
      omitted.length > 0 && `… and ${formatCount(omitted.length)} more.`,
    ],
    caveats: mergeCaveats(caveats, 'items'),
    next: '`show(x[0])` shows one item, and says what to do with it.',
  };
}

/** Lists every field, if any has a summary. The others are printed. */
export function summarizeObject(value: unknown, find: FindSummary): Summary | undefined {
  const parts = listParts(value, '', MAX_DEPTH, find);
  const first = parts?.find(({ summary }) => summary);
  if (!parts || !first) return undefined;
  return {
    lines: parts.flatMap(formatPart),
    next: `\`show(x${first.path})\` shows that field, and says what to do with it.`,
  };
}

/** Undefined if the value holds nothing with a summary, or has a field that cannot be listed. */
function listParts(value: unknown, prefix: string, depth: number, find: FindSummary): Part[] | undefined {
  const isList = Array.isArray(value);
  if (depth === 0 || !(isList ? value.length <= MAX_FIELDS : isPlainObject(value))) return undefined;
  const fields = listFields(value as object);
  if (fields.length > MAX_FIELDS) return undefined;
  const parts: Part[] = [];
  for (const field of fields) {
    const { value: inner, get } = Object.getOwnPropertyDescriptor(value, field) as PropertyDescriptor;
    // A getter is the user's code, which showing its object must not run.
    if (get || typeof field !== 'string') return undefined;
    const path = prefix + (isList && /^\d+$/.test(field) ? `[${field}]` : formatAccess(field));
    const summary = find(inner);
    const nested = summary ? undefined : listParts(inner, path, depth - 1, find);
    parts.push(...(nested ?? [{ path, value: inner, summary }]));
  }
  return parts.some(({ summary }) => summary) ? parts : undefined;
}

function formatPart({ path, value, summary }: Part): Line[] {
  const label = `${path.replace(/^\./, '')}: `;
  if (!summary) return [label + (getKernel()?.inspect?.(value) ?? JSON.stringify(value))];
  const [first = '', ...rest] = [...summary.lines, ...(summary.caveats ?? [])].filter(
    (line) => line !== false,
  );
  return [addPrefix(label, first), ...rest.map((line) => addPrefix('    ', line))];
}

const addPrefix = (prefix: string, line: Line): Line =>
  typeof line === 'string' ? prefix + line.replaceAll('\n', '\n    ') : [prefix + line[0], line[1], line[2]];
