import type { Run } from '../../engines/simulate/run.js';
import type { PlotlyPart } from './figure-types.js';
import { formatNumeral, formatQuantity } from './format-text.js';

/** Formats the times of a run, in milliseconds or in steps. */
export interface TimeAxis {
  readonly title: string;
  /** `3 ms`, `step 4`. */
  moment(time: number): string;
  /** `3 to 9 ms`, `step 4 to step 10`. */
  span(from: number, to: number): string;
  /** The duration of a run whose last event is at `last`: `40 ms`, `41 steps`. */
  length(last: number): string;
  /** Tick settings, or none to let plotly choose. */
  ticks(from: number, to: number): PlotlyPart;
}

const MILLISECONDS: TimeAxis = {
  title: 'Time (ms)',
  moment: (time) => `${formatNumeral(time)} ms`,
  span: (from, to) => `${formatNumeral(from)} to ${formatNumeral(to)} ms`,
  length: (last) => `${formatNumeral(last)} ms`,
  ticks: (from, to) => (to - from >= 1 && to - from <= 12 ? { tickmode: 'linear', tick0: 0, dtick: 1 } : {}),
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

/** Whether `explore` found the run, which then has steps instead of milliseconds. */
export const isExplored = ({ seed }: Run): boolean => seed === 'explore';

export const getTimeAxis = (run: Run): TimeAxis => (isExplored(run) ? STEPS : MILLISECONDS);

export const getTimeAxisForUnit = (unit: string): TimeAxis => (unit === 'steps' ? STEPS : MILLISECONDS);
