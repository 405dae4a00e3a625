/** Works out which assignments the numbers in a notebook's text stand for. The notebook may be of any edition, or mix several. */
import { isRecord } from '../../util/arguments/argument-checks.js';
import { ASSIGNMENT_HEADING, findCheckCalls, parseWrittenAnswer } from '../authoring/notebook-text.js';
import {
  EDITIONS,
  getLatestNumber,
  isInWorkbook,
  listMeanings,
  type Numbered,
  upgradeId,
} from './editions.js';
import type { Numbering } from './released-editions.js';

export interface TextCell {
  readonly isCode?: boolean;
  readonly source: string;
  readonly metadata?: unknown;
}

/** A heading such as `**4.1 (5 points).**`. */
export interface Statement extends Numbered {
  readonly cell: number;
  readonly of: number;
}

export interface WrittenCell {
  readonly id: string;
  readonly cell: number;
  /** Empty if the answer has not been started. */
  readonly text: string;
  /** The other written answers that its heading can mean, if only its position tells them apart. */
  readonly rivals: readonly string[];
}

/** One edition of one notebook of the workbook. */
export interface NotebookEdition {
  readonly notebook: string;
  readonly numbering: Numbering;
}

export interface NotebookAssignments {
  readonly statements: readonly Statement[];
  readonly written: readonly WrittenCell[];
  /** What the notebook is a copy of: the best match, and any notebooks that were joined to it. */
  readonly editions: readonly NotebookEdition[];
  /** Returns the number that an assignment has in this notebook. */
  readonly getNumber: (id: string) => string;
}

/** Oldest first. */
export const NOTEBOOK_EDITIONS: readonly NotebookEdition[] = EDITIONS.flatMap((edition) =>
  Object.entries(edition).map(([notebook, numbering]) => ({ notebook, numbering })),
);

/** Lists the ids of the workbook's assignments whose checks a cell calls. */
export const listCheckedIds = (source: string): string[] =>
  findCheckCalls(source)
    .map(({ name, literal }) => (name === 'survives' ? `survives-${literal}` : name))
    .filter(isInWorkbook);

const isChallenge = (id: string): boolean => id.startsWith('survives-');

/** A check's name cannot have a hyphen. A test keeps this in line with the definitions. */
export const isWrittenId = (id: string): boolean => id.includes('-') && !isChallenge(id);

/**
 * A statement is for the assignment that is answered below it. Those statements show the notebook's edition, which decides
 * the rest.
 *
 * @param isOwn whether a course has an assignment of its own with this id
 */
export function readAssignments(
  cells: readonly TextCell[],
  isOwn: (id: string) => boolean = () => false,
): NotebookAssignments {
  const headings = cells.flatMap(({ isCode, source }, cell) =>
    isCode
      ? []
      : Array.from(source.matchAll(ASSIGNMENT_HEADING), ([, assignment = '', of]) => ({
          assignment,
          cell,
          of: Number(of),
        })),
  );
  const answers = cells.map((cell) => (cell.isCode ? undefined : readAnswer(cell, isOwn)));
  const certain = cells.map(({ isCode, source }, i) => {
    const candidates = answers[i]?.candidates ?? [];
    return isCode ? listCheckedIds(source) : candidates.length === 1 ? candidates : [];
  });
  const confirmed = headings.map(({ assignment, cell }, i) => {
    const below = certain.slice(cell, headings[i + 1]?.cell).flat();
    // An update may leave the answer to a retired assignment beside the one that has its number now.
    return { assignment, id: listMeanings(assignment).findLast((id) => below.includes(id)) };
  });
  const editions = identifyEditions(confirmed, new Set(certain.flat()));
  const findInEdition = (number: string): string | undefined =>
    editions.flatMap(({ numbering }) => Object.keys(numbering).filter((id) => numbering[id] === number))[0];

  const statements = headings.map(({ assignment, ...rest }, i): Statement => {
    const usual = isOwn(assignment) ? undefined : listMeanings(assignment)[0];
    return { ...rest, assignment, id: confirmed[i]?.id ?? findInEdition(assignment) ?? usual ?? assignment };
  });
  const written = answers.flatMap((answer, cell): WrittenCell[] => {
    if (answer === undefined) return [];
    const { candidates, text } = answer;
    const isStated = (id: string): boolean => statements.some((one) => one.id === id);
    const question = statements.findLast((one) => one.cell < cell)?.id;
    const metadata = cells[cell]?.metadata;
    const isRemoved = isRecord(metadata) && 'quorumlab_removed' in metadata;
    const placed = isRemoved
      ? candidates.find((id) => !isStated(id))
      : (candidates.find((id) => id === question) ?? candidates.find(isStated));
    const id = placed ?? (candidates[0] as string);
    return [{ id, cell, text, rivals: candidates.filter((other) => other !== id) }];
  });
  const getNumber = (id: string): string => {
    const stated = statements.find((one) => one.id === id);
    if (stated !== undefined) return stated.assignment;
    const edition = editions.find(({ numbering }) => Object.hasOwn(numbering, id));
    return getNumberIn(edition?.numbering ?? editions[0]?.numbering ?? {}, id);
  };
  return { statements, written, editions, getNumber };
}

/** An assignment that an edition lacks is shown by its latest number, unless the edition uses that for another. */
export function getNumberIn(numbering: Numbering, id: string): string {
  if (Object.hasOwn(numbering, id)) return numbering[id] ?? id;
  const latest = getLatestNumber(id);
  return Object.values(numbering).includes(latest) ? id : latest;
}

/** Reads a cell as a written answer, and lists the assignments that its heading and metadata allow. */
function readAnswer(cell: TextCell, isOwn: (id: string) => boolean) {
  const answer = parseWrittenAnswer(cell);
  if (answer === undefined) return undefined;
  const { number, text } = answer;
  const stamped = answer.id === undefined ? undefined : upgradeId(answer.id);
  if (number === undefined) return { candidates: [stamped as string], text };
  const named = [
    ...(isOwn(number) || stamped === number ? [number] : []),
    ...listMeanings(number).filter(isWrittenId),
  ];
  // A student may copy an answer's cell, with its metadata, and change the heading.
  const candidates = stamped !== undefined && named.includes(stamped) ? [stamped] : named;
  return { candidates: candidates.length > 0 ? candidates : [number], text };
}

/** Finds the edition that agrees best with a notebook's statements or, if it has none, with its answers. */
function identifyEditions(
  stated: readonly { readonly assignment: string; readonly id: string | undefined }[],
  answered: ReadonlySet<string>,
): NotebookEdition[] {
  const ranked = NOTEBOOK_EDITIONS.flatMap((edition, age) => {
    const { numbering } = edition;
    const shared = Object.keys(numbering).filter((id) => answered.has(id));
    if (shared.length === 0) return [];
    // An exercise without a number has no statement, but it has an answer.
    const isExpected = (id: string): boolean => stated.length === 0 || numbering[id] !== null;
    const graded = Object.keys(numbering).filter((id) => isExpected(id) && !isChallenge(id));
    const present = graded.filter((id) =>
      stated.length === 0 ? answered.has(id) : stated.some(({ assignment }) => assignment === numbering[id]),
    );
    const agreeing = stated.filter(({ assignment, id }) => id !== undefined && numbering[id] === assignment);
    const surplus = 2 * present.length - graded.length;
    // Among equals, an assignment belongs to its later notebook, and a number keeps its first meaning.
    const since = NOTEBOOK_EDITIONS.findIndex(({ notebook }) => notebook === edition.notebook);
    return [{ edition, shared, surplus, rank: [agreeing.length, surplus, shared.length, since, -age] }];
  }).sort((a, b) => b.rank.map((value, i) => value - (a.rank[i] as number)).find(Boolean) ?? 0);

  const found: NotebookEdition[] = [];
  for (const { edition, shared, surplus } of ranked) {
    const isExplained = (id: string): boolean => found.some(({ numbering }) => Object.hasOwn(numbering, id));
    const isJoined =
      surplus > 0 &&
      !shared.every(isExplained) &&
      !found.some(({ notebook }) => notebook === edition.notebook);
    if (found.length === 0 || isJoined) found.push(edition);
  }
  return found;
}
