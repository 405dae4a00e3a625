import { formatNumeral, formatShare } from '../core/format-text.js';

/** What a row or a point says of how its trials ended, if it is a sample. */
interface Ends {
  readonly trials?: unknown;
  readonly unfinished?: unknown;
  readonly until?: unknown;
}

/**
 * For a caption: when trials were judged, where that was not at their end; and where some were cut off, so that nobody
 * takes their rates for those of whole runs. Nothing where all came to their end.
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
