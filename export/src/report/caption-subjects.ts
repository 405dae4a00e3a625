/** What a caption can describe: a subject, which takes it, or a stand-in, beside which it stays a paragraph. */
import { findLabel, isCaption, type Kind } from './caption-labels.js';
import { isPlot, isSummary } from './convert-outputs.js';
import {
  type Block,
  COLORS,
  type Figure,
  type Inline,
  isNote,
  type Table,
  toPlainText,
} from './document-model.js';
import { asText, type Cell } from './parse-notebook.js';

/** The blocks made from one cell. */
export interface Section {
  readonly cell: Cell;
  readonly blocks: Block[];
}

export type WarnInCell = (message: string, cell?: Cell) => void;

/** What a caption belongs to. A hidden one is there only to take its caption, which would otherwise go to another. */
export type Subject = (Figure | Table) & { readonly isHidden?: boolean };

export const isSubject = (kind: Kind, block: Block | undefined): block is Subject => block?.type === kind;

export const isHiddenSubject = (block: Block): block is Subject & { isHidden: true } => 'isHidden' in block;

export const isUncaptioned = (kind: Kind, block: Block | undefined): block is Subject =>
  isSubject(kind, block) && block.caption.length === 0;

/** The caption that the library has stored with a plot or a table of results. */
export function findBuiltInCaption(block: Block): string | undefined {
  if (isPlot(block)) return asText(block.meta.caption);
  return block.type === 'table' ? block.builtInCaption : undefined;
}

/** Whether a cell is blank or holds only comments, and so does not separate a subject from its caption. */
export const isEmpty = ({ cell: { type, source, outputs } }: Section): boolean =>
  outputs.length === 0 && (type === 'code' ? source.replace(/^[ \t]*\/\/.*/gm, '') : source).trim() === '';

/** Whether a block is a cell's source or a value's summary, which no caption describes. */
export const isIgnored = (block: Block): boolean => 'isSource' in block || isSummary(block);

export const hasFailed = ({ type, wasRun, outputs }: Cell): boolean =>
  type === 'code' && (!wasRun || outputs.some(({ output_type }) => output_type === 'error'));

export const showedNone = (kind: Kind, section: Section | undefined): boolean =>
  section?.cell.type === 'code' && section.blocks.every(({ type }) => type !== kind);

const isSpace = (inline: Inline): boolean => inline.type !== 'image' && toPlainText([inline]).trim() === '';

/** Whether a paragraph has images that are not figures, such as two side by side. */
export const hasImages = (block: Block | undefined): boolean =>
  block?.type === 'paragraph' && block.content.some(({ type }) => type === 'image');

export const isFormula = (block: Block): boolean =>
  block.type === 'paragraph' && block.content.every((one) => one.type === 'equation' || isSpace(one));

/** Lists a block, and the blocks in its quotation, list items or table cells. */
export function listNested(block: Block): Block[] {
  const children =
    block.type === 'quote'
      ? block.blocks
      : block.type === 'list'
        ? block.items.flat()
        : block.type === 'table'
          ? block.rows.flat().flatMap(({ blocks }) => blocks)
          : [];
  return [block, ...children.flatMap(listNested)];
}

/**
 * Whether a block may serve as a figure or a table, but cannot take its caption: images side by side, a drawing or a table in
 * text, a pasted table, a formula, a game, or the note that replaces a missing picture.
 */
export function isStandIn(kind: Kind, block: Block, section: Section): boolean {
  // A game keeps its own caption.
  if (isSubject(kind, block)) return block.caption.length > 0 && findLabel(block) === undefined;
  if (isIgnored(block) || (section.cell.type === 'code' && !showedNone(kind, section))) return false;
  switch (block.type) {
    case 'figure':
    case 'table':
      return block.caption.length === 0 && findBuiltInCaption(block) === undefined;
    case 'code':
      return true;
    case 'output':
      return block.lines.length > 1 && block.lines.flat().some(({ color }) => color !== COLORS.error);
    case 'paragraph':
      return hasImages(block) || isFormula(block) || block.content.some(isNote);
    default:
      return listNested(block).some((one) => one.type === 'figure' || one.type === 'table' || hasImages(one));
  }
}

/**
 * Whether a block may stand between a subject and its caption: prose, code that prints a line, as `save` does, a
 * summary, or an output of the other kind.
 */
export function isInterlude(kind: Kind, block: Block, { cell, blocks }: Section): boolean {
  if (cell.type !== 'code')
    return (
      block.type === 'list' || (block.type === 'paragraph' && !isCaption(kind, block) && !hasImages(block))
    );
  if (block.type === 'figure' || block.type === 'table')
    return block.type !== kind && blocks.some(({ type }) => type === kind);
  return block.type === 'code' || isSummary(block) || (block.type === 'output' && block.lines.length === 1);
}
