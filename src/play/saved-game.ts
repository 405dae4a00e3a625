import { consistency, type Property, validity } from '../engines/properties/properties.js';
import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import { initialLocals } from '../engines/state-space/initial-local-states.js';
import type { Move } from '../engines/state-space/moves.js';
import { possibleMoves } from '../engines/state-space/possible-moves.js';
import { Replay } from '../engines/state-space/replay.js';
import type { End, System } from '../model/system.js';
import { type Game, gameOf, type Wording } from './game.js';
import { type HandlerTable, recordHandlers, restoreSystem } from './record-handler-results.js';

/*
 * Serializes a game as plain data, for pages without a kernel. Notebooks store this format, so it must stay readable.
 */

export interface SavedGame {
  readonly system: HandlerTable;
  readonly faults: ExploreFaults;
  readonly names: readonly string[];
  readonly goal: string;
  readonly properties: readonly SavedProperty[];
  readonly atRest: readonly SavedProperty[];
  readonly lasting: number | null;
  readonly shows: Game['shows'];
  readonly moves: readonly Move[];
  /** Present only if the hints were turned off. */
  readonly hints?: false;
  /** Present only for a check's counterexample. */
  readonly isReview?: true;
  /** Absent unless the game is a challenge, and in the games of earlier releases. */
  readonly challenge?: ChallengeInfo;
  readonly wording?: Wording;
  /** A challenge's repaired protocol, as a game of its own. Its `moves` count only if `isShown`. Absent before release 1.6.0. */
  readonly repair?: SavedGame & { readonly isShown: boolean };
}

/** What the end of a challenge reports. */
export interface ChallengeInfo {
  /** The length of the shortest solution. */
  readonly fewest: number;
  /** For the script of an earlier release, which mounts all the games of a page if one of its own comes first. */
  readonly isLasting?: boolean;
  /** Why the player has won. Absent in the games of earlier releases. */
  readonly why?: string;
  /** Why the protocol has held, for an end that no safeguard explains. */
  readonly whyNot?: string;
  /** The label of the button that opens the repaired protocol after a win. Absent if there is none. */
  readonly repair?: string;
}

/** `holds` is the name of a built-in property, the source of a self-contained predicate, or null. */
interface SavedProperty {
  readonly name: string;
  readonly kind: Property['kind'];
  readonly holds: string | null;
}

/** Built-in properties, which are saved by name because they call other library functions. */
const BUILT_IN = { consistency, validity } as const;

export function saveGame(game: Game, moves: readonly Move[]): SavedGame {
  const ends = sampleStates(game);
  const saveProperty = (property: Property): SavedProperty => {
    const { name, kind } = property;
    const builtIn = Object.values(BUILT_IN).find((one) => one.holds === property.holds);
    if (builtIn) return { name, kind, holds: builtIn.name };
    const holds = String(property.holds);
    return { name, kind, holds: isSelfContained(holds, property, ends, game.system) ? holds : null };
  };
  const { system, rules, faults, names, goal, lasting, shows } = game;
  return {
    system: recordHandlers(system, rules),
    faults,
    names,
    goal,
    lasting,
    shows,
    moves,
    properties: game.properties.map(saveProperty),
    atRest: game.atRest.map(saveProperty),
    ...(!game.hints && { hints: false }),
    ...(game.isReview && { isReview: true }),
    ...(game.wording && { wording: game.wording }),
  };
}

/** Tests on sample states whether a predicate works when it is rebuilt from its source, without its closure. */
function isSelfContained(source: string, property: Property, ends: readonly End[], system: System): boolean {
  try {
    const rebuilt = compilePredicate(source);
    return ends.every((end) => rebuilt(end, system) === property.holds(end, system));
  } catch {
    return false;
  }
}

const compilePredicate = (source: string): Property['holds'] => new Function(`return (${source});`)();

/** Returns the states along one short run. */
function sampleStates({ given, system, faults }: Game): readonly End[] {
  const replayed = new Replay(system, initialLocals(system));
  const moves: Move[] = [];
  const ends = [replayed.end()];
  for (let time = 0; time < 20; time++) {
    const [next] = possibleMoves(given, moves, { faults });
    if (!next) break;
    replayed.make(next, time);
    moves.push(next);
    ends.push(replayed.end());
  }
  return ends;
}

/** Restores a saved game. `lost` names the properties that could not be saved. */
export function restoreGame(saved: SavedGame): { readonly game: Game; readonly lost: readonly string[] } {
  const lost = [...saved.properties, ...saved.atRest].flatMap(({ name, holds }) =>
    holds === null ? name : [],
  );
  const restoreProperties = (given: readonly SavedProperty[]): readonly Property[] =>
    given.flatMap(({ name, kind, holds }) => {
      if (holds === null) return [];
      return {
        name,
        kind,
        holds: BUILT_IN[holds as keyof typeof BUILT_IN]?.holds ?? compilePredicate(holds),
      };
    });
  const { system, faults, names, goal, lasting, shows, hints = true, isReview, wording } = saved;
  const game = gameOf(restoreSystem(system), {
    faults,
    names,
    hints,
    properties: restoreProperties(saved.properties),
    atRest: restoreProperties(saved.atRest),
    ...(goal && { goal }),
    ...(lasting && { lasting }),
    ...(shows && { shows }),
  });
  const kind = { ...(isReview && { isReview }), ...(saved.challenge && { isChallenge: true }) };
  return { game: { ...game, isAll: system.isAll, ...kind, ...(wording && { wording }) }, lost };
}
