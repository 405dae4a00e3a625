import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { upgradeId } from '../../assignments/editions/editions.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { formatAnswerKey, type LoggedRun, type RecordedTotal } from '../gradebook/gradebook.js';
import {
  addDependencies,
  hasChangedFigureOrDependency,
  isDependencyFingerprint,
  omitFigures,
} from '../gradebook/marked-figures.js';
import { type AnswerVersion, isCovered, listFigures } from '../gradebook/review.js';
import type { WorksheetTime } from '../lateness/worksheet-times.node.js';
import { parseEditedJson } from '../settings/course-json.node.js';
import { formatRowKey, type Override, parseRowKey, type RowTarget } from '../settings/override-rows.js';
import { isUnplacedFingerprint } from '../text/fingerprint.node.js';
import { readText, type Warn } from '../text/read-text.node.js';
import type { RecordedGrade } from './changed-grades.js';
import type { HeirFinder } from './follow-renames.js';
import type { RecordedFile } from './recorded-files.node.js';

/** Format 1 has numbers in place of the ids of built-in assignments. */
const FORMAT = 2;

/** A row without an answer id, and the answer that it was typed for. */
interface TypedMark {
  /** The row's points, or else its comment. Another value is a new mark. */
  readonly value: number | string | undefined;
  /** The row's own spelling of its target, which survives a change of the student's name in the results. */
  readonly spelling: string;
  readonly marked: readonly string[];
}

interface Entry {
  /** The fingerprints of the answer in the latest results. */
  readonly shown: readonly string[];
  readonly typed?: TypedMark | undefined;
  /**
   * The fingerprints in a mark from an earlier release or sheet, and the present ones of its answer. Null if there is no such mark,
   * and absent in the entries of those releases.
   */
  readonly upgrade?: { readonly from: string; readonly to: readonly string[] } | null;
  /** The dependencies of the marked versions when they were first seen. They count for a mark up to 1.8.0, which has none of its own. */
  readonly firstDependencies?: readonly string[] | undefined;
  /** Once the answer has been seen on a sheet with a label above its experiment: its files that still lack the label. */
  readonly unlabelledFiles?: readonly string[] | undefined;
}

type Work = Pick<AnswerVersion, 'file' | 'fingerprints' | 'figures' | 'unlabelledFingerprints'>;

/** What one run leaves for the next, besides the answers. */
export interface GradingHistory {
  readonly grades: readonly RecordedGrade[];
  /** The totals that were put into Moodle's worksheets. Releases up to 2.0.0 list all that were final before `grades`. */
  readonly totals: readonly RecordedTotal[];
  /** The fingerprints of the cells that the course's handouts have had. */
  readonly handoutCells: readonly string[];
  readonly worksheetTimes: readonly WorksheetTime[];
  /** Empty in the records of releases up to 2.0.0. */
  readonly runs: readonly LoggedRun[];
  /** Undefined in the records of releases up to 3.0.0. */
  readonly files?: readonly RecordedFile[] | undefined;
  /** Identifies the course in a browser's storage, whatever its folder is called. */
  readonly id?: string | undefined;
}

export const locateMarkRecord = (overrides: string): string =>
  `${overrides.replace(/\.csv$/i, '')}.marked.json`;

/**
 * Remembers which answer each hand-typed row of the overrides file was for, and the grades of earlier runs. That
 * file is the teacher's, so the record is a file beside it. It is not among the results,
 * which a teacher may delete. Without an overrides file, it is a hidden file beside the grades.
 */
export class MarkRecord {
  history: GradingHistory;
  readonly id: string;
  private readonly path: string | undefined;
  private earlier: ReadonlyMap<string, Entry>;
  private readonly bySpelling = new Map<string, TypedMark>();
  /** The key of each answer's latest entry, which is under another notebook if the answer has moved since. */
  private latestKeys: ReadonlyMap<string, string> = new Map();
  private readonly current = new Map<string, Entry>();

  /**
   * @param readResults returns the grades in the last results. The first releases recorded none, so these stand in for them.
   * @throws ArgumentError if the file is damaged
   */
  constructor(path: string | undefined, readResults: () => readonly RecordedGrade[]) {
    this.path = path;
    const { entries, ...history }: ReturnType<typeof readRecord> =
      path !== undefined && existsSync(path)
        ? readRecord(path)
        : { entries: new Map(), grades: [], totals: [], handoutCells: [], worksheetTimes: [], runs: [] };
    this.earlier = entries;
    this.id = history.id ?? randomUUID();
    this.history = history.grades.length > 0 ? history : { ...history, grades: readResults() };
    for (const { typed } of this.earlier.values()) if (typed) this.bySpelling.set(typed.spelling, typed);
  }

  /** Files the records under the students' present names. Call it before any answer is looked up. */
  followRenames(findHeirs: HeirFinder): void {
    // What has been renamed comes last, and so replaces the heir's own entry.
    const follow = <One extends Pick<RecordedTotal, 'student' | 'notebook'>>(all: readonly One[]): One[] =>
      all
        .flatMap((one) => findHeirs(one.student, one.notebook).map((student) => ({ one, student })))
        .sort((a, b) => Number(a.student !== a.one.student) - Number(b.student !== b.one.student))
        .map(({ one, student }) => ({ ...one, student }));
    const entries = [...this.earlier].map(([key, entry]) => ({ ...parseRowKey(key), entry }));
    this.earlier = new Map(follow(entries).map((one) => [formatRowKey(one), one.entry]));
    const { grades, totals } = this.history;
    this.history = { ...this.history, grades: follow(grades), totals: follow(totals) };
    const present = this.history.grades.filter(({ isGone }) => !isGone);
    this.latestKeys = new Map(present.map((grade) => [formatAnswerKey(grade), formatRowKey(grade)]));
  }

  /**
   * Records the answer that the results now show, and returns the fingerprints of the one that `row` marks. A new row is
   * for the answer in the previous results, if they had one, because a resubmission may have arrived since the teacher read those.
   *
   * @param former the ways in which an earlier release may have identified the same answer
   * @param work the answer's versions and unplaced work
   */
  bind(
    target: RowTarget,
    shown: readonly string[],
    row: Override | undefined,
    former: readonly (readonly string[])[],
    work: readonly Work[],
  ): readonly string[] {
    const key = formatRowKey(target);
    const entry = this.findEntry(target);
    const typed = row && row.answerId === undefined ? this.bindTyped(row, entry, shown) : undefined;
    const marked = typed?.marked ?? row?.answerId ?? shown;
    const isFormer =
      entry?.upgrade === undefined &&
      !isCovered(shown, marked) &&
      !marked.some(isUnplacedFingerprint) &&
      former.some((one) => isCovered(one, marked));
    const from = marked.join(' ');
    let upgrade = isFormer ? { from, to: omitFigures(shown) } : (entry?.upgrade ?? null);
    const listSeen = (recorded: readonly string[] = []): readonly string[] => [
      ...addDependencies(marked, recorded),
      ...(upgrade?.from === from && !isCovered(shown, marked) ? upgrade.to : []),
    ];
    const dependencies = shown.filter(isDependencyFingerprint);
    const labelled = work.filter((one) => one.unlabelledFingerprints).map(({ file }) => file);
    const hasNewLabel = labelled.some((file) => entry?.unlabelledFiles?.includes(file) ?? true);
    const unlabelledFiles = hasNewLabel
      ? work.map(({ file }) => file).filter((file) => !labelled.includes(file))
      : entry?.unlabelledFiles;
    // Only when the label arrives, since what the student later adds below it no longer belongs to the answer above.
    const isRegrouped = hasNewLabel && !isCovered(shown, marked);
    if (isRegrouped && coversUnlabelled(listSeen(entry?.firstDependencies), work))
      upgrade = { from, to: [...omitFigures(shown), ...dependencies] };
    const firstDependencies = entry?.firstDependencies ?? findMarkedDependencies(listSeen(), work);
    this.current.set(key, { shown, typed, upgrade, firstDependencies, unlabelledFiles });
    return listSeen(firstDependencies);
  }

  /** Returns the fingerprints that `row` marks, and then those of the answer in the previous results. */
  listKnown(target: RowTarget, row: Override | undefined): string[] {
    const entry = this.findEntry(target);
    const marked = row && (row.answerId ?? this.bindTyped(row, entry, []).marked);
    return [...(marked ?? []), ...(entry?.shown ?? [])];
  }

  /** Returns the fingerprints of the answer that a row has marked, if they are known. */
  findMarked(row: Override): readonly string[] {
    return row.answerId ?? this.bindTyped(row, this.findEntry(row), []).marked;
  }

  private findEntry(target: RowTarget): Entry | undefined {
    return (
      this.earlier.get(this.latestKeys.get(formatAnswerKey(target)) ?? '') ??
      this.earlier.get(formatRowKey(target))
    );
  }

  private bindTyped(row: Override, entry: Entry | undefined, shown: readonly string[]): TypedMark {
    const value = row.points ?? row.comment;
    const known = [entry?.typed, this.bySpelling.get(row.spelling)].find((one) => one?.value === value);
    const seen = entry?.shown.length ? entry.shown : shown;
    return { value, spelling: row.spelling, marked: known?.marked ?? seen };
  }

  /** Whether an earlier run has read a row, known by its spelling or its answer id, as a mark for this assignment. */
  hasBound(id: string, spelling: string, answerId: string): boolean {
    const [first = ''] = answerId.split(' ');
    return [...this.earlier].some(
      ([key, { typed, shown }]) =>
        (typed?.spelling === spelling || shown.includes(first)) && parseRowKey(key).id === id,
    );
  }

  /** Leaves out the dependencies, which earlier releases lack, and the figures from elsewhere, since adding one does not change the answer. */
  getShown(target: RowTarget): readonly string[] {
    return omitFigures(this.current.get(formatRowKey(target))?.shown ?? []);
  }

  /** Returns all fingerprints of an answer, in the previous results and in the present ones. */
  listShown(target: RowTarget): { readonly earlier: readonly string[]; readonly present: readonly string[] } {
    return {
      earlier: this.findEntry(target)?.shown ?? [],
      present: this.current.get(formatRowKey(target))?.shown ?? [],
    };
  }

  /** Whether the previous results had this version of an answer, under any fingerprints that an earlier release gave it. */
  wasShown(target: RowTarget, version: AnswerVersion): boolean {
    const { earlier } = this.listShown(target);
    if (earlier.length === 0 || hasChangedFigureOrDependency(listFigures([version]), earlier)) return false;
    const isShown = ([first = '']: readonly string[] = []): boolean => earlier.includes(first);
    const { fingerprints, formerFingerprints, unlabelledFingerprints, listEarlierFingerprints } = version;
    return (
      [fingerprints, formerFingerprints, unlabelledFingerprints].some(isShown) ||
      (listEarlierFingerprints?.() ?? []).some(isShown)
    );
  }

  /** Keeps the entries of the students and notebooks that this run has not graded. */
  async save(history: GradingHistory, warn: Warn): Promise<void> {
    if (this.path === undefined) return;
    const spellings = new Set([...this.current.values()].flatMap(({ typed }) => typed?.spelling ?? []));
    const kept = [...this.earlier].filter(([, { typed }]) => !typed || !spellings.has(typed.spelling));
    const answers = Object.fromEntries([...kept, ...this.current]);
    try {
      await writeFileAtomically(this.path, formatRecord(answers, { ...history, id: this.id }));
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      warn(
        `${error.message} Without it, a mark that you type by hand also applies to a later resubmission, changed grades may go unreported, and grades are lost with their files.`,
      );
    }
  }
}

/** A teacher may have to correct a time, so the times come first, each in a line of its own. */
function formatRecord(
  answers: Record<string, Entry>,
  { worksheetTimes, ...history }: GradingHistory,
): string {
  const times = worksheetTimes.map((one) => `\n${JSON.stringify(one)}`).join(',');
  const rest = JSON.stringify({ format: FORMAT, answers, ...history }).slice('{'.length);
  return `{"worksheetTimes":[${times}\n],\n${rest}\n`;
}

/** Finds the dependencies of the versions that a mark covers. Those of a correction say nothing about what was marked. */
function findMarkedDependencies(marked: readonly string[], work: readonly Work[]): string[] | undefined {
  const figures = listFigures(work.filter(({ fingerprints }) => isCovered(fingerprints, marked)));
  const dependencies = figures.flatMap(({ shown }) => shown.filter(isDependencyFingerprint));
  return dependencies.length === 0 || hasChangedFigureOrDependency(figures, marked)
    ? undefined
    : dependencies;
}

/** Whether a mark is for this work as it was before an update put the label above a sheet's experiment. */
function coversUnlabelled(marked: readonly string[], work: readonly Work[]): boolean {
  const lists = work.map((one) => one.unlabelledFingerprints ?? one.fingerprints);
  const dependencies = lists.map((list) => ({ shown: list.filter(isDependencyFingerprint), edited: [] }));
  return isCovered(lists.flat(), marked) && !hasChangedFigureOrDependency(dependencies, marked);
}

function upgradeKey(key: string): string {
  const target = parseRowKey(key);
  return formatRowKey({ ...target, id: upgradeId(target.id) });
}

interface StoredRecord extends Partial<GradingHistory> {
  readonly format: number;
  readonly answers: Record<string, Entry>;
}

function readRecord(path: string): GradingHistory & { readonly entries: Map<string, Entry> } {
  const isGrade = (grade: unknown): boolean =>
    isRecord(grade) && (grade.points === null || typeof grade.points === 'number');
  const isEntry = (entry: unknown): boolean =>
    isRecord(entry) &&
    Array.isArray(entry.shown) &&
    Array.isArray(entry.firstDependencies ?? []) &&
    Array.isArray(entry.unlabelledFiles ?? []) &&
    (entry.typed === undefined || (isRecord(entry.typed) && Array.isArray(entry.typed.marked)));
  const isTime = (one: unknown): boolean =>
    isRecord(one) &&
    [one.file, one.time, one.participant, one.checksum].every((value) => typeof value === 'string');
  const isFile = (one: unknown): boolean =>
    isRecord(one) &&
    isRecord(one.origin) &&
    [one.parts, one.assignments, one.notebooks, one.owners].every(Array.isArray);
  const { json, problems } = parseEditedJson(readText(path));
  try {
    const {
      format,
      answers,
      grades = [],
      totals = [],
      handoutCells = [],
      worksheetTimes = [],
      runs = [],
      files,
      id,
    } = json as StoredRecord;
    const entries = new Map(Object.entries<Entry>(answers).map(([key, entry]) => [upgradeKey(key), entry]));
    const isValid =
      [...entries.values()].every(isEntry) &&
      [...grades, ...totals].every(isGrade) &&
      worksheetTimes.every(isTime) &&
      (files ?? []).every(isFile) &&
      runs.every(({ versions, times }) => Array.isArray(versions) && times.every(isRecord));
    if (problems.length === 0 && [1, FORMAT].includes(format) && isValid)
      return { entries, grades, totals, handoutCells: [...handoutCells], worksheetTimes, runs, files, id };
  } catch {
    // Reported below, like a file with other contents.
  }
  const fault = problems.length > 0 ? `: ${problems.join(' ')}` : ' or from a newer version.';
  throw new ArgumentError(
    `'${path}' records which answers you marked, but is damaged${fault} If you have edited it, correct that. Otherwise restore it, or delete it to apply the marks that you typed by hand to the present answers, and the present times to all files. Deleting it loses the grades whose files are gone.`,
  );
}
