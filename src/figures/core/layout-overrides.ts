import { checkArray, checkOptionNames, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { PlotlyPart } from './figure-types.js';
import { LAYOUT_SCHEMA } from './layout-schema.js';
import { deepMerge, INK, isPlain } from './theme.js';

const LISTS = ['annotations', 'shapes'];

/** Returns a validated copy of a user's layout. Plotly itself silently ignores what it does not understand. */
export function parseLayout(layout: unknown): Record<string, unknown> {
  return parseObject('layout', layout, LAYOUT_SCHEMA);
}

function parseObject(path: string, given: unknown, schema: PlotlyPart): Record<string, unknown> {
  checkOptionNames(path, given, Object.keys(schema));
  const entries = Object.entries(given as object).filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    entries.map(([key, value]) => [key, parseValue(`${path}.${key}`, key, value, schema[key])]),
  );
}

function parseValue(path: string, key: string, value: unknown, schema: unknown): unknown {
  if (isPlain(schema)) {
    if (LISTS.includes(key))
      return checkArray(path, value).map((item, i) => parseObject(`${path}[${i}]`, item, schema));
    // Plotly for Python accepts this shorthand; plotly.js does not.
    return parseObject(path, key === 'title' && typeof value === 'string' ? { text: value } : value, schema);
  }
  if (schema === 'array') return [...checkArray(path, value)];
  const type = schema === 'color' ? 'string' : schema;
  const valid = Array.isArray(schema) ? schema.includes(value) : type === 'any' || typeof value === type;
  if (valid && !Number.isNaN(value)) return value;
  const expected = Array.isArray(schema)
    ? `one of ${schema.map(formatValue).join(', ')}`
    : `a ${schema === 'any' ? 'value' : schema}`;
  throw new ArgumentError(`\`${path}\` must be ${expected}, but is ${formatValue(value)}.`);
}

/** Merges a user's layout into ours. Annotations and shapes are added, because ours are the labels and cells. */
export function applyLayout(base: PlotlyPart, overrides: PlotlyPart): PlotlyPart {
  // The theme sets these colours explicitly, so plotly would not let them inherit.
  const layout = { ...recolour(base, readPart(overrides, 'font').color, (key) => key === 'color') };
  for (const axis of ['xaxis', 'yaxis']) {
    const { color, tickvals } = readPart(overrides, axis);
    if (color !== undefined)
      layout[axis] = recolour(readPart(layout, axis), color, (key) => key.endsWith('color'));
    if (tickvals !== undefined) layout[axis] = { ...readPart(layout, axis), tickmode: 'array' };
  }
  const lists = LISTS.filter((key) => key in overrides).map((key) => [
    key,
    [...readList(layout, key), ...readList(overrides, key)],
  ]);
  return deepMerge(layout, { ...overrides, ...Object.fromEntries(lists) }) as PlotlyPart;
}

function recolour(part: PlotlyPart, colour: unknown, applies: (key: string) => boolean): PlotlyPart {
  return colour === undefined
    ? part
    : mapLeaves(part, (value, key) => (value === INK && applies(key) ? colour : value));
}

/** Copies plain data, transforming each primitive. The items of an array have the array's key. */
export function mapLeaves<Data>(
  data: Data,
  transform: (value: unknown, key: string, parent: string) => unknown,
  key = '',
  parent = '',
): Data {
  if (Array.isArray(data)) return data.map((item) => mapLeaves(item, transform, key, parent)) as Data;
  if (!isPlain(data) || ArrayBuffer.isView(data)) return transform(data, key, parent) as Data;
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, mapLeaves(value, transform, name, key)]),
  ) as Data;
}

export const readPart = (part: PlotlyPart, key: string): PlotlyPart => (part[key] ?? {}) as PlotlyPart;

export const readList = (part: PlotlyPart, key: string): readonly PlotlyPart[] =>
  (part[key] ?? []) as readonly PlotlyPart[];

/** The attribute with which a user's layout places or formats the ticks of an axis, if any. */
export function findTickOverride(layout: PlotlyPart, axis: string): string | undefined {
  return Object.keys(readPart(layout, axis)).find((key) =>
    /^(tick(mode|vals|text|0|format|prefix|suffix)|dtick|nticks|exponentformat)$/.test(key),
  );
}
