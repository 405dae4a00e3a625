import type { RoundView } from '../../play/rounds/play-out.js';
import type { Position, RoundRules } from '../../play/rounds/position.js';
import type { RoundHint } from '../../play/rounds/round-game.js';
import type { StoredSteps } from '../../play/rounds/stored-steps.js';

/** The state that the table of rounds shares with its engine. Notebooks store it, so it must stay readable. */
export interface RoundsState {
  readonly rules: RoundRules;
  readonly names: readonly string[] | null;
  readonly goal: string;
  /** Says that a property counts only on some inputs. Usually empty. */
  readonly restriction: string;
  /** Whether the player may ask for a win. */
  readonly hasHints: boolean;
  /** The position to which "Start again" leads. */
  readonly start: Position;
  /** The front end sets it, and the engine replies with `reply`. A counter tells equal requests apart. */
  readonly request: Request | null;
  /** The answer to the last request. `notice` is empty unless there is something to say besides the new `view`. */
  readonly reply: { readonly number: number; readonly notice: string } | null;
  readonly view: RoundView;
  /** Null in a widget with a kernel. A page without one runs the engine itself, as far as these reach. */
  readonly stored: { readonly steps: StoredSteps; readonly hint: RoundHint | null } | null;
}

export type Request = { readonly number: number } & Command;

export type Command =
  | { readonly wants: 'view'; readonly position: Position }
  | { readonly wants: 'hint' | 'file' };
