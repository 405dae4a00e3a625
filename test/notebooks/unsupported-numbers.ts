import type { Cell } from './load-notebooks.js';

/** A number in the prose that no nearby cell supports, with its sentence. */
export interface UnsupportedNumber {
  readonly number: string;
  readonly sentence: string;
}

const PLOT = 'application/vnd.plotly.v1+json';

/**
 * Text that is not a claim about a result: code, formulas, URLs, figure, section and notebook numbers, reading times
 * and years.
 */
const NO_CLAIM = [
  /```[\s\S]*?```/g,
  /`[^`]*`/g,
  /\$\$[\s\S]*?\$\$/g,
  /\$[^$\n]*\$/g,
  /\]\([^)]*\)/g,
  /<[^>]*>/g,
  /^#+ .*$/gm,
  /^[\s>]*\d+[.)]\s/gm,
  /\*[^*\n]*\d+ minutes\b.*\*/g,
  /\b(figures?|sections?|assignments?|notebooks?|steps?|slides?|lines?|rules?|theorems?|lemmas?|definitions?|tables?|phases?|cases?|claims?)\s+\d+\w?(\.\d+)*((, | and | to )\d+(\.\d+)*)*/gi,
  /(?<![.,\d])0\d\w?\b(?!\.)/g,
  /\b(1[89]|20)\d\d\b/g,
];

/** A number as it is written, such as 4, 18.35 or 100,000, with the per cent sign that may follow it. */
const NUMBER = /(?<![\w.,])(\d{1,3}(?:,\d{3})+|\d+)(\.\d+)?(?![\w]|\.\d)( ?%)?/g;

/** Finds the numbers in a notebook's prose that appear in neither the nearby outputs nor their code. */
export function findUnsupportedNumbers(cells: readonly Cell[]): UnsupportedNumber[] {
  return cells.flatMap((cell, i) => {
    if (cell.cell_type !== 'markdown' || isTask(cells, i)) return [];
    const known = listNearbyCells(cells, i).flatMap(numbersOf);
    return sentencesOf(cell.source).flatMap((sentence) =>
      [...sentence.matchAll(NUMBER)]
        .filter(
          ([, whole = '', digits = '', percent]) => !isShown(known, whole, digits, percent !== undefined),
        )
        .map(([number]) => ({ number, sentence: sentence.trim() })),
    );
  });
}

/** Whether a text is an exercise or a list of sources, whose numbers are not results. */
const isTask = (cells: readonly Cell[], at: number): boolean =>
  /^\*\*(Read on|Further reading|References)/.test((cells[at] as Cell).source) ||
  /^## Assignments/m.test(headOf(cells, at)?.source ?? '');

/** The cell that begins the section. */
const headOf = (cells: readonly Cell[], at: number): Cell | undefined =>
  cells.slice(0, at + 1).findLast(isHead);

const isHead = ({ cell_type, source }: Cell): boolean => cell_type === 'markdown' && /^## /m.test(source);

/** The cells that a text refers to: its neighbours and the figures it names. A summary refers to all cells. */
function listNearbyCells(cells: readonly Cell[], at: number): readonly Cell[] {
  const { source } = cells[at] as Cell;
  if (/^## (What we know|Summary)/m.test(source)) return cells;
  const named = [...source.matchAll(/Figures? (\d+\w?\.\d+)/g)].flatMap(([, figure]) => {
    const caption = cells.findIndex((cell) => cell.source.includes(`**Figure ${figure}.**`));
    return caption < 0 ? [] : cells.slice(Math.max(0, caption - 2), caption);
  });
  return [...cells.slice(Math.max(0, at - 4), at + 4), ...named];
}

/** A displayed number, and whether it is a proportion (from 0 to 1, or a percentage). */
interface Known {
  readonly value: number;
  readonly share: boolean;
}

/** What counts the events of a run and numbers its nodes, beside the times. */
const COUNTERS = ['number', 'node', 'from', 'to'];

/** The numbers in a code cell's source and outputs. */
function numbersOf({ cell_type, source, outputs }: Cell): Known[] {
  if (cell_type !== 'code') return [];
  const code = source.replace(/(?<=\d)_(?=\d)/g, '');
  const texts = outputs.flatMap(({ data, text }) => [text, data?.['text/plain'], data?.['text/markdown']]);
  const plots = outputs.flatMap(({ data }) => {
    const plot = data?.[PLOT] as { layout: { meta: { rows: object[]; caption: string } } } | undefined;
    return plot === undefined ? [] : [plot.layout.meta];
  });
  const rows = plots.flatMap(({ rows }) => rows.flatMap((row) => Object.entries(row)));
  return [
    ...[code, ...texts.flat(), ...plots.map(({ caption }) => caption)].flatMap(numbersIn),
    ...rows.flatMap(([column, value]) =>
      typeof value === 'number' && !COUNTERS.includes(column) ? [{ value, share: isShare(value) }] : [],
    ),
  ];
}

const isShare = (value: number): boolean => value >= 0 && value <= 1;

const numbersIn = (text: unknown): Known[] =>
  [...String(text ?? '').matchAll(/(\d{1,3}(?:,\d{3})+(?:\.\d+)?|\d+(?:\.\d+)?)( ?%)?/g)].map(
    ([, one = '', percent]) => {
      const value = Number(one.replaceAll(',', ''));
      return percent === undefined ? { value, share: isShare(value) } : { value: value / 100, share: true };
    },
  );

/** Whether a number occurs, to the precision with which it is written. */
function isShown(known: readonly Known[], whole: string, digits: string, percent: boolean): boolean {
  const quoted = Number(whole.replaceAll(',', '') + digits);
  const half = 0.5 * 10 ** -Math.max(0, digits.length - 1) + 1e-9;
  return known.some(({ value, share }) =>
    percent ? share && Math.abs(100 * value - quoted) <= half : Math.abs(value - quoted) <= half,
  );
}

/** Splits a text into sentences, omitting what is not a claim. */
function sentencesOf(source: string): string[] {
  const claims = NO_CLAIM.reduce((text, pattern) => text.replace(pattern, ' '), source);
  return claims.split(/(?<=[.!?:])\s+|\n{2,}|\n(?=[-|])/).filter((one) => /\d/.test(one));
}
