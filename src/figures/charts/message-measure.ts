import { messageTotals } from '../../engines/results/result-provenance.js';
import type { Sweep, SweepPoint } from '../../engines/sweep/sweep.js';
import type { Measured } from '../../stats/histogram.js';
import { DEFAULT_CONFIDENCE } from '../../sweep-files/columns.js';
import { listMeasures, type SweepData } from '../../sweep-files/tabulate-sweep.js';
import { distinct } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { warnInCell } from '../../util/cells/warn-in-cell.js';
import { formatQuantity } from '../core/format-text.js';

/** Lists the system's own measures, and `messages`. */
export const listPlottableMeasures = (sweep: SweepData): string[] =>
  distinct([...listMeasures(sweep), 'messages']);

/** Sampling keeps only the total of the messages, so their mean has no interval. */
export const hasInterval = ({ low }: { readonly low: number }): boolean => !Number.isNaN(low);

/**
 * Adds the measure `messages` to a copy of a sweep, if that is the one to plot and the system has none of that name.
 * Points with cut-off trials are left out, because their mean is too low. `note` says so, for the caption.
 *
 * @throws ArgumentError if the sweep lacks the counts, or no point is left
 */
export function addMessageMeasure(sweep: Sweep, measure: unknown): { sweep: Sweep; note: string } {
  if (measure !== 'messages' || sweep.points.some(({ sample }) => sample.measured?.messages !== undefined))
    return { sweep, note: '' };
  const points = sweep.points
    .map((point) => addMean(point, sweep))
    .filter(({ sample }) => sample.unfinished === 0);
  if (points.length === 0) {
    throw new ArgumentError(
      `Cannot plot the messages of '${sweep.name}': trials were cut off at every point. Sweep with a higher \`limits.events\`, or with \`until\` to count the messages up to that time.`,
    );
  }
  const omitted = sweep.points.length - points.length;
  const note =
    omitted === 0
      ? ''
      : ` Not shown: ${formatQuantity(omitted, 'point')} of ${sweep.name} with trials that were cut off before they had sent all their messages.`;
  if (omitted > 0) warnInCell(note.trim());
  return { sweep: { ...sweep, points }, note };
}

function addMean(point: SweepPoint, { name }: Sweep): SweepPoint {
  const { traffic, trials, measured } = point.sample;
  const total = messageTotals.get(traffic);
  if (total === undefined) {
    throw new ArgumentError(
      `The sweep of '${name}' has no message counts, because saved sweeps and older checkpoints do not store them. Run sweep() again and plot its result. To keep the counts, save that figure as CSV.`,
    );
  }
  const unknown = Number.NaN;
  const messages: Measured = {
    trials,
    mean: total / trials,
    low: unknown,
    high: unknown,
    p95: unknown,
    confidence: DEFAULT_CONFIDENCE,
  };
  return {
    ...point,
    sample: { ...point.sample, measured: { ...measured, messages } } as unknown as SweepPoint['sample'],
  };
}
