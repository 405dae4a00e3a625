/* What the story of a row of `compare` calls its nodes and rounds. */
import { formatNodes } from '../../engines/compare/rows/facts.js';
import type { RowDetails } from '../../engines/compare/rows/rows.js';
import { listRoundNames } from '../../model/in-rounds.js';
import { formatList } from '../../util/text/format-text.js';
import { formatRound } from './round-states.js';

export interface RowNames {
  nodes(ids: readonly number[]): string;
  round(round: number): string;
}

/** @param letters those of a table of rounds that accompanies the story. Without them, nodes go by their ids. */
export function createRowNames({ setup }: RowDetails, letters?: readonly string[]): RowNames {
  const roundNames = listRoundNames(setup.system.roles);
  return {
    nodes: (ids) => (letters ? formatList(ids.map((id) => letters[id] as string)) : formatNodes(ids)),
    round: (round) => formatRound(round, roundNames),
  };
}
