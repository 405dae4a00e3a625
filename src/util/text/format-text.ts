/** Joins words as an English list: `a`, `a and b`, `a, b and c`. */
export function formatList(words: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  return words.length < 2
    ? words.join('')
    : `${words.slice(0, -1).join(', ')} ${conjunction} ${words.at(-1)}`;
}

/** Formats an integer with thousands separators: 1,000,000. */
export const formatCount = (count: number): string => count.toLocaleString('en-US');

const DURATION_UNITS = [
  ['years', 365 * 86_400],
  ['days', 86_400],
  ['hours', 3_600],
  ['minutes', 60],
] as const;

/** Formats an estimated duration in the largest unit of which it has at least two: 40 s, 12 minutes, 3 hours, 2 days. */
export function formatDuration(seconds: number): string {
  const whole = Math.ceil(seconds);
  const unit = DURATION_UNITS.find(([, length]) => whole >= 2 * length);
  return unit ? `${formatCount(Math.round(whole / unit[1]))} ${unit[0]}` : `${whole} s`;
}

/**
 * Formats a rate with `digits` decimals, or with as many more as it takes to tell it from "never" and "always".
 *
 * @param always the value of a certain event: 1, or 100 for a percentage
 */
export function formatRate(rate: number, digits: number, always = 1): string {
  const isMisleading = (text: string): boolean =>
    Number(text) === 0 ? rate !== 0 : Number(text) === always && rate < always;
  if (isMisleading(rate.toFixed(digits)) && Math.abs(rate) < 1e-9) return rate.toExponential(0);
  let decimals = digits;
  while (isMisleading(rate.toFixed(decimals))) decimals++;
  return rate.toFixed(decimals);
}

/** Formats a proportion as {@link formatRate} does: with one decimal, 0.2 gives `20.0%`, and 0.9999 gives `99.99%`. */
export const formatPercent = (share: number, digits: number): string =>
  `${formatRate(100 * share, digits, 100)}%`;

/** Like {@link formatPercent}, where space is short: `20%`, `99.99%`, `> 99.99%`. */
export function formatShortPercent(share: number, digits: number): string {
  const gap = Math.min(Math.abs(share), Math.abs(1 - share));
  if (gap > 0 && gap < 0.0000995) return share < 0.5 ? '< 0.01%' : '> 99.99%';
  return `${Number(formatRate(100 * share, digits, 100))}%`;
}

/** Rounds to `digits` significant digits, or to more if a value that may be a rate would round up to 1 or 100. */
export function roundSignificant(value: number, digits: number): number {
  const rounded = Number(value.toPrecision(digits));
  // Later digits are rounding errors.
  const isMisleading = digits < 14 && value < rounded && (rounded === 1 || rounded === 100);
  return isMisleading ? roundSignificant(value, digits + 1) : rounded;
}

/** Pads table cells into aligned lines. `right` lists the 0-based columns to right-align. */
export function alignColumns(rows: readonly (readonly string[])[], right: readonly number[] = []): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  return rows.map((row) =>
    row
      .map((cell, i) => (right.includes(i) ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
}

/** Sets off a user's label in a sentence, where one such as "No deputy" would change the meaning. */
export const quoteLabel = (label: string): string => `“${label}”`;

/** Formats text as a string literal that can be pasted into code. Unlike `formatValue`, it never shortens, so it suits a path. */
export const quoteString = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
