/* What a reader's guess adds to a figure, and how it is removed again for saving and for panels. */
import type { FigureParts, PlotlyPart } from './figure-types.js';
import { ANSWER_HEIGHT } from './theme.js';

/** The label of the guess marker. */
export const GUESS_LABEL = 'your guess';

/** Starts all feedback on a guess, so that `withoutGuess` can find and remove it. */
export const ANSWER_PREFIX = 'You guessed';

/** Removes a reader's guess from a figure: its marker and label, the feedback, and the space above the plot. */
export function withoutGuess(figure: FigureParts): FigureParts {
  const { data, layout } = figure;
  const annotations = (layout.annotations ?? []) as readonly PlotlyPart[];
  const texts = annotations.map(({ text }) => String(text ?? ''));
  if (!texts.some((text) => text.startsWith(ANSWER_PREFIX))) return figure;
  const margin = layout.margin as { readonly t: number };
  return {
    ...figure,
    data: data.filter(({ meta }) => meta !== 'guess'),
    layout: {
      ...layout,
      height: (layout.height as number) - ANSWER_HEIGHT,
      margin: { ...margin, t: margin.t - ANSWER_HEIGHT },
      annotations: annotations.filter((_, i) => {
        const isLeader = texts[i] === '' && texts[i - 1] === GUESS_LABEL;
        return texts[i] !== GUESS_LABEL && !texts[i]?.startsWith(ANSWER_PREFIX) && !isLeader;
      }),
    },
    // The feedback always ends the caption.
    caption: figure.caption.replace(new RegExp(` ${ANSWER_PREFIX}.*$`, 's'), ''),
  };
}
