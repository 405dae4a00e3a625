/** Some cells of an untrusted notebook as HTML, for a page that shows the work of many students. */
import { checkNode } from '../node-version.js';
import { convertCell } from './build-document.js';
import { addBuiltInCaption } from './caption-numbers.js';
import type { Section } from './caption-subjects.js';
import { moveCaptions } from './captions.js';
import {
  type Block,
  cleanText,
  collectWarnings,
  createParagraph,
  createText,
  type Report,
} from './document-model.js';
import { writeBlocks, writeInlines } from './html.js';
import { extractEquations, PLACEHOLDER } from './math/find-equations.js';
import { parseEquation } from './math/parse-equation.js';
import { type Cell, parseNotebook } from './parse-notebook.js';

/** The style sheet of an excerpt. A page nests it in the rule for the excerpt's container. */
export { STYLE } from './html.js';

checkNode();

/**
 * Renders cells as HTML without scripts or remote resources. Nothing is left out for being folded, and macros do not
 * outlive the call.
 *
 * @param cells cells of an .ipynb file
 * @param definitions earlier Markdown cells, which are read only for their macros
 */
export function renderExcerpt(
  cells: readonly unknown[],
  definitions: readonly unknown[] = [],
): Promise<Report<string>> {
  return collectWarnings(async (warn) => {
    const shared = { macros: {}, readImage: undefined, web: { resolveLink: () => undefined } };
    const sections: Section[] = [];
    for (const cell of parseNotebook({ cells: [...definitions, ...cells] }, () => {}).cells) {
      const isShown = cell.number > definitions.length;
      const context = { ...shared, cell, warn: (message: string) => isShown && warn(message) };
      const blocks = await convertCell(context, cell.source !== '');
      if (isShown) sections.push({ cell, blocks });
    }
    moveCaptions(sections);
    return writeBlocks(
      sections
        .flatMap(({ blocks }) => blocks)
        .map(addBuiltInCaption)
        .map(unfold),
    );
  });
}

/** Renders plain text as HTML, with its equations typeset. An invalid equation appears as its source. */
export function typesetText(source: string): string {
  const { text, equations } = extractEquations(cleanText(source), 'text');
  const cell = parseNotebook({ cells: [{ source }] }, () => {}).cells[0] as Cell;
  const context = { cell, macros: {}, readImage: undefined, warn: () => {} };
  // Splitting puts the index of each equation between two texts.
  const parts = text.split(PLACEHOLDER);
  return writeInlines(
    parts.flatMap((part, i) =>
      i % 2 === 0 ? createText(part) : parseEquation(equations[Number(part)] ?? '', context),
    ),
  );
}

/** Shows a folded text below its label, which may be a part of the answer. */
function unfold(block: Block): Block {
  if (block.type !== 'quote') return block;
  const label = block.summary ? [createParagraph(createText(block.summary, { bold: true }))] : [];
  return { type: 'quote', color: block.color, blocks: [...label, ...block.blocks.map(unfold)] };
}
