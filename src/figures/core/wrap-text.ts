import type { PlotlyPart } from './figure-types.js';
import { textWidth } from './text-width.js';
import { INK } from './theme.js';

/** Plotly's line height, in em. */
export const LINE_HEIGHT = 1.3;

/** Wrapped plotly markup with its font size and height in pixels. */
export interface TextBlock {
  readonly text: string;
  readonly size: number;
  readonly height: number;
}

export function measureMarkup(markup: string, size: number): number {
  return textWidth(markup.replace(/<[^>]*>/g, '').replace(/&#?\w+;/g, 'x'), size);
}

/** A word with its tags and leading space. Chinese and Japanese may break after any character. */
const WORD = /\s*(?:[\u3000-\u9fff]|(?:<[^>]*>|[^\s\u3000-\u9fff])+)/gu;

export function wrapText(markup: string, size: number, width: number): TextBlock {
  const lines: string[] = [];
  for (const paragraph of markup === '' ? [] : markup.split('<br>')) {
    let line = '';
    for (const word of paragraph.match(WORD) ?? []) {
      const overflows = line !== '' && measureMarkup(line + word, size) > width;
      if (overflows) lines.push(line);
      line = overflows ? word.trimStart() : line + word;
    }
    lines.push(line);
  }
  return { text: lines.join('<br>'), size, height: Math.ceil(lines.length * size * LINE_HEIGHT) };
}

/** An annotation that starts at the left edge of the plot area, `offset` pixels above it. */
export function annotateAbove({ text, size }: Omit<TextBlock, 'height'>, offset: number): PlotlyPart {
  return {
    text,
    showarrow: false,
    xref: 'paper',
    yref: 'paper',
    x: 0,
    y: 1,
    xanchor: 'left',
    yanchor: 'bottom',
    align: 'left',
    yshift: offset,
    font: { size, color: INK },
  };
}
