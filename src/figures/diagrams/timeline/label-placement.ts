/** A text that belongs over a bar. */
export interface BarText {
  readonly lane: number;
  /** Where the bar begins and ends, in ms. */
  readonly from: number;
  readonly to: number;
  /** How long the text is, in px. */
  readonly length: number;
  /** Whether it gets its place before others. */
  readonly first: boolean;
}

interface Room {
  /** The times at the edges. */
  readonly start: number;
  readonly end: number;
  /** How wide the picture may be, in px. */
  readonly least: number;
  readonly most: number;
}

/** In px, between two texts. */
const APART = 12;
/** Where over its bar the middle of a text may be, the best first. */
const PLACES = [0.5, 0.75, 0.25, 1, 0];

/**
 * Texts over their bars, in a picture just wide enough for them, if it may be.
 *
 * @returns the width, and the texts that have room, with the times over which they stand
 */
export function placeBarTexts<Text extends BarText>(
  texts: readonly Text[],
  { start, end, least, most }: Room,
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
            Math.abs(other.x - x) * scale >= (other.length + text.length) / 2 + APART,
        );
      // It stays in the picture.
      const x = PLACES.map((share) => text.from + share * (text.to - text.from))
        .map((middle) => Math.max(start + half, Math.min(end - half, middle)))
        .find(isFree);
      if (x !== undefined) placed.push({ ...text, x });
    }
    return { width, texts: placed };
  };
  for (let width = least; width < most; width += 20) {
    const all = attempt(width);
    if (all.texts.length === texts.length) return all;
  }
  return attempt(most);
}
