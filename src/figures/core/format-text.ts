/** Text formatting for axes, labels, captions and alt text. */

import { lookUp, QUANTITIES } from '../../experiments/wording.js';
import type { System } from '../../model/system.js';
import { formatPercent, formatShortPercent, roundSignificant } from '../../util/text/format-text.js';

/** Plotly interprets some HTML, so user text must be escaped. It would show `&quot;` literally. */
export function escapeMarkup(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;').replace(/"/g, '&#34;');
}

/** Escapes text and converts its line breaks for plotly. */
export function escapeLines(text: string): string {
  return escapeMarkup(text).replace(/\n/g, '<br>');
}

/** Undoes {@link escapeMarkup}. */
export function unescapeMarkup(markup: string): string {
  const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', '#34': '"' };
  return markup.replace(/&(#?\w+);/g, (whole, name: string) => entities[name] ?? whole);
}

/** Converts a title back from plotly's markup to one line of text. */
export function unescapeTitle(markup: string): string {
  return unescapeMarkup(markup.replace(/<br>/g, ' ').replace(/<[^>]*>/g, ''));
}

/** Formats `0.8` as `80%`. Near 0 and 1, it adds up to two decimals to distinguish the value from them. */
export function formatShare(share: number): string {
  const gap = 100 * Math.min(Math.abs(share), Math.abs(1 - share));
  // A closed form has rounding errors, which are far smaller near 0 than near 1.
  if (gap <= (share < 0.5 ? 1e-13 : 1e-9)) return share < 0.5 ? '0%' : '100%';
  if (gap < 0.00995) return formatShortPercent(share, 2);
  return formatPercent(share, gap >= 0.995 ? 0 : gap >= 0.0995 ? 1 : 2);
}

/** Multiplies by 100 without floating-point noise: 0.07 gives 7, not 7.000000000000001. */
export function toPercent(share: number): number {
  return Math.round(share * 1e12) / 1e10;
}

/** Formats a number for prose: `1,000,000`, `0.333`. */
export function formatNumeral(value: number): string {
  if (!Number.isInteger(value)) return String(roundSignificant(value, 4));
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

export const truncate = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Capitalizes a text that may begin with a user's name for something. A symbol keeps its case, since p, q1 and α differ from P, Q1 and Α. */
export function capitalizeName(text: string): string {
  return /^(?!a \p{L})([a-z](?!\p{L})|[α-ω])/u.test(text) ? text : capitalize(text);
}

/** Lets a title or a sentence continue another sentence. An abbreviation or a symbol, such as `RTT` or `T`, keeps its capital. */
export function decapitalize(text: string): string {
  return text.replace(/^([A-Z](?=[a-z])|A(?= \p{L}))/u, (letter) => letter.toLowerCase());
}

/** Formats a count with its noun: `1 message`, `3 messages`. */
export function formatQuantity(count: number, noun: string): string {
  return `${formatNumeral(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Formats the range of some counts: `3 to 500 runs`, or `500 runs` if they are equal. */
export function formatSpan(counts: readonly number[], noun: string): string {
  const [least, most] = [counts.reduce((a, b) => Math.min(a, b)), counts.reduce((a, b) => Math.max(a, b))];
  return `${least < most ? `${formatNumeral(least)} to ` : ''}${formatQuantity(most, noun)}`;
}

/** Whether a parameter is a probability, and is therefore shown in per cent. */
export function isShare(parameter: string): boolean {
  return lookUp(QUANTITIES, parameter)?.unit === '%';
}

/** Converts a probability to per cent, and leaves other parameters as they are. */
export function toAxisUnits(parameter: string, value: number): number {
  return isShare(parameter) ? toPercent(value) : value;
}

/** The name of a parameter in words: `message loss`, `nodes`, or `latency (ms)` for `latency_ms`. */
export function formatAxisName(parameter: string): string {
  return (
    (isShare(parameter) ? QUANTITIES[parameter]?.noun : undefined) ??
    parameter
      .replace(/([a-z])([A-Z])/g, (_, a: string, b: string) => `${a} ${b.toLowerCase()}`)
      .replaceAll('_', ' ')
      .replace(/(?<!\bper|\bin) ([mun]?s)$/, ' ($1)')
  );
}

/** Formats a word or a boolean. A sweep stores the latter as 'true' or 'false'. */
export const formatWord = (value: string | boolean): string =>
  String(value)
    .replace(/^true$/, 'yes')
    .replace(/^false$/, 'no');

/** A parameter with its value, as a line is labelled: `5 nodes`, `1 message`, `loss 20%`, `q1 = 3`. */
export function formatSetting(parameter: string, value: number | string | boolean): string {
  const name = formatSettingName(parameter);
  if (typeof value === 'boolean') return formatSetting(parameter, String(value));
  if (typeof value === 'string') return formatWord(value) === value ? value : `${name}: ${formatWord(value)}`;
  if (isShare(parameter)) return `${name} ${formatNumeral(toPercent(value))}%`;
  const [, quantity, unit] = /^(.+) \((\S+)\)$/.exec(name) ?? [];
  if (unit !== undefined) return `${quantity} = ${formatNumeral(value)}${unit === '%' ? '' : ' '}${unit}`;
  if (!/[^s]s$/.test(name)) return `${name} = ${formatNumeral(value)}`;
  return `${formatNumeral(value)} ${value === 1 ? singular(name) : name}`;
}

/** Formats all parameters for a caption. */
export function formatSettings(parameters: { readonly [name: string]: number | string }): string {
  return Object.entries(parameters)
    .map(([name, value]) => (typeof value === 'string' ? `${name} ${value}` : formatSetting(name, value)))
    .join(', ');
}

/** Formats the parameters that identify a line. Words appear without their name. */
export function formatLineLabel(parameters: { readonly [name: string]: number | string }): string {
  return Object.entries(parameters)
    .map(([name, value]) => formatSetting(name, value))
    .filter((text) => text !== '')
    .join(', ');
}

/** Names a line in a figure's `crossings`, such as `eager, timeout 10`. Users' code looks it up, so it does not follow the label. */
export function formatLineName(parameters: { readonly [name: string]: number | string }): string {
  return Object.entries(parameters)
    .map(([name, value]) =>
      typeof value === 'string' ? value : formatSetting(name, value).replace(' = ', ' '),
    )
    .filter(Boolean)
    .join(', ');
}

function formatSettingName(parameter: string): string {
  return isShare(parameter) ? parameter : formatAxisName(parameter);
}

function singular(name: string): string {
  return name.endsWith('ies') ? `${name.slice(0, -3)}y` : name.slice(0, -1);
}

/** Converts text to a valid figure name: `Two generals (m = 3)` gives `two-generals-m-3`. */
export function slugify(text: string): string {
  const slug = text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  return slug === '' ? 'figure' : slug;
}

/** Drops the last bits, in which JavaScript engines may differ. */
export const roundValue = (value: number): number => Number(value.toPrecision(12));

/** Formats the first line of a result, such as `paxos-round: nodes 5, loss 0.2`. */
export function formatHeading(
  { name, parameters }: Pick<System, 'name' | 'parameters'>,
  notes: string[] = [],
): string {
  const settings = [...Object.entries(parameters).map(([key, value]) => `${key} ${value}`), ...notes];
  return [name, settings.join(', ')].filter((text) => text !== '').join(': ');
}
