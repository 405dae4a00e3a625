import type { FigureParts, PlotlyPart } from '../core/figure-types.js';
import { ANSWER_HEIGHT } from '../core/theme.js';
import { GUESS } from './line-chart/traces.js';
import { ANSWER_PREFIX } from './student-guess.js';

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
        const isLeader = texts[i] === '' && texts[i - 1] === GUESS;
        return texts[i] !== GUESS && !texts[i]?.startsWith(ANSWER_PREFIX) && !isLeader;
      }),
    },
    // The feedback always ends the caption.
    caption: figure.caption.replace(new RegExp(` ${ANSWER_PREFIX}.*$`, 's'), ''),
  };
}
