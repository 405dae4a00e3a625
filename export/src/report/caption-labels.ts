/** Reads the labels of figures and tables, such as "Table 4.2", in captions and in the text that refers to them. */
import { type Block, type Inline, toPlainText } from './document-model.js';

/** Figures and tables have a series of numbers each. */
export const KINDS = ['figure', 'table'] as const;
export type Kind = (typeof KINDS)[number];

export const formatLabel = (kind: Kind, number: string): string =>
  `${kind === 'figure' ? 'Figure' : 'Table'} ${number}`;

/** The group is the number. A title without punctuation before it must begin with a capital. */
const createLabelPattern = (prefix: string): RegExp =>
  new RegExp(
    String.raw`^${prefix}(\w+(?:\.\w+)*)(?:[.:](?=\s|$)|(?=\s[-–—]\s|$)|(?<=\d)(?::|(?=[\s–—]+\p{Lu})))`,
    'u',
  );

const LABELS: Record<Kind, RegExp> = {
  // "Figure ", or a spelling such as "Fig " or "figure" if a number follows.
  figure: createLabelPattern(
    String.raw`(?:Fig(?:ure|\.)\s|(?:[Ff]ig(?:ure)?|FIG(?:URE)?)\.?\s?(?=[A-Z]?\d))`,
  ),
  // A number, a capital or a Roman numeral must follow, because "Table entries: …" is prose.
  table: createLabelPattern(
    String.raw`(?:[Tt]ab(?:le)?|TAB(?:LE)?)\.?(?:\s?(?=[A-Z]*\d)|\s(?=(?:[A-Z]|[IVX]+)\b))`,
  ),
};

/** The "4.2" of "Figure 4.2. …" or "Figure 4.2 Success …". A sentence such as "Figure 4.2 shows" is not a caption. */
export const findNumber = (kind: Kind, content: readonly Inline[]): string | undefined =>
  LABELS[kind].exec(toPlainText(content))?.[1];

export type Caption = Block & { type: 'paragraph' };

export const isCaption = (kind: Kind, block: Block | undefined): block is Caption =>
  block?.type === 'paragraph' && findNumber(kind, block.content) !== undefined;

export const isAnyCaption = (block: Block | undefined): block is Caption =>
  KINDS.some((kind) => isCaption(kind, block));

/** Whether a caption is only a label, such as "Figure 3." */
export const isBareLabel = (kind: Kind, content: readonly Inline[]): boolean =>
  toPlainText(content).replace(LABELS[kind], '').trim() === '' && findNumber(kind, content) !== undefined;

const ANSWER_HEADING = /^Answer \S+\s*$/;

/** Markdown joins captions on consecutive lines into one paragraph. Splits its content before each further caption. */
export function splitBetweenCaptions(content: readonly Inline[]): Inline[][] {
  const lines: Inline[][] = [[]];
  for (const inline of content) {
    const pieces =
      inline.type === 'text' ? inline.text.split(/(?<=\n)/).map((text) => ({ ...inline, text })) : [inline];
    for (const piece of pieces) {
      lines.at(-1)?.push(piece);
      if (toPlainText([piece]).endsWith('\n')) lines.push([]);
    }
  }
  // A label without a title may end a sentence that began on the line above.
  const starts = lines.flatMap((line, at) => {
    const text = toPlainText(line).trim();
    return KINDS.some((kind) => LABELS[kind].test(text) && text.replace(LABELS[kind], '') !== '') ? at : [];
  });
  // In prose, a label at the start of a line is only a reference.
  const opening = toPlainText(lines.slice(0, starts[0]).flat()).trim();
  if (starts.length < 2 || !(opening === '' || ANSWER_HEADING.test(opening))) return [[...content]];
  return starts.map((start, at) => {
    const part = lines.slice(at === 0 ? 0 : start, starts[at + 1]).flat();
    return part.at(-1)?.type === 'break' ? part.slice(0, -1) : part;
  });
}

/** Whether a block is only the `**Answer 4.4.**` that begins a written answer. */
export function isAnswerHeading(block: Block | undefined): boolean {
  const [first] = block?.type === 'paragraph' ? block.content : [];
  const isBold = first?.type === 'text' && first.bold === true;
  return isBold && block?.type === 'paragraph' && ANSWER_HEADING.test(toPlainText(block.content));
}

/** The only advice on where to put a caption, because an answer that does not begin with its heading is not recognized. */
export const advisePlacement = (kind: Kind): string =>
  `Give each ${kind} a single caption, as one plain paragraph directly below it. In a written answer, keep **Answer N.** first, and put the caption directly below that.`;

/** Sets the label that begins a caption in bold, together with its punctuation. */
export function emboldenLabel(content: readonly Inline[]): Inline[] {
  const text = toPlainText(content);
  let remaining = Math.max(...KINDS.map((kind) => LABELS[kind].exec(text)?.[0].length ?? 0));
  return content.flatMap((inline): Inline[] => {
    const length = remaining;
    remaining -= toPlainText([inline]).length;
    if (length <= 0 || inline.type !== 'text' || inline.bold) return [inline];
    const label = { ...inline, text: inline.text.slice(0, length), bold: true };
    return remaining < 0 ? [label, { ...inline, text: inline.text.slice(length) }] : [label];
  });
}

const NUMBER = String.raw`(?:[a-z]*\d[a-z\d]*(?:\.\d[a-z\d]*)*|\b(?:[a-z](?:\.\d+)*|[ivx]+)\b)`;
const RANGE = String.raw`(${NUMBER})(?:\s?(?:[-–]|to|through)\s?(${NUMBER}))?`;
const RANGES = String.raw`${RANGE}(?:(?:,?\s(?:and|or|&)\s|,\s?)${RANGE})*`;
const MENTIONS: Record<Kind, RegExp> = {
  figure: new RegExp(String.raw`\bfig(?:ure)?s?\.?\s*(${RANGES})`, 'gi'),
  table: new RegExp(String.raw`\btab(?:le)?s?\.?\s*(${RANGES})`, 'gi'),
};
const MAX_RANGE_LENGTH = 100;

/** The labels in "Table 4.2", "Figures 3, 4 and 7b.1" and "Figures 2–4". "Figure 3a" is a part of figure 3. */
export const listMentionedLabels = (markdown: string): string[] =>
  KINDS.flatMap((kind) =>
    [...markdown.replace(/[*_]/g, '').matchAll(MENTIONS[kind])]
      .flatMap(([, list = '']) => [...list.matchAll(new RegExp(RANGE, 'gi'))])
      .flatMap(([, first = '', last = first]) => [
        first,
        first.replace(/(?<=\d)[a-z]$/, ''),
        ...listNumbersBetween(first, last),
        last,
      ])
      .map((number) => formatLabel(kind, number)),
  );

/** "L1.3" lies between "L1.2" and "L1.4". */
function listNumbersBetween(first: string, last: string): string[] {
  const [from = 0, to = 0] = [first, last].map((number) => Number(/\d+$/.exec(number)?.[0]));
  const length = Math.min(to - from - 1, MAX_RANGE_LENGTH);
  return Array.from({ length }, (_, index) => first.replace(/\d+$/, String(from + index + 1)));
}

/** The label of a figure or a table, if its caption has one. */
export function findLabel(block: Block): string | undefined {
  if (block.type !== 'figure' && block.type !== 'table') return undefined;
  const number = findNumber(block.type, block.caption);
  return number === undefined ? undefined : formatLabel(block.type, number);
}
