import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import { initialLocals } from '../engines/state-space/initial-locals.js';
import type { Move } from '../engines/state-space/moves.js';
import { possibleMoves } from '../engines/state-space/possible-moves.js';
import { consistency, type Property, validity } from '../engines/state-space/properties.js';
import { Replay } from '../engines/state-space/replay.js';
import type { End, System } from '../model/system.js';
import { type Game, gameOf } from './game.js';
import { type Recorded, recalled, record } from './handler-table.js';

/*
 * A play as plain data, for a page that has no kernel.
 */

export interface Saved {
  readonly system: Recorded;
  readonly faults: ExploreFaults;
  readonly names: readonly string[];
  readonly goal: string;
  readonly properties: readonly SavedProperty[];
  readonly atRest: readonly SavedProperty[];
  readonly lasting: number | null;
  readonly shows: Game['shows'];
  /** What has been played. */
  readonly moves: readonly Move[];
}

/** A property is a function: the page knows it by its name, or has its source text; null where that is not enough. */
interface SavedProperty {
  readonly name: string;
  readonly kind: Property['kind'];
  readonly holds: string | null;
}

/** Those that ask other functions of the library, so that their source text is not enough. */
const known = { consistency, validity } as const;

export function savedOf(game: Game, moves: readonly Move[]): Saved {
  const ends = endsOf(game);
  const saved = (property: Property): SavedProperty => {
    const { name, kind } = property;
    if (known[name as keyof typeof known] === property) return { name, kind, holds: name };
    const holds = String(property.holds);
    return { name, kind, holds: isWhole(holds, property, ends, game.system) ? holds : null };
  };
  const { system, rules, faults, names, goal, lasting, shows } = game;
  return {
    ...{ system: record(system, rules), faults, names, goal, lasting, shows, moves },
    properties: game.properties.map(saved),
    atRest: game.atRest.map(saved),
  };
}

/** Whether a source text says all that the function does: nothing in it stands elsewhere, such as in another cell. */
function isWhole(source: string, property: Property, ends: readonly End[], system: System): boolean {
  try {
    const again = functionFrom(source);
    return ends.every((end) => again(end, system) === property.holds(end, system));
  } catch {
    return false;
  }
}

const functionFrom = (source: string): Property['holds'] => new Function(`return (${source});`)();

/** How the nodes stand along a run, to try functions on. */
function endsOf({ given, system, faults }: Game): readonly End[] {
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

/** The game again; `lost` names what the page cannot ask, since that stands elsewhere. */
export function gameFrom(saved: Saved): { readonly game: Game; readonly lost: readonly string[] } {
  const lost = [...saved.properties, ...saved.atRest].flatMap(({ name, holds }) =>
    holds === null ? name : [],
  );
  const restored = (given: readonly SavedProperty[]): readonly Property[] =>
    given.flatMap(({ name, kind, holds }) => {
      if (holds === null) return [];
      return known[holds as keyof typeof known] ?? { name, kind, holds: functionFrom(holds) };
    });
  const { system, faults, names, goal, lasting, shows } = saved;
  const game = gameOf(recalled(system), {
    ...{ faults, names, properties: restored(saved.properties), atRest: restored(saved.atRest) },
    ...(goal && { goal }),
    ...(lasting && { lasting }),
    ...(shows && { shows }),
  });
  return { game: { ...game, isAll: system.isAll }, lost };
}
