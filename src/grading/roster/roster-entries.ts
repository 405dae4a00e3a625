/* Decides which rows of a roster's files are one student, and which worksheet counts if several cover one submission. */
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Worksheet, WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import type { Warn } from '../text/read-text.node.js';
import { isSimilarName, listNameKeys, normalizeName } from '../text/student-names.js';

/** A student on the roster. */
export interface RosterEntry {
  readonly name: string;
  readonly email: string | undefined;
  readonly canvasId: string | undefined;
  readonly login: string | undefined;
  /** The student's id in the assignment of each Moodle worksheet. */
  readonly moodleIds: readonly string[];
  /** The names that have such an id, normalized: `participant 5176`, and the student's folder in the download. */
  readonly identifiers: readonly string[];
  /** Whether the name is only Moodle's identifier, as under blind marking. */
  readonly isAnonymous: boolean;
  /** A key for each file or worksheet that lists the student. */
  readonly tables: readonly string[];
  /** Whether only a name or Moodle's identifier connects the student's rows. */
  readonly isJoinedWithoutAddress?: boolean;
  /** The student's groups, each with a key for the column that names it. */
  readonly groups: readonly { readonly name: string; readonly column: string }[];
  /** Every cell of the student's row, normalized. */
  readonly cells: ReadonlySet<string>;
  /** Every cell of the student's row, and every two adjacent cells, normalized. */
  readonly aliases: ReadonlySet<string>;
  /** The keys of the student's names, for other spellings. */
  readonly keys: ReadonlySet<string>;
}

/** Joins rows by address or Canvas id, then by Moodle's identifier, then by a name that is unique in each table. */
export function joinEntries(rows: readonly RosterEntry[]): RosterEntry[] {
  // Only some files may have the Canvas id.
  const findKey = ({ canvasId, email }: RosterEntry): string | undefined =>
    canvasId ??
    (email && (rows.find((one) => one.email === email && one.canvasId)?.canvasId ?? email.toLowerCase()));
  const byAddress = [...groupBy(rows, (one) => findKey(one) ?? one).values()].map(mergeEntries);

  const identifiers = new Set(rows.flatMap((row) => row.identifiers));
  const byIdentifier = joinByKey(
    byAddress,
    (entry) => [...entry.identifiers, ...entry.aliases].filter((alias) => identifiers.has(alias)),
    (a, b) => ![a, b].every(isNamedByMoodle) || isSimilarName(a.name, b.name),
  );

  const tables = groupBy(rows, (row) => row.tables[0]);
  const names = new Map(
    [...tables].map(([table, own]) => [table, own.map(({ name }) => listNameKeys(name))]),
  );
  const known = new Map([...names].map(([table, keys]) => [table, new Set(keys.flat())]));
  const isMostlyIn = (table: string, other: string): boolean => {
    const own = names.get(table) ?? [];
    return 2 * own.filter((keys) => keys.some((key) => known.get(other)?.has(key))).length > own.length;
  };
  // The lists of two sections have few names in common, and those are namesakes.
  const isSameClass = (a: RosterEntry, b: RosterEntry): boolean =>
    a.tables.some((one) => b.tables.some((other) => isMostlyIn(one, other) || isMostlyIn(other, one)));
  const byName = joinByKey(
    byIdentifier,
    ({ name, isAnonymous }) => (isAnonymous ? [] : [`=${normalizeName(name)}`, ...listNameKeys(name)]),
    (a, b) => !haveDifferentIds(a, b) && isSameClass(a, b),
  );
  return byName.map((entry) =>
    byAddress.includes(entry) ? entry : { ...entry, isJoinedWithoutAddress: true },
  );
}

/** Whether two students on the roster may be one, because a worksheet's row could not be joined with another table's. */
export function mayBeSameStudent(a: RosterEntry, b: RosterEntry): boolean {
  if (shareTable(a, b)) return false;
  if (a.isAnonymous || b.isAnonymous) return true;
  const inMoodle = [a, b].filter(isNamedByMoodle).length;
  // Moodle writes a student's name and address alike in every worksheet. Another list may differ in either.
  if (inMoodle === 2) return !haveDifferentIds(a, b) && isSimilarName(a.name, b.name);
  return inMoodle === 1 && (!haveDifferentIds(a, b) || isSimilarName(a.name, b.name));
}

const isNamedByMoodle = ({ moodleIds, isAnonymous }: RosterEntry): boolean =>
  moodleIds.length > 0 && !isAnonymous;

const shareTable = (a: RosterEntry, b: RosterEntry): boolean =>
  a.tables.some((table) => b.tables.includes(table));

const haveDifferentIds = (a: RosterEntry, b: RosterEntry): boolean =>
  (['email', 'canvasId', 'login'] as const).some(
    (id) => a[id] && b[id] && a[id].toLowerCase() !== b[id].toLowerCase(),
  );

/** Joins the entries that have a key in common, if all are from different tables and every two of them agree. */
function joinByKey(
  entries: readonly RosterEntry[],
  listKeys: (entry: RosterEntry) => string[],
  agree: (a: RosterEntry, b: RosterEntry) => boolean,
): RosterEntry[] {
  let joined = entries;
  const keys = entries.flatMap((entry, index) => listKeys(entry).map((key) => ({ key, index })));
  for (const holders of groupBy(keys, ({ key }) => key).values()) {
    const same = [...new Set(holders.map(({ index }) => joined[index] as RosterEntry))];
    const isOneStudent = same.every((a, i) =>
      same.slice(0, i).every((b) => !shareTable(a, b) && agree(a, b)),
    );
    if (same.length === 1 || !isOneStudent) continue;
    const merged = mergeEntries(same);
    joined = joined.map((entry) => (same.includes(entry) ? merged : entry));
  }
  return [...new Set(joined)];
}

const mergeEntries = (same: readonly RosterEntry[]): RosterEntry => ({
  ...(same.find(({ isAnonymous }) => !isAnonymous) ?? (same[0] as RosterEntry)),
  email: same.find(({ email }) => email)?.email,
  canvasId: same.find(({ canvasId }) => canvasId)?.canvasId,
  login: same.find(({ login }) => login)?.login,
  tables: same.flatMap(({ tables }) => tables),
  moodleIds: same.flatMap(({ moodleIds }) => moodleIds),
  identifiers: same.flatMap(({ identifiers }) => identifiers),
  groups: same.flatMap(({ groups }) => groups),
  cells: new Set(same.flatMap(({ cells }) => [...cells])),
  aliases: new Set(same.flatMap(({ aliases }) => [...aliases])),
  keys: new Set(same.flatMap(({ keys }) => [...keys])),
});

/**
 * Drops the rows that a later worksheet replaces: those that it repeats, and those of `course.json` for which this run was
 * given another. Rows that contradict each other with equal rank both stay, which leaves their lateness open.
 *
 * @param isOneNotebook whether the run is limited to one notebook
 * @throws ArgumentError if one assignment's groups would replace another's in a run that may grade both
 */
export function dropReplacedRows(
  worksheets: readonly Worksheet[],
  isOneNotebook: boolean,
  warn: Warn,
): Worksheet[] {
  return worksheets.flatMap((worksheet, i) => {
    let { rows } = worksheet;
    for (const later of worksheets.slice(i + 1)) {
      const outranks = later.isRequested && !worksheet.isRequested;
      // A group has the same id in every assignment, so two worksheets would both claim its upload.
      const replaces = (other: WorksheetRow, row: WorksheetRow): boolean =>
        outranks
          ? other.id === row.id || (row.group !== undefined && other.group === row.group)
          : SUBMISSION_FIELDS.every((field) => other[field] === row[field]);
      const replaced = rows.filter((row) => later.rows.some((other) => replaces(other, row)));
      // A participant has another id in each assignment.
      const isSameAssignment = worksheet.rows.some(({ id }) => later.rows.some((other) => other.id === id));
      if (replaced.length > 0 && !isSameAssignment && !isOneNotebook)
        throw new ArgumentError(
          `${later.path} and ${worksheet.path} have the same groups in different assignments, so it is unknown which members and times go with which notebook. Name the one notebook of ${later.path} with --notebook. If it has several, name them all, and remove ${worksheet.path} from "students" in course.json.`,
        );
      const copies = new Set(later.rows.map(({ cells }) => cells.join()));
      if (replaced.some(({ cells }) => !copies.has(cells.join())))
        warn(
          `${later.path} is used instead of ${worksheet.path} for the participants or groups that are in both.`,
        );
      rows = rows.filter((row) => !replaced.includes(row));
    }
    return rows.length === 0 ? [] : { ...worksheet, rows };
  });
}

const SUBMISSION_FIELDS = ['id', 'group', 'submitted', 'extension', 'due'] as const;
