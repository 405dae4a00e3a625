import type { Run } from '../../engines/simulate/run.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { formatNumeral, formatQuantity } from '../core/format-text.js';

/** How the times of a run are told. */
export interface TimeAxis {
  /** Of the axis. */
  readonly title: string;
  /** `3 ms`, `step 4`. */
  moment(time: number): string;
  /** `3 to 9 ms`, `step 4 to step 10`. */
  span(from: number, to: number): string;
  /** How long a run is whose last event happens then: `40 ms`, `41 steps`. */
  length(last: number): string;
  /** The ticks of the axis, where plotly's own choice does not do. */
  ticks(from: number, to: number): PlotlyPart;
}

const MILLISECONDS: TimeAxis = {
  title: 'Time (ms)',
  moment: (time) => `${formatNumeral(time)} ms`,
  span: (from, to) => `${formatNumeral(from)} to ${formatNumeral(to)} ms`,
  length: (last) => `${formatNumeral(last)} ms`,
  // With few ms, a tick at each.
  ticks: (from, to) => (to - from <= 12 ? { tickmode: 'linear', tick0: 0, dtick: 1 } : {}),
};

/** Steps count from 1, as `explain` numbers them; their times count from 0. */
const STEPS: TimeAxis = {
  title: 'Step',
  moment: (time) => `step ${formatNumeral(time + 1)}`,
  span: (from, to) => `step ${formatNumeral(from + 1)} to step ${formatNumeral(to + 1)}`,
  length: (last) => formatQuantity(last + 1, 'step'),
  ticks(from, to) {
    const apart = [1, 2, 5, 10, 20, 50, 100].find((gap) => to - from <= 18 * gap) ?? 1000;
    const first = Math.ceil((from + 1) / apart) * apart;
    const count = Math.floor((to + 1 - first) / apart) + 1;
    const steps = Array.from({ length: Math.max(0, count) }, (_, i) => first + i * apart);
    return { tickmode: 'array', tickvals: steps.map((step) => step - 1), ticktext: steps.map(String) };
  },
};

/** Whether it is a run that exploring found: it has no ms. */
export const isExplored = ({ seed }: Run): boolean => seed === 'explore';

export const timeAxisOf = (run: Run): TimeAxis => (isExplored(run) ? STEPS : MILLISECONDS);

/** The times of what is not a run itself, such as a history. */
export const timeAxisFor = (unit: string): TimeAxis => (unit === 'steps' ? STEPS : MILLISECONDS);
