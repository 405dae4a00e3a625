/** Figures say what they show: the small words of axes, labels, captions and alternative texts. */

import { formatPercent } from '../../util/format-percent.js';

/** Text as plotly prints it: it takes some HTML, so what a reader wrote must not look like any. */
export function escapeMarkup(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;').replace(/"/g, '&quot;');
}

/** Text of several lines as plotly prints it. */
export function escapeLines(text: string): string {
  return escapeMarkup(text).replace(/\n/g, '<br>');
}

/** `0.8` as `80 %`; near 0 and 1 with as many decimals as it takes to tell it from them, up to two. */
export function formatShare(share: number): string {
  const value = share * 100;
  const gap = Math.min(Math.abs(value), Math.abs(100 - value));
  if (gap > 1e-9 && gap < 0.00995) return value < 50 ? '< 0.01 %' : '> 99.99 %';
  const decimals = gap <= 1e-9 || gap >= 0.995 ? 0 : gap >= 0.0995 ? 1 : 2;
  return formatPercent(share, decimals);
}

/** A share in per cent, without the last bits that multiplying leaves: 0.07 is 7, not 7.000000000000001. */
export function toPercent(share: number): number {
  return Math.round(share * 1e12) / 1e10;
}

/** A number as prose has it: `1,000,000`, `0.333`. */
export function formatNumeral(value: number): string {
  if (!Number.isInteger(value)) return String(Number(value.toPrecision(4)));
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** The same text, its first letter a capital. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** `one(1, 'message')` is `1 message`, `one(3, 'message')` is `3 messages`. */
export function formatQuantity(count: number, thing: string): string {
  return `${formatNumeral(count)} ${thing}${count === 1 ? '' : 's'}`;
}

/** Parameters that are probabilities, so that they are given in per cent. */
const SHARES: { readonly [name: string]: string } = {
  loss: 'message loss',
  duplication: 'message duplication',
  crash: 'crash probability',
};

export function isShare(parameter: string): boolean {
  return Object.hasOwn(SHARES, parameter);
}

/** A parameter's value as its axis shows it: shares in per cent. */
export function toAxisUnits(parameter: string, value: number): number {
  return isShare(parameter) ? toPercent(value) : value;
}

/** What an axis for a parameter is called, without its unit: `message loss`, `nodes`. */
export function formatAxisName(parameter: string): string {
  return (
    (isShare(parameter) ? SHARES[parameter] : undefined) ??
    parameter.replace(/([a-z])([A-Z])/g, (_, a: string, b: string) => `${a} ${b.toLowerCase()}`)
  );
}

/** The default title of a parameter's axis: `Message loss (%)`, `Nodes`. */
export function formatAxisTitle(parameter: string): string {
  return `${capitalize(formatAxisName(parameter))}${isShare(parameter) ? ' (%)' : ''}`;
}

/** The default title of an axis that shows how often these outcomes occurred. */
export function formatRateTitle(outcomes: readonly string[]): string {
  const [outcome = ''] = outcomes;
  if (outcomes.length > 1) return 'Share of runs (%)';
  return `${capitalize(formatAxisName(outcome))} ${/^(success|failure)$/.test(outcome) ? 'rate (%)' : '(% of runs)'}`;
}

/** An axis title for use in a sentence: `Message loss (%)` gives `message loss`. */
export function stripTitle(title: string): string {
  return title
    .replace(/, %( of runs)?$| \(%( of runs)?\)$/, '')
    .replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
}

/** A parameter with its value, as a line is labelled: `5 nodes`, `1 message`, `loss 20 %`, `round 2`. */
export function formatSetting(parameter: string, value: number | string): string {
  const name = axisNameOrLoss(parameter);
  if (typeof value === 'string') return value;
  if (isShare(parameter)) return `${name} ${formatNumeral(toPercent(value))} %`;
  if (!/[^s]s$/.test(name)) return `${name} ${formatNumeral(value)}`;
  return `${formatNumeral(value)} ${value === 1 ? singular(name) : name}`;
}

/** All parameters in words, for a caption. */
export function formatSettings(parameters: { readonly [name: string]: number | string }): string {
  return Object.entries(parameters)
    .map(([name, value]) => (typeof value === 'string' ? `${name} ${value}` : formatSetting(name, value)))
    .join(', ');
}

/** The values that tell a line from others, as short as can be: a word says by itself what it is of. */
export function formatLineLabel(parameters: { readonly [name: string]: number | string }): string {
  return Object.entries(parameters)
    .map(([name, value]) => formatSetting(name, value))
    .join(', ');
}

function axisNameOrLoss(parameter: string): string {
  return isShare(parameter) ? parameter : formatAxisName(parameter);
}

function singular(name: string): string {
  return name.endsWith('ies') ? `${name.slice(0, -3)}y` : name.slice(0, -1);
}

/** A word from anything, fit for a figure's name: `Two generals (m = 3)` gives `two-generals-m-3`. */
export function slugify(text: string): string {
  const made = text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  return made === '' ? 'figure' : made;
}
