import type { Counts } from '../simulate/sample.js';

/** Trials of one point, from one on. */
export interface Stretch {
  /** Which point, by its place in the list of them. */
  readonly index: number;
  readonly from: number;
  readonly trials: number;
}

/** The first trials of a stretch, and the rest. */
export function split({ index, from, trials }: Stretch, size: number): [Stretch, ...Stretch[]] {
  if (trials <= size) return [{ index, from, trials }];
  return [
    { index, from, trials: size },
    { index, from: from + size, trials: trials - size },
  ];
}

/**
 * Stretches in pieces that end at the multiples of a size: so the same trials are cut alike, wherever the counting goes on from.
 * There may be too many to hold them all.
 */
export function* piecesOf(stretches: readonly Stretch[], size: number): Generator<Stretch, undefined> {
  for (const { index, from, trials } of stretches) {
    const end = from + trials;
    for (let at = from; at < end; ) {
      const next = Math.min(end, (Math.floor(at / size) + 1) * size);
      yield { index, from: at, trials: next - at };
      at = next;
    }
  }
  return undefined;
}

/** Trials of a point that were counted before. */
export interface Counted {
  readonly from: number;
  readonly counts: Counts;
}

/** What of a stretch is known, each trial once, and what is left of it. */
export function known(
  { index, from, trials }: Stretch,
  counted: readonly Counted[],
): { readonly taken: readonly Counted[]; readonly left: readonly Stretch[] } {
  const taken: Counted[] = [];
  const left: Stretch[] = [];
  let at = from;
  const skipTo = (next: number) => {
    if (next > at) left.push({ index, from: at, trials: next - at });
  };
  for (const one of [...counted].sort((a, b) => a.from - b.from)) {
    const end = one.from + one.counts.trials;
    // Two programs may have written to one checkpoint, and fewer trials may be asked for than before.
    if (one.from < at || end > from + trials) continue;
    skipTo(one.from);
    taken.push(one);
    at = end;
  }
  skipTo(from + trials);
  return { taken, left };
}
