/* The options and the result of `play`, which both kinds of game share. */

import type { Property } from '../../engines/properties/properties.js';
import type { Run } from '../../engines/simulate/run.js';
import type { Move } from '../../engines/state-space/moves.js';
import type { ToleranceOptions } from '../../engines/tolerance/tolerance.js';
import type { SaveOptions } from '../../figures/saving/save-options.js';
import type { Displayable } from '../../jupyter/display.js';
import type { GameOptions } from '../../play/game.js';

/** Options of `play`. */
export interface PlayOptions extends GameOptions, Pick<ToleranceOptions, 'strategy' | 'values'> {
  /**
   * Opens a protocol from `inRounds` as a table of rounds, with this many faulty nodes, or with these at first. `properties`,
   * `values`, `strategy` and `faults` then mean what they mean for `tolerance`, except that a network with loss lets you lose
   * any message. Default: 0 for such a protocol with loss. Any other game goes move by move, as does one with `from: []`.
   * To ignore a network's loss on the table, also give `faults: {}`, or ask for a property that is not a safety property.
   * If the system has both `properties` and an outcome `success`, the table judges only the properties.
   */
  readonly traitors?: number | readonly number[];
  /** With `traitors`: built-in properties whose violation the table reports, although it is no win. The keys name them, as in `{ validity: unanimity }`. */
  readonly alsoCheck?: Readonly<Record<string, Property>>;
  /** The moves to start from, or the `link` of a game of the same system. Default: none. */
  readonly from?: readonly Move[] | string;
  /** Refused, with an error that gives the call to write: in a game, you choose which messages are lost. */
  readonly loss?: unknown;
  /** Refused, like `loss`. */
  readonly network?: unknown;
}

/** An interactive game in which the player schedules the events of a run, or chooses its faults on a table of rounds. */
export interface Play<Outcome extends string = string> extends Displayable {
  /** The moves so far, or on a table those of the whole run, as plain data for `replay`, `explore` or a file. */
  readonly moves: readonly Move[];
  /** The run that the moves produce, for `spaceTime`, `explain` and other functions. */
  readonly run: Run<Outcome>;
  /** The moves as lines for `scriptedRun`. It throws for a duplication or a toss, which a script cannot express. */
  readonly script: readonly string[];
  /** The moves as a short string. `play(system, { from: link })` resumes the game. */
  readonly link: string;
  /** The game as self-contained HTML, which works in any page without a kernel. */
  readonly html: string;
  /** Saves the picture of the current position, as `save` of a figure does: its `roundTable`, or else its `spaceTime`. */
  save(path: string, options?: SaveOptions): Promise<string>;
}
