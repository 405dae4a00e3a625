/** How a competition starts and ends. */
export interface Competition {
  /** The trials of each entrant in the first stage. */
  readonly firstTrials: number;
  readonly winners: number;
}

/**
 * Finds the entrants with the lowest total scores by successive halving: each stage keeps a third of them, and doubles the
 * trials. Earlier entrants win ties.
 */
export function* selectLowest<Entrant, Progress>(
  entrants: readonly Entrant[],
  { firstTrials, winners }: Competition,
  score: (entrant: Entrant, trials: number) => Generator<Progress, number, undefined>,
): Generator<Progress, Entrant[], undefined> {
  let field = entrants.map((entrant, index) => ({ entrant, index, total: 0 }));
  for (let trials = firstTrials; field.length > winners; trials *= 2) {
    for (const one of field) one.total += yield* score(one.entrant, trials);
    field = field
      .sort((a, b) => a.total - b.total || a.index - b.index)
      .slice(0, Math.max(winners, Math.ceil(field.length / 3)));
  }
  return field.map(({ entrant }) => entrant);
}
