/* A chart of a sweep may draw only the first outcome by default, which is easily taken for the protocol's success. */
import type { Sweep } from '../../engines/simulate/sweep.js';
import { formatValue } from '../../util/argument-checks.js';
import { formatList } from '../../util/format-text.js';
import { warnInCell } from '../../util/warn-in-cell.js';

/** A difference between two rates that shows in a chart. */
const VISIBLE_DIFFERENCE = 0.02;

const formatNames = (names: readonly string[]): string => formatList(names.map((name) => formatValue(name)));

/**
 * Returns a sentence on the outcomes that a default has left out, for the alt text; empty if there are none.
 * Also warns under the cell if another measure of success would look different, or if a result is read off the chart.
 *
 * @param option the option that selects an outcome
 */
export function noteOmittedOutcomes(
  sweeps: readonly Sweep[],
  drawn: readonly string[],
  option: string,
  hasLevel = false,
): string {
  const omitted = [...new Set(sweeps.flatMap(({ outcomes }) => outcomes))].filter(
    (name) => !drawn.includes(name),
  );
  if (omitted.length === 0) return '';
  const note = `The figure shows only ${formatNames(drawn)}, not ${formatNames(omitted)}.`;
  const samples = sweeps.flatMap(({ points }) => points.map(({ sample }) => sample));
  const holdsSomewhere = (name: string, test: (rate: number, shown: number) => boolean): boolean =>
    samples.some((sample) => {
      const rate = sample[name]?.rate;
      return (
        rate !== undefined &&
        drawn.flatMap((one) => sample[one]?.rate ?? []).every((shown) => test(rate, shown))
      );
    });
  // An outcome that excludes the drawn one, as 'alone' excludes 'both', is a way to fail and not another measure of success.
  const rivals = omitted.filter((name) =>
    holdsSomewhere(name, (rate, shown) => rate + shown > 1 + VISIBLE_DIFFERENCE),
  );
  const differs = rivals.some((name) =>
    holdsSomewhere(name, (rate, shown) => Math.abs(rate - shown) > VISIBLE_DIFFERENCE),
  );
  if (rivals.length > 0 && (differs || hasLevel)) {
    const example = `{ ${option}: ${formatValue(rivals.at(-1))} }`;
    warnInCell(`${note}${differs ? ' Their rates differ.' : ''} Choose with the option ${example}.`);
  }
  return ` ${note}`;
}
