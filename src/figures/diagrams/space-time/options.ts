import type { RunEvent, RunMessage } from '../../../engines/simulate/run.js';
import type { Cut, TimedCut } from '../../../experiments/snapshots/consistent-cut.js';
import type { Partition } from '../../../model/network.js';
import { checkBoolean, checkString } from '../../../util/arguments/argument-checks.js';
import { CHART_OPTIONS, FIGURE_OPTIONS, type FigureOptions, type OptionTable } from '../../core/options.js';
import type { Labelling } from '../../narration/message-labels.js';

/** A function of a node's state. The parameter is `never` so that it accepts a function of any type of state. */
type OfState<Result> = (state: never, node: number) => Result;

/** The options of `spaceTime`. */
export interface SpaceTimeOptions extends FigureOptions {
  /** The title of the time axis. Default: 'Time (ms)' or 'Step'. */
  readonly xTitle?: string;
  /** The width in pixels, such as 420 for two diagrams side by side in `panels`. Default: 640 to 840, as the run needs. */
  readonly width?: number;
  /** One name per node. Default: those of `scriptedRun`, or 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /**
   * A function from a message to its arrow's label, or the field that holds the label; '' for none. Default:
   * the type and the values, the round first, such as 'Last 2, (1, tea)'.
   */
  readonly label?: Labelling;
  /**
   * Replaces decisions, and the contents of every field named `value` or `…Value`: `{ 1: 'x', 2: 'y' }`. The
   * functions in other options receive the replacements. To name an elected node by its id, write `{ 3: 'P4' }`.
   */
  readonly values?: { readonly [value: string]: string };
  /**
   * What gives a message its colour and dash: 'type', another field, or a function that names its group. Default:
   * a field such as `round`, `ballot` or `term` if the run has several rounds, and otherwise 'type'.
   */
  readonly colour?: Labelling;
  /**
   * A field whose value gives a message its colour and dash, such as 'bit', or a function that returns the value.
   * Unlike with `colour`, a value keeps its style from one figure to the next, unless two values compete for one.
   */
  readonly colourBy?: Labelling;
  /**
   * Message types in the order in which they get colours and dashes, to keep styles consistent across
   * diagrams. Default: the order in which they are first sent.
   */
  readonly types?: readonly string[];
  /**
   * A numeric field of the messages, such as 'round'. Independent steps of a counterexample are reordered so that
   * lower values come first; every node still sees the same events in the same order. Steps are numbered as drawn.
   */
  readonly orderBy?: string;
  /**
   * The messages to highlight: lines as in a script, such as `['B -> leader 2: Last']`, or their numbers, or a
   * predicate. A line without a colon selects every message from those senders to those receivers. All other messages
   * are drawn thin and pale.
   */
  readonly highlight?: readonly (string | number)[] | ((message: RunMessage) => boolean);
  /**
   * How to draw messages that are still in transit at the end. Default: 'show' for a timed run or with `cuts`. In
   * a counterexample, 'faint' for up to three such messages, and otherwise 'hide', with a note that counts them.
   */
  readonly undelivered?: 'show' | 'faint' | 'hide';
  /**
   * The state to print at a node's line, at the start and when it changes: field names, or a function that returns text. `true`
   * prints only changes. It selects the usual fields of Paxos and Raft, such as `promised`, `accepted`, `term` and `log`, also in a nested
   * state; if there are none, it selects all fields. Default: the usual fields for a counterexample, and otherwise `false`.
   * A field is found by its name at any depth, or by a path such as 'acceptor.promised'.
   */
  readonly state?: boolean | readonly string[] | OfState<string | null | undefined>;
  /**
   * The size of a quorum. Marks a value as chosen when that many nodes have accepted it in the same round,
   * according to their state's field `accepted`, or its fields `accepted…`.
   */
  readonly chosen?: number;
  /**
   * Returns the text of a mark for an event, or nothing. `states` has every node's state after the event; a node
   * that has yet to start has its initial state. The text is printed whole: at its event, or below the diagram if there is no room.
   * If the axis counts steps, the event of step 1 has the `time` 0.
   */
  readonly marks?: (event: RunEvent, states: readonly never[]) => string | false | null | undefined;
  /** Like `marks`, but for routine information such as a clock: the text is in a grey box, and the event has no ring. */
  readonly notes?: SpaceTimeOptions['marks'];
  /**
   * Which messages from a node to itself are drawn, as loops: all, none, or those whose receiving event satisfies a
   * predicate. Those of one moment share a loop and a label. Default: those that change the printed state.
   * Beyond 400 messages or 1,000 events, none is drawn, and a warning says so.
   */
  readonly selfMessages?: boolean | ((event: RunEvent) => boolean);
  /**
   * Named conditions, each drawn as a bar on a node's line while it holds. Default: a bar 'leader' while a node's
   * field `role`, `state` or `status` is 'leader', or its field `leader` is its own id; `{}` for none. Bars that overlap become stripes.
   */
  readonly bars?: { readonly [name: string]: OfState<boolean> };
  /** The partitions to draw as shaded bands; `[]` for none. Default: those of the run. */
  readonly partitions?: readonly Partition[];
  /**
   * Draws rounds as numbered bands. With `true`, a round begins when the first loyal node enters it, according to a field of
   * its state such as `round` or `view`; without such a field, each timeout ends a round. A number gives every round that
   * length, in the unit of `from`. Default: `true` for an attack that has several rounds, and otherwise `false`.
   */
  readonly rounds?: boolean | number;
  /**
   * Whether to print the names of timers and coin tosses, and 'timeout' at a decision that a timer causes when it first fires. Default: true,
   * unless the bands of `rounds` say the same. Beyond 400 messages or 1,000 events, none is printed, and a warning says so.
   */
  readonly timerNames?: boolean;
  /** Your own sentences on why the run goes as it does. The caption has them in place of its account of faults, states, cuts and rules. */
  readonly explanation?: string;
  /**
   * The start of the time window in ms, or the number of steps to skip in a run from `explore`. Default: 0.
   * Arrows are clipped at the edges.
   */
  readonly from?: number;
  /** The end of the time window, in the same unit as `from`. Default: the end of the run. */
  readonly to?: number;
  /**
   * Whether the time axis stays to scale even if long pauses fill most of it. Default: false, unless the diagram has cuts or rounds,
   * or `layout` is given.
   */
  readonly toScale?: boolean;
  /**
   * Cuts to draw over the run, by name, such as `{ 'snapshot 1': snapshotOf(run, 1).cut }`. A cut gives, for
   * each node, the index of its first event after the cut, or null if there is none. A timed cut, such as
   * `snapshotOf(run, 1)` or `cutAt(run, [1, 2])`, crosses each node's line at the given time. Default: the snapshots that
   * `snapshotting` has taken; `{}` for none.
   */
  readonly cuts?: { readonly [name: string]: Cut | TimedCut };
  /** The state to print where a cut crosses a node's line: a field such as 'balance', or a function. */
  readonly atCut?: string | OfState<string | null | undefined>;
  /** Names the figure's files. Default: the system's name and '-run'. */
  readonly name?: string;
}

export const SPACE_TIME_OPTIONS: OptionTable<SpaceTimeOptions> = {
  names: {},
  label: {},
  values: {},
  colour: {},
  colourBy: {},
  types: {},
  orderBy: {},
  highlight: {},
  undelivered: {},
  state: {},
  chosen: {},
  marks: {},
  notes: {},
  selfMessages: { check: (name, value) => typeof value === 'function' || checkBoolean(name, value) },
  bars: {},
  partitions: {},
  rounds: {},
  timerNames: { check: checkBoolean },
  from: {},
  to: {},
  toScale: { check: checkBoolean },
  cuts: {},
  atCut: {},
  explanation: { check: checkString },
  name: {},
  xTitle: CHART_OPTIONS.xTitle,
  width: CHART_OPTIONS.width,
  ...FIGURE_OPTIONS,
};
