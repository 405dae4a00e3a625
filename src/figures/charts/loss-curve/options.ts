import { CHART_OPTIONS, type ChartOptions } from '../../core/options.js';
import type { ExactAt, Recorded } from './build-series.js';

export interface LossCurveOptions<Outcome extends string = string> extends ChartOptions {
  /** The parameter along the x axis. Default 'loss', or 'crash' where that varies instead. */
  readonly x?: string;
  /** Which outcomes to draw. Default: all where nothing but x varies, else the first. */
  readonly outcomes?: Outcome | readonly Outcome[];
  /** Draws the probability that the outcome does not occur, on a log axis unless `yType` is 'linear'. */
  readonly failure?: boolean;
  /** A measure whose mean is drawn instead of outcomes. Default: the first, if the sweep has no outcomes. */
  readonly measure?: string;
  /**
   * The exact curve, as a function of all parameters; false for none. Default: solved from the protocol, where delays
   * are constant and it is not too large; else the sweep's closed form.
   */
  readonly exact?: false | ExactAt<Outcome>;
  /** The same points from many more trials, drawn as open marks. */
  readonly recorded?: Recorded<Outcome>;
  /** A reader's guess, by name: `{ loss: 0.2, success: 0.9 }`; with more lines, `{ nodes: 5, ... }` too. */
  readonly guess?: { readonly [name: string]: number | string } | null;
  /** What the reader guessed: the outcome's share (the default), or, with the name of x, where that share is reached. */
  readonly asked?: string;
  /** Names the figure's files. Default: the system's name and x, such as 'paxos-round-loss'. */
  readonly name?: string;
}

export const OPTIONS = [
  'x',
  'outcomes',
  'measure',
  'exact',
  'recorded',
  'guess',
  'asked',
  'name',
  'failure',
  ...CHART_OPTIONS,
];
