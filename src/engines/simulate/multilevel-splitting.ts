/** A point at which a run switches to another random stream. */
export interface Fork {
  /** The number of the event, from 0. */
  readonly at: number;
  readonly stream: number;
}

/** A run, identified by its forks, and the levels that it reached. */
export interface Trajectory {
  readonly forks: readonly Fork[];
  /** Each new maximum level, and the event before which it was reached. Reaching the goal is level Infinity. */
  readonly rises: readonly { readonly level: number; readonly at: number }[];
}

const getHighestLevel = ({ rises }: Trajectory): number => rises.at(-1)?.level ?? -Infinity;

/**
 * Estimates the probability of reaching the goal by adaptive multilevel splitting. In each round, the runs with the
 * lowest level are replaced by clones of the others, forked where those first exceeded that level, and the estimate is
 * multiplied by the surviving fraction. It is unbiased for any level function, and a good one reduces its variance.
 *
 * Source: C.-E. Bréhier, M. Gazeau, L. Goudenège, T. Lelièvre, M. Rousset, "Unbiasedness of some generalized adaptive
 * multilevel splitting algorithms", Annals of Applied Probability 26 (2016), 3559–3601.
 *
 * @param runs the population size
 * @param play simulates one run with the given forks
 * @param stream returns the number of an unused random stream
 * @param draw returns a uniform number in [0, 1)
 */
export function estimateBySplitting(
  runs: number,
  play: (forks: readonly Fork[]) => Trajectory,
  stream: () => number,
  draw: () => number,
): number {
  const trajectories = Array.from({ length: runs }, () => play([{ at: 0, stream: stream() }]));
  for (let share = 1; ; ) {
    const lowest = trajectories.reduce(
      (least, trajectory) => Math.min(least, getHighestLevel(trajectory)),
      Infinity,
    );
    if (lowest === Infinity) return share;
    const ahead = trajectories.filter((trajectory) => getHighestLevel(trajectory) > lowest);
    if (ahead.length === 0) return 0;
    share *= ahead.length / runs;
    for (const [i, trajectory] of trajectories.entries()) {
      if (getHighestLevel(trajectory) > lowest) continue;
      const other = ahead[Math.floor(draw() * ahead.length)] as Trajectory;
      const { at } = other.rises.find(({ level }) => level > lowest) as Trajectory['rises'][number];
      // A run that exceeded the level only at its end has nothing left to fork.
      trajectories[i] =
        at === Infinity
          ? other
          : play([...other.forks.filter((fork) => fork.at < at), { at, stream: stream() }]);
    }
  }
}
