/** The label of a bar. */
export interface BarText {
  readonly lane: number;
  /** The ends of the bar, in ms. */
  readonly from: number;
  readonly to: number;
  /** The width of the label, in pixels. */
  readonly length: number;
  /** Whether it is placed before the others. */
  readonly first: boolean;
}

interface Bounds {
  /** The times at the edges. */
  readonly start: number;
  readonly end: number;
  /** The limits of the plot's width, in pixels. */
  readonly minWidth: number;
  readonly maxWidth: number;
}

/** The gap between two labels, in pixels. */
const LABEL_GAP = 12;
/** Candidate positions of a label's centre along its bar, best first. */
const PLACES = [0.5, 0.75, 0.25, 1, 0];

/**
 * Places labels above their bars, widening the plot until all fit or it reaches its limit.
 *
 * @returns the width, and the labels that fit with their x in ms
 */
export function placeBarTexts<Text extends BarText>(
  texts: readonly Text[],
  { start, end, minWidth, maxWidth }: Bounds,
): { readonly width: number; readonly texts: readonly (Text & { readonly x: number })[] } {
  const attempt = (width: number) => {
    const scale = width / (end - start);
    const placed: (Text & { readonly x: number })[] = [];
    for (const text of [...texts].sort((a, b) => Number(b.first) - Number(a.first))) {
      const half = text.length / 2 / scale;
      const isFree = (x: number) =>
        placed.every(
          (other) =>
            other.lane !== text.lane ||
            Math.abs(other.x - x) * scale >= (other.length + text.length) / 2 + LABEL_GAP,
        );
      const x = PLACES.map((share) => text.from + share * (text.to - text.from))
        .map((middle) => Math.max(start + half, Math.min(end - half, middle)))
        .find(isFree);
      if (x !== undefined) placed.push({ ...text, x });
    }
    return { width, texts: placed };
  };
  for (let width = minWidth; width < maxWidth; width += 20) {
    const all = attempt(width);
    if (all.texts.length === texts.length) return all;
  }
  return attempt(maxWidth);
}
