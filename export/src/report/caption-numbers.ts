/** Gives the figures and tables that have no caption of the author's their built-in one, and a number. */
import { findNumber, formatLabel, isCaption, type Kind } from './caption-labels.js';
import { isFigureRow, isSubject, isUncaptioned, type Section, type WarnInCell } from './captions.js';
import { isPlot } from './convert-outputs.js';
import { type Block, createText } from './document-model.js';
import { asText } from './parse-notebook.js';

/** The caption that the library has stored with a plot or a table of results. */
function findBuiltInCaption(block: Block): string | undefined {
  if (isPlot(block)) return asText(block.meta.caption);
  return block.type === 'table' ? block.builtInCaption : undefined;
}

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
 * Gives every plot, or every table with a built-in caption, a number, in place. One that the notebook does not number gets
 * its built-in caption, and the number after the previous one's.
 */
export function assignNumbers(kind: Kind, sections: readonly Section[], warn: WarnInCell): void {
  const readNumber = (block: Block): string | undefined =>
    findNumber(kind, isSubject(kind, block) ? block.caption : isCaption(kind, block) ? block.content : []);
  const all = sections.flatMap(({ blocks }) => blocks);
  const taken = new Set(all.map(readNumber));
  const attached = new Set(all.filter(({ type }) => type === kind).map(readNumber));
  const printed = new Set<string>();
  let previous = '0';
  let extras = 0;
  let hasNamedStray = false;
  let skippedAt: number | undefined;
  for (const [at, { cell, blocks }] of sections.entries()) {
    for (const [index, block] of blocks.entries()) {
      if (!isSubject(kind, block) || block.isHidden) continue;
      const given = readNumber(block);
      if (given !== undefined) {
        if (printed.has(given))
          warn(
            `its ${kind} is the second one with the caption "${formatLabel(kind, given)}". Renumber one of them.`,
            cell,
          );
        printed.add(given);
        // If one caption has gone to the table before its own, so have those that continue the sequence.
        const continuesSkip = skippedAt === at - 2 && isEmptied(sections[at - 1]);
        skippedAt = continuesSkip || given === increment(increment(previous)) ? at : undefined;
        previous = given;
      }
      const builtIn = findBuiltInCaption(block);
      if (builtIn === undefined || block.caption.length > 0) continue;
      // The caption between two tables has the number that this one would get, so it may be meant for this one.
      if (kind === 'table' && skippedAt === at - 2 && isEmptied(sections[at - 1])) {
        warn(
          `the caption "${formatLabel(kind, previous)}" above it is given to the table before it. If it is for this one, move it below this cell.`,
          cell,
        );
      }
      skippedAt = undefined;
      // Where the author's numbers leave no gap, a separate series keeps both in order.
      let number = increment(previous);
      if (!taken.has(number)) previous = number;
      while (taken.has(number)) number = `A${++extras}`;
      taken.add(number);
      const label = formatLabel(kind, number);
      for (const reason of listMissedCaptions(kind, number, sections, at, attached)) {
        hasNamedStray = true;
        warn(`its ${kind === 'figure' ? 'plot' : kind} is printed as ${label}, because ${reason}`, cell);
      }
      blocks[index] = {
        ...block,
        caption: [createText(`${label}.`, { bold: true }), createText(` ${builtIn}`)],
      };
    }
  }
  if (kind === 'table' && !hasNamedStray) warnOfStrayCaptions(sections, attached, warn);
}

/** A table without a built-in caption shows no sign that the author's has missed it, or that another has slipped by one. */
function warnOfStrayCaptions(
  sections: readonly Section[],
  attached: ReadonlySet<string | undefined>,
  warn: WarnInCell,
): void {
  if (!sections.some(({ blocks }) => blocks.some((one) => isUncaptioned('table', one) && !one.isHidden)))
    return;
  for (const { cell, blocks } of sections) {
    for (const { content } of blocks.filter((one) => isCaption('table', one))) {
      const number = findNumber('table', content) as string;
      if (attached.has(number)) continue;
      warn(
        `its caption "${formatLabel('table', number)}" is given to no table. Put it directly below its table, and check the captions after it.`,
        cell,
      );
    }
  }
}

/** Describes what the author may have meant as the caption of the subject in section `at`, which has got `number` instead. */
function listMissedCaptions(
  kind: Kind,
  number: string,
  sections: readonly Section[],
  at: number,
  attached: ReadonlySet<string | undefined>,
): string[] {
  const reasons: string[] = [];
  const above = sections[at - 1]?.blocks ?? [];
  const [claimed, ...others] = [...above, ...(sections[at + 1]?.blocks.slice(0, 1) ?? [])].flatMap(
    (block) => findNumberInMarkup(kind, block) ?? [],
  );
  if (claimed !== undefined && ![claimed, ...others].includes(number)) {
    reasons.push(
      `"${formatLabel(kind, claimed)}" beside it is a heading or a quotation. Write a caption as a plain paragraph below its ${kind}.`,
    );
  }
  const below = sections.slice(at + 1).flatMap(({ blocks }) => blocks);
  const stray =
    findStrayNumber(kind, below, attached) ??
    (kind === 'table' ? findStrayNumber(kind, above.toReversed(), attached) : undefined);
  if (stray !== undefined) {
    reasons.push(
      `the caption "${formatLabel(kind, stray)}" is not directly below it. If that is its caption, begin the next cell with it.`,
    );
  }
  return reasons;
}

/** The number of a caption that no subject has taken, if it comes before the first subject. */
function findStrayNumber(
  kind: Kind,
  blocks: readonly Block[],
  attached: ReadonlySet<string | undefined>,
): string | undefined {
  const next = blocks.find(
    (block) => block.type === kind || isFigureRow(kind, block) || isCaption(kind, block),
  );
  const number = isCaption(kind, next) ? findNumber(kind, next.content) : undefined;
  return attached.has(number) ? undefined : number;
}

/** The number in a heading or quotation that reads like a caption. */
function findNumberInMarkup(kind: Kind, block: Block): string | undefined {
  if (block.type === 'heading') return findNumber(kind, block.content);
  const first = block.type === 'quote' ? block.blocks[0] : undefined;
  return isCaption(kind, first) ? findNumber(kind, first.content) : undefined;
}
