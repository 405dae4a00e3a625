/** A notebook as the body of a web page. Unlike a report, it keeps its links, hints and widgets. */
import { convertCell } from '../build-document.js';
import type { Section } from '../caption-subjects.js';
import { moveCaptions } from '../captions.js';
import {
  type Block,
  COLORS,
  collectWarnings,
  type Report,
  type ReportOptions,
  toPlainText,
} from '../document-model.js';
import { type Cell, isCollapsed, parseNotebook } from '../parse-notebook.js';
import { foldGuessResults } from './fold-guesses.js';
import { type SaveFile, writePageHtml } from './page-html.js';

export { escapeHtml } from '../html-tree.js';
export { slugify } from './page-html.js';

export interface WebPageOptions {
  /** Returns the address for a relative link, or undefined to keep only the link's text. */
  readonly resolveLink: (link: string) => string | undefined;
  readonly readImage?: ReportOptions['readImage'];
  readonly saveFile: SaveFile;
}

export interface WebPage {
  /** The first heading, or ''. */
  readonly title: string;
  /** The first paragraph, as plain text. */
  readonly lead: string;
  readonly html: string;
}

/**
 * @param json a parsed .ipynb file. Its widgets' scripts are copied to the page, so it must come from a trusted author.
 * @throws TypeError if it has no list of cells
 */
export function createWebPage(
  json: unknown,
  { resolveLink, readImage, saveFile }: WebPageOptions,
): Promise<Report<WebPage>> {
  return collectWarnings(async (warn) => {
    const shared = { macros: {}, readImage, web: { resolveLink, runsWidgets: true } };
    const sections: Section[] = [];
    for (const cell of parseNotebook(json, warn).cells) {
      const context = { ...shared, cell, warn: (message: string) => warn(message, cell.number) };
      const blocks = await convertCell(context, true);
      sections.push({
        cell,
        blocks: isCollapsed(cell)
          ? blocks.map((block, i) => (i === 0 ? foldCode(block, cell) : block))
          : blocks,
      });
    }
    moveCaptions(sections);
    const blocks = foldGuessResults(sections);
    const findText = (type: Block['type']): string => {
      const block = blocks.find((one) => one.type === type);
      return block && 'content' in block ? toPlainText(block.content) : '';
    };
    return {
      title: findText('heading'),
      lead: findText('paragraph'),
      html: writePageHtml(blocks, saveFile),
    };
  });
}

/** Folds a cell's source under its opening comment, which says what it draws. */
function foldCode(block: Block, { source }: Cell): Block {
  if (block.type !== 'code') return block;
  const comment = /^\s*\/\/ *(\S.*)/.exec(source)?.[1];
  return {
    type: 'quote',
    color: COLORS.rule,
    summary: comment ? `Code: ${comment}` : 'Code',
    blocks: [block],
  };
}
