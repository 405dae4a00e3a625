import { formatNumeral, formatShare } from '../core/format-text.js';

/** The fields of a sample that say how its trials ended. */
interface Ends {
  readonly trials?: unknown;
  readonly unfinished?: unknown;
  readonly until?: unknown;
}

/**
 * A caption note on trials that were evaluated at a fixed time or cut off, so that their rates are not
 * mistaken for those of complete runs. Empty if all trials ran to completion.
 */
export function formatCutoffNote(samples: readonly object[]): string {
  const ends = samples as readonly Ends[];
  const times = new Set(ends.map(({ until }) => until).filter((until) => typeof until === 'number'));
  const shares = ends.flatMap(({ unfinished, trials }) =>
    typeof unfinished === 'number' && typeof trials === 'number' && unfinished > 0 ? unfinished / trials : [],
  );
  const judged =
    times.size === 0 ? '' : ` Judged at ${[...times].map((time) => formatNumeral(time)).join(', ')} ms.`;
  if (shares.length === 0) return judged;
  return (
    `${judged} At ${formatNumeral(shares.length)} of ${formatNumeral(ends.length)} points, up to ${formatShare(Math.max(...shares))} of the trials were ` +
    'cut off before their end, and count with what they had reached.'
  );
}
