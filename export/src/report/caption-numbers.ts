/** Gives the figures and tables that have no caption of the author's their built-in one, and a number. */
import { advisePlacement, formatLabel, type Kind } from './caption-labels.js';
import {
  findBuiltInCaption,
  isHiddenSubject,
  isUncaptioned,
  type Section,
  type WarnInCell,
} from './caption-subjects.js';
import { isPlot } from './convert-outputs.js';
import { type Block, createText } from './document-model.js';
import { findTitleNumber, type GivenNumbers, readGivenNumbers } from './loose-titles.js';

/** Gives a plot or a table without a caption its built-in one, without a number. */
export function addBuiltInCaption(block: Block): Block {
  const text = findBuiltInCaption(block);
  const isWanted = text && 'caption' in block && block.caption.length === 0;
  return isWanted ? { ...block, caption: [createText(text)] } : block;
}

const increment = (number: string): string => number.replace(/\d+$/, (last) => String(Number(last) + 1));

/** Whether a text cell held only captions, which have moved to their subjects. */
const isEmptied = (section: Section | undefined): boolean =>
  section?.cell.type === 'markdown' && section.cell.source.trim() !== '' && section.blocks.length === 0;

/**
 * Gives every plot, or every table with a built-in caption, a number, in place. One without a caption of the author's gets its
 * built-in caption, and the number in its heading, or else the number after the previous one's.
 */
export function assignNumbers(kind: Kind, sections: readonly Section[], warn: WarnInCell): void {
  const given = readGivenNumbers(kind, sections, warn);
  const taken = new Set(given.all);
  const printed = new Set<string>();
  let previous = '0';
  let extras = 0;
  let skippedAt: number | undefined;
  for (const [at, { cell, blocks }] of sections.entries()) {
    for (const [index, block] of blocks.entries()) {
      if (isHiddenSubject(block)) continue;
      const own = [...new Set(given.byBlock.get(block))];
      const followsSkip = skippedAt === at - 2 && isEmptied(sections[at - 1]);
      for (const number of own) {
        if (printed.has(number))
          warn(
            `its ${kind} is the second one with the caption "${formatLabel(kind, number)}". Renumber one of them.`,
            cell,
          );
        printed.add(number);
        // If one caption has gone to the table before its own, so have those that continue the sequence.
        skippedAt = followsSkip || number === increment(increment(previous)) ? at : undefined;
        previous = number;
      }
      const builtIn = findBuiltInCaption(block);
      if (builtIn === undefined || !isUncaptioned(kind, block)) continue;
      let [number] = own;
      if (number === undefined) {
        number = increment(previous);
        // A title between two subjects that has the number which the other one would get may be meant for that one.
        const isMissed = kind === 'table' ? followsSkip : isHeadingOfNext(number, sections, at, given);
        if (isMissed) {
          const [label, where] =
            kind === 'table'
              ? [previous, 'above it is given to the table before it']
              : [number, 'below it is given to the next figure'];
          warn(
            `the caption "${formatLabel(kind, label)}" ${where}. If it is for this one, move it. ${advisePlacement(kind)}`,
            cell,
          );
        }
        skippedAt = undefined;
        // Where the author's numbers leave no gap, a separate series keeps both in order.
        if (!taken.has(number)) previous = number;
        while (taken.has(number)) number = `A${++extras}`;
        taken.add(number);
      }
      blocks[index] = {
        ...block,
        caption: [createText(`${formatLabel(kind, number)}.`, { bold: true }), createText(` ${builtIn}`)],
      };
    }
  }
}

/** Whether the cell after section `at` begins with a heading or a quotation that has given this number to a later plot. */
function isHeadingOfNext(
  number: string,
  sections: readonly Section[],
  at: number,
  { byBlock }: GivenNumbers,
): boolean {
  return (
    findTitleNumber('figure', sections[at + 1]?.blocks[0]) === number &&
    sections
      .slice(at + 2)
      .some(({ blocks }) =>
        blocks.some((one) => isPlot(one) && one.caption.length === 0 && byBlock.get(one)?.includes(number)),
      )
  );
}
