import { countOutcomes } from '../../engines/simulate/count-outcomes.js';
import type { System } from '../../model/system.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Strategy } from './traitor-strategies.js';

/** Positions are compared on the same seeded trials, so every machine chooses the same ones. */
const TRIALS = 400;
const MAX_PLACEMENTS = 256;

interface PositionSearch {
  readonly name: string;
  readonly nodes: number;
  readonly traitors: number;
  /** The number of nodes, from node 0, that have a role of their own, such as commander or king. */
  readonly leaders: number;
  readonly strategy: Strategy;
}

/**
 * Finds the traitors' ids at which a strategy makes an outcome fail most often in a sample. Nodes that the protocol and the
 * strategy treat alike are interchangeable, so only the number of traitors among them is varied.
 *
 * @throws ArgumentError if there are too many placements
 */
export function findWorstPositions(
  build: (traitors: readonly number[]) => System,
  { name, nodes, traitors, leaders, strategy }: PositionSearch,
): number[] {
  const classify = (id: number): string => {
    if (id < leaders) return `leader ${id}`;
    return String(strategy === 'equivocate' ? id % 2 : strategy === 'split' && id < nodes / 2);
  };
  // The last leaders come first, because nobody can repair their damage.
  const ids = Array.from({ length: nodes }, (_, i) =>
    i < leaders ? leaders - 1 - i : nodes + leaders - 1 - i,
  );
  let worst = { placement: [] as number[], successes: Infinity };
  let tried = 0;
  for (const chosen of listPlacements([...groupBy(ids, classify).values()], traitors)) {
    if (++tried > MAX_PLACEMENTS) {
      throw new ArgumentError(
        `Cannot search for the worst positions of ${name}: the traitors have more than ${MAX_PLACEMENTS} placements. Use fewer traitors or a smaller depth.`,
      );
    }
    const placement = chosen.toSorted((a, b) => a - b);
    const successes = Math.min(
      ...Object.values(countOutcomes(build(placement), { trials: TRIALS }).outcomes),
    );
    if (successes < worst.successes) worst = { placement, successes };
    if (successes === 0) break;
  }
  return worst.placement;
}

/** Yields every way to take `count` nodes from the starts of the classes. */
function* listPlacements(
  [first, ...others]: readonly (readonly number[])[],
  count: number,
): Generator<number[]> {
  if (first === undefined) {
    yield [];
    return;
  }
  const least = Math.max(0, count - others.flat().length);
  for (let taken = Math.min(count, first.length); taken >= least; taken--)
    for (const rest of listPlacements(others, count - taken)) yield [...first.slice(0, taken), ...rest];
}
