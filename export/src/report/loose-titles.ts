/** Finds what the titles that stay in the text describe: captions that no subject has taken, headings and quotations. */
import {
  advisePlacement,
  findNumber,
  formatLabel,
  isAnswerHeading,
  isAnyCaption,
  isCaption,
  type Kind,
} from './caption-labels.js';
import {
  findBuiltInCaption,
  hasFailed,
  hasImages,
  isEmpty,
  isIgnored,
  isInterlude,
  isStandIn,
  isSubject,
  isUncaptioned,
  listNested,
  type Section,
  showedNone,
  type WarnInCell,
} from './caption-subjects.js';
import { type Block, createNote, createParagraph, type Inline, toPlainText } from './document-model.js';

interface Placed {
  readonly block: Block;
  readonly section: Section;
}

interface Title extends Placed {
  readonly number: string;
  /** The blocks on each side, starting with the nearest. */
  readonly above: readonly Placed[];
  readonly below: readonly Placed[];
}

/** The numbers that the author has given to figures, or to tables. */
export interface GivenNumbers {
  /** Those of each subject and stand-in. Images side by side may have several. */
  readonly byBlock: ReadonlyMap<Block, readonly string[]>;
  /** Includes those of titles that describe nothing. */
  readonly all: ReadonlySet<string>;
}

/** Reads the numbers in captions and other titles, after `moveCaptions`. Warns of each title that describes nothing. */
export function readGivenNumbers(kind: Kind, sections: readonly Section[], warn: WarnInCell): GivenNumbers {
  const placed = listBlocks(kind, sections);
  const byBlock = new Map(placed.map((one) => [one.block, listOwnNumbers(kind, one)]));
  const isFree = ({ block }: Placed): boolean => byBlock.get(block)?.length === 0;
  const titles = listTitles(kind, placed.filter(isFree), placed);
  const strays = new Set<Title>();
  const give = (title: Title, owner: Placed | undefined): void => {
    if (owner) byBlock.get(owner.block)?.push(title.number);
    else strays.add(title);
  };

  // Only consecutive captions share a stand-in, as those of two images side by side do.
  const owners = new Map<Block | undefined, Placed | undefined>();
  for (const title of titles.filter(({ block }) => block.type === 'paragraph')) {
    const standIns = [title.above, title.below].flatMap((side) => findStandIn(kind, title, side) ?? []);
    const [before] = title.above;
    const shared = before?.section === title.section ? owners.get(before.block) : undefined;
    const owner =
      standIns.find(isFree) ??
      shared ??
      standIns.find(({ block }) => byBlock.get(block)?.includes(title.number));
    owners.set(title.block, owner);
    give(title, owner);
  }

  // Backwards, so that if the last heading stands below its figure, those before it can do so too.
  const captioned = new Set([...byBlock.values()].flat());
  for (const title of titles.filter(({ block }) => block.type !== 'paragraph').reverse()) {
    const candidates = listHeaded(kind, title).filter(isFree);
    if (!captioned.has(title.number)) give(title, candidates[0]);
    // A heading may repeat a caption's number to discuss its subject, but not as the title of another.
    else if (candidates[0] && isBareNeighbour(kind, title, candidates[0])) give(title, candidates[0]);
  }

  for (const { number, section } of titles.filter((title) => strays.has(title))) {
    warn(
      `its caption "${formatLabel(kind, number)}" is given to no ${kind}, so check the captions after it too. ${advisePlacement(kind)}`,
      section.cell,
    );
  }
  return { byBlock, all: new Set([...captioned, ...titles.map(({ number }) => number)]) };
}

/** Lists the blocks that can separate a title from its subject. A cell that failed or was not run has a warning of its own, and gets a stand-in. */
function listBlocks(kind: Kind, sections: readonly Section[]): Placed[] {
  return sections.flatMap((section) => {
    if (isEmpty(section)) return [];
    const isMissing = hasFailed(section.cell) && showedNone(kind, section);
    const blocks = isMissing ? [createParagraph(createNote('missing'))] : section.blocks;
    return blocks
      .filter((block) => !isIgnored(block) && !isAnswerHeading(block))
      .map((block) => ({ block, section }));
  });
}

/** Lists the numbers in a subject's caption, or those within a block, as in a table that arranges images and their captions. */
function listOwnNumbers(kind: Kind, { block, section }: Placed): string[] {
  const number = isSubject(kind, block) ? findNumber(kind, block.caption) : undefined;
  if (number !== undefined) return [number];
  if (!isSubject(kind, block) && !isStandIn(kind, block, section)) return [];
  const nested = listNested(block);
  // A table without images may merely list the figures.
  if (kind === 'figure' && block.type === 'table' && !nested.some(showsImage)) return [];
  return nested.flatMap(listLines).flatMap((line) => findNumber(kind, line) ?? []);
}

function listLines(block: Block): readonly (readonly Inline[])[] {
  if ('lines' in block) return block.lines;
  return 'content' in block ? [block.content] : 'caption' in block ? [block.caption] : [];
}

const showsImage = (block: Block): boolean => block.type === 'figure' || hasImages(block);

function listTitles(kind: Kind, candidates: readonly Placed[], placed: readonly Placed[]): Title[] {
  const attached = new Set(
    placed.flatMap(({ block }) => (isSubject(kind, block) ? toPlainText(block.caption) : [])),
  );
  return candidates.flatMap((one) => {
    const number = findTitleNumber(kind, one.block);
    // A caption that announces its figure stays in the text as well.
    if (number === undefined || (isCaption(kind, one.block) && attached.has(toPlainText(one.block.content))))
      return [];
    const at = placed.indexOf(one);
    return { ...one, number, above: placed.slice(0, at).reverse(), below: placed.slice(at + 1) };
  });
}

export function findTitleNumber(kind: Kind, block: Block | undefined): string | undefined {
  if (block?.type === 'quote') return findTitleNumber(kind, block.blocks[0]);
  if (block?.type === 'output') return findNumber(kind, block.lines.at(-1) ?? []);
  return block && 'content' in block ? findNumber(kind, block.content) : undefined;
}

/** Finds the stand-in that adjoins a title on one side, or the captions around it. Any output of a code cell adjoins it. */
function findStandIn(kind: Kind, title: Title, side: readonly Placed[]): Placed | undefined {
  const next = side.find(({ block, section }) => section !== title.section || !isAnyCaption(block));
  const adjoining =
    next?.section.cell.type === 'code' ? side.filter(({ section }) => section === next.section) : [next];
  return adjoining.find((one) => one && isStandIn(kind, one.block, one.section));
}

/** Lists what a heading or a quotation may be the title of, starting with the most likely. */
function listHeaded(kind: Kind, title: Title): Placed[] {
  const { block, section, above, below } = title;
  const findNearest = (side: readonly Placed[]): Placed | undefined => {
    const next = side.find((one) =>
      one.section.cell.type === 'code'
        ? one.block.type === kind || isStandIn(kind, one.block, one.section)
        : !isInterlude(kind, one.block, one.section),
    );
    return next && (isUncaptioned(kind, next.block) || isStandIn(kind, next.block, next.section))
      ? next
      : undefined;
  };
  // A table's heading introduces the rest of its cell, whereas a figure's may be a caption in small type.
  const mayFollow = kind === 'figure' || block.type === 'quote' || below[0]?.section !== section;
  const previous = above.filter(
    (one, at) => at === 0 || (one.section === above[0]?.section && one.section.cell.type === 'code'),
  );
  const lower = findStandIn(kind, title, below) ?? findNearest(below);
  const upper = mayFollow ? findNearest(previous) : undefined;
  // A caption is closer to a picture in its own cell than to what the next cell shows.
  const isCloser =
    upper?.section === section && lower?.section !== section && (kind === 'figure' || block.type === 'quote');
  return (isCloser ? [upper, lower] : [lower, upper]).filter((one) => one !== undefined);
}

/** Whether a subject directly below a title has no other way to get a number. */
const isBareNeighbour = (kind: Kind, { below }: Title, one: Placed): boolean =>
  one === below[0] && isSubject(kind, one.block) && findBuiltInCaption(one.block) === undefined;
