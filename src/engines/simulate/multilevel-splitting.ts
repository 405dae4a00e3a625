/** From this event on, a run draws its random numbers from another stream. */
export interface Turn {
  /** The number of the event, from 0. */
  readonly at: number;
  readonly stream: number;
}

/** How far a run got. */
export interface Course {
  readonly turns: readonly Turn[];
  /**
   * Each level that was higher than all before it, and the event before which it was reached. Whoever comes to the goal has the
   * level Infinity last.
   */
  readonly rises: readonly { readonly level: number; readonly at: number }[];
}

const highest = ({ rises }: Course): number => rises.at(-1)?.level ?? -Infinity;

/**
 * Adaptive multilevel splitting: how likely a run comes to its goal. Some runs are started. Then, again and again, all that got
 * least far are replaced by copies of others, which go on by themselves from where these first got farther; and the estimate is
 * multiplied by the share of the others. Its mean is the probability, whatever the levels are; with good ones it varies less.
 *
 * Source: C.-E. Bréhier, M. Gazeau, L. Goudenège, T. Lelièvre, M. Rousset, "Unbiasedness of some generalized adaptive multilevel
 * splitting algorithms", Annals of Applied Probability 26 (2016), 3559–3601.
 *
 * @param runs how many go on side by side
 * @param play runs once, with these turns
 * @param stream the number of a random stream that no run has had
 * @param draw a random number from 0 to just below 1
 */
export function splitting(
  runs: number,
  play: (turns: readonly Turn[]) => Course,
  stream: () => number,
  draw: () => number,
): number {
  const courses = Array.from({ length: runs }, () => play([{ at: 0, stream: stream() }]));
  for (let share = 1; ; ) {
    const lowest = courses.reduce((least, course) => Math.min(least, highest(course)), Infinity);
    if (lowest === Infinity) return share;
    const ahead = courses.filter((course) => highest(course) > lowest);
    if (ahead.length === 0) return 0;
    share *= ahead.length / runs;
    for (const [i, course] of courses.entries()) {
      if (highest(course) > lowest) continue;
      const other = ahead[Math.floor(draw() * ahead.length)] as Course;
      const { at } = other.rises.find(({ level }) => level > lowest) as Course['rises'][number];
      // Whoever got farther only by coming to the goal has ended there, so a copy is the same.
      courses[i] =
        at === Infinity
          ? other
          : play([...other.turns.filter((turn) => turn.at < at), { at, stream: stream() }]);
    }
  }
}
