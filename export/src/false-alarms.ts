/** Plotly's validator rejects some forms that plotly draws, because it runs without the step that rewrites them. */
import type { PlotlyPart } from './figure-types.js';

/** A finding of `Plotly.validate`. */
export interface Finding {
  readonly code: string;
  readonly container: string;
  readonly trace: number | null;
  /** The keys that lead to the attribute. A finding about a whole trace has an empty string. */
  readonly path: readonly (string | number)[] | '';
  readonly msg: string;
}

/** Values that plotly applies, after the pattern of their attributes' names. */
const ACCEPTED: readonly (readonly [key: RegExp, value: RegExp])[] = [
  [/^(xaxis|xref)$/, /^x1( domain)?$/],
  [/^(yaxis|yref)$/, /^y1( domain)?$/],
  [/^(anchor|overlaying)$/, /^[xy]1$/],
  [/^scene$/, /^scene1$/],
  [/^coloraxis$/, /^coloraxis([2-9]|[1-9]\d+)?$/],
];

/** Plotly centres a marker's text in the direction that is left out. */
const HALF_POSITION = /^(top|middle|bottom|left|center|right)$/;

/** Renames `xaxis1` to `xaxis`, as plotly does, so that the validator checks its attributes. */
export function renameFirstAxes(layout: PlotlyPart): PlotlyPart {
  const rename = (key: string): string =>
    /^([xy]axis|scene)1$/.test(key) && !layout[key.slice(0, -1)] ? key.slice(0, -1) : key;
  return Object.fromEntries(Object.entries(layout).map(([key, value]) => [rename(key), value]));
}

/** Whether plotly applies the attribute all the same. `part` is the trace or the layout that has it. */
export function isFalseAlarm({ code, path }: Finding, part: PlotlyPart): boolean {
  const value = [...path].reduce<unknown>((outer, key) => (outer as PlotlyPart | null)?.[key], part);
  if (isBase64Array(value)) return code === 'array' || code === 'value';
  if (code !== 'value' || typeof value !== 'string') return false;
  const name = String(path.at(-1));
  if (path[0] === 'textposition')
    return String(part.type ?? 'scatter').startsWith('scatter') && HALF_POSITION.test(value);
  return ACCEPTED.some(([key, accepted]) => key.test(name) && accepted.test(value));
}

/** Plotly for Python writes an array of numbers in this form. */
const isBase64Array = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'dtype' in value && 'bdata' in value;
