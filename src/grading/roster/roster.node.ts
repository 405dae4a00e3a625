import { ArgumentError } from '../../util/arguments/errors.js';
import { isSameFile } from '../../util/files/same-file.node.js';
import { formatList } from '../../util/text/format-text.js';
import type { CsvRow } from '../../util/text/split-csv.js';
import type { Origin } from '../downloads/find-origins.js';
import { findWorksheets, type Worksheet, type WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import { parseTable } from '../text/parse-table.js';
import { readText, type Warn } from '../text/read-text.node.js';
import { compactName, listNameKeys, normalizeName, splitWords } from '../text/student-names.js';
import { dropReplacedRows, joinEntries, type RosterEntry } from './roster-entries.js';

export interface Roster {
  /** Its file or files, for messages. */
  readonly path: string;
  readonly entries: readonly RosterEntry[];
  readonly worksheets: readonly Worksheet[];
}

const FIRST_NAME =
  /^((first|given|fore) ?names?|first|vorname|prenom|nombre|nome|voornaam|fornavn|fornamn|imie)$/;
const LAST_NAME =
  /^((last|family|sur) ?names?|last|nachname|nom( de famille)?|apellidos?( s)?|cognome|sobrenome|achternaam|etternavn|efternamn|nazwisko)$/;
const FULL_NAME = /^((full|student|sortable|vollstandiger) ?name|name|student|nom complet|nombre completo)$/;
const LOGIN = /^(sis login id|login( id)?|user ?name|anmeldename)$/;
const GROUP =
  /^(\p{L}+ )?(groups?|teams?|\p{L}*gruppen?|groupes?|grupos?|grupp[oi]?|groep(en)?|equip[eo])( ?names?| \d+)?$/u;

/** Rows of Canvas's gradebook export and of spreadsheets that are not students. */
const NOT_A_STUDENT = /^(points possible|total|average)$/i;

const findEmail = (cell: string): string | undefined =>
  /^(?:.*<|mailto:)?([^@\s<>]+@[^@\s<>]+)>?$/.exec(cell)?.[1];
const simplifyTitle = (title: string): string => splitWords(title).join(' ');
const isHeader = (cells: readonly string[]): boolean =>
  !cells.some(findEmail) &&
  cells
    .map(simplifyTitle)
    .some((title) => [FIRST_NAME, LAST_NAME, FULL_NAME, LOGIN].some((one) => one.test(title)));

/**
 * Reads a class list from one or more files: Moodle's and Canvas's exports, or any table with names or email addresses.
 *
 * @param listed the files in `course.json`
 * @param requested the files that were named for this run, which add to them
 * @param isOneNotebook whether the run is limited to one notebook
 * @throws ArgumentError if a file has no students, or it is unknown which worksheet a group's upload belongs to
 */
export function readRoster(
  listed: readonly string[],
  requested: readonly string[] = [],
  warn: Warn = () => {},
  isOneNotebook = false,
): Roster {
  const paths = [...listed, ...requested].filter(
    (path, i, all) => !all.slice(i + 1).some((later) => isSameFile(path, later)),
  );
  const files = paths.map((path) => {
    const table = readRows(path);
    return { path, table, found: findWorksheets(path, table, requested.includes(path)) };
  });
  const worksheets = dropReplacedRows(
    files.flatMap(({ found }) => found),
    isOneNotebook,
    warn,
  );
  const current = new Set(worksheets.flatMap(({ rows }) => rows));
  const entries = files.flatMap(({ path, table, found }) => {
    const [first] = found;
    if (first === undefined) return readEntries(path, table);
    // The teacher may have added a student who is not in Moodle.
    const lines = new Set(found.flatMap(({ rows }) => rows.map(({ line }) => line)));
    const added = table.filter(({ line, cells }) => !lines.has(line) && cells.some(findEmail));
    const titles = first.header.map(simplifyTitle);
    return [
      ...found.flatMap((worksheet) => readWorksheetEntries(worksheet, current)),
      ...added.map(({ cells }) =>
        createEntry(cells, titles, cells.map(findEmail).find(Boolean), nameTable(first)),
      ),
    ];
  });
  return { path: formatList(paths), entries: joinEntries(entries), worksheets };
}

function readRows(path: string): CsvRow[] {
  const text = readText(path);
  const { rows } = parseTable(text, path);
  return rows.some(({ cells }) => isHeader(cells)) ? rows : parseTable(text, path, null).rows;
}

/** One file may hold several worksheets. */
const nameTable = ({ path, rows }: Worksheet): string => `${path} ${rows[0]?.line}`;

/** Without its notes, a status is one of: no submission, draft, submitted and reopened. */
const STATUS_COUNT = 4;

/**
 * The order of a worksheet's columns stands in for titles in an unknown language.
 *
 * @param current the rows that no other worksheet replaces. The others still identify students, but not their groups.
 */
function readWorksheetEntries(worksheet: Worksheet, current: ReadonlySet<WorksheetRow>): RosterEntry[] {
  const { header, columns, rows } = worksheet;
  const known = header.map(simplifyTitle);
  const table = rows.map(({ cells }) => cells);
  const emailColumn = findEmailColumn(table, known);
  const hasAddresses = table.some((cells) => findEmail(cells[emailColumn] ?? ''));
  const hasNames =
    hasAddresses ||
    (columns.status === -1
      ? new Set(table.map((cells) => cells[1]?.split(' - ')[0])).size > STATUS_COUNT
      : columns.status > 1);
  // Under blind marking, the identifier is the only name.
  const nameColumn = known.some((title) => FULL_NAME.test(title)) ? -1 : Number(hasNames);
  const titles = known.map((title, i) => {
    if (i === nameColumn) return 'name';
    const mayBeGroup = i > Math.max(1, emailColumn, columns.status, columns.due + 1) && i < columns.grade;
    return i === columns.group || (mayBeGroup && columns.group === -1 && !known.includes('identifier'))
      ? 'group'
      : title;
  });
  return rows.map((row) => {
    const { id, cells } = row;
    const entry = createEntry(cells, titles, findEmail(cells[emailColumn] ?? ''), nameTable(worksheet));
    const identifier = cells[columns.id] as string;
    // A student submits with one group, so a comma is part of its name, unless the teacher has added a folder's name.
    const groups = entry.groups.filter(
      ({ name }) => cells.includes(name) || name.includes('_assignsubmission_'),
    );
    return {
      ...entry,
      moodleIds: [id],
      identifiers: [
        identifier,
        identifier.replace(/\s*\d+$/, ` ${id}`),
        `${entry.name}_${id}_assignsubmission_file`,
      ].map(normalizeName),
      isAnonymous: entry.name === identifier,
      groups: current.has(row) ? groups : [],
    };
  });
}

function readEntries(path: string, records: readonly CsvRow[]): RosterEntry[] {
  const table = records.map(({ cells }) => cells);
  const named = table.findIndex(isHeader);
  const firstAddress = table.findIndex((cells) => cells.some(findEmail));
  // A header in an unknown language is the row above the first address.
  const at = named !== -1 ? named : Math.max(firstAddress - 1, -1);
  const header = table[at] ?? [];
  const rows = table
    .slice(at + 1)
    .filter((cells) => cells.join() !== header.join() && !NOT_A_STUDENT.test(cells[0] ?? ''))
    // Canvas's row of posting policies has no name and no id.
    .filter((cells) => cells.some(findEmail) || cells.slice(0, 4).some((cell) => /[\p{L}\p{N}]/u.test(cell)));
  if (rows.length === 0) {
    throw new ArgumentError(
      `'${path}' must be a .csv file with one row per student, and columns of names or email addresses.`,
    );
  }
  const titles = header.map(simplifyTitle);
  const emailColumn = findEmailColumn(rows, titles);
  return rows.map((cells) => createEntry(cells, titles, findEmail(cells[emailColumn] ?? ''), path));
}

/** Picks the column with the most different addresses, and among those one that says so. */
function findEmailColumn(rows: readonly (readonly string[])[], titles: readonly string[]): number {
  const width = rows.reduce((most, { length }) => Math.max(most, length), 0);
  const scores = Array.from({ length: width }, (_, i) => {
    const addresses = new Set(rows.flatMap((cells) => findEmail(cells[i] ?? '') ?? []));
    return addresses.size + (addresses.size > 0 && titles[i]?.includes('mail') ? rows.length : 0);
  });
  return scores.indexOf(Math.max(...scores));
}

function createEntry(
  cells: readonly string[],
  titles: readonly string[],
  email: string | undefined,
  source: string,
): RosterEntry {
  const read = (title: RegExp): string | undefined =>
    cells[titles.findIndex((one) => title.test(one))] || undefined;
  const texts = cells.filter((cell) => /\p{L}/u.test(cell) && findEmail(cell) === undefined);
  const [first, last, full, login] = [FIRST_NAME, LAST_NAME, FULL_NAME, LOGIN].map(read);
  // In German lists, `Name` next to `Vorname` is the last name.
  const parts = first === undefined ? [full ?? last] : [first, last ?? full];
  const name =
    (parts[0] === undefined ? texts.slice(0, 2) : parts).join(' ').trim() ||
    (email ?? cells.join(' ').trim());
  const pairs = cells.slice(1).flatMap((cell, i) => {
    const before = cells[i] as string;
    return texts.includes(before) && texts.includes(cell) ? [`${before} ${cell}`, `${cell} ${before}`] : [];
  });
  const names = [name, ...pairs, ...texts];
  // `course release` names the folders of namesakes like this.
  const qualified = [email, login].flatMap((id) => (id ? `${name} (${id})` : []));
  // Moodle's list of participants has all of a student's groups in one cell.
  const groups = cells.flatMap((cell, i) =>
    GROUP.test(titles[i] ?? '')
      ? [...new Set([cell, ...cell.split(/\s*[,;]\s*/)])]
          .filter(Boolean)
          .map((name) => ({ name, column: `${source} ${i}` }))
      : [],
  );
  return {
    name,
    email,
    canvasId: read(
      titles.includes('section') || titles.includes('sis login id') ? /^id$/ : /^canvas user id$/,
    ),
    login,
    moodleIds: [],
    identifiers: [],
    isAnonymous: false,
    tables: [source],
    groups,
    cells: new Set(cells.map(normalizeName)),
    aliases: new Set([...cells, ...names, ...qualified, email ?? ''].filter(Boolean).map(normalizeName)),
    keys: new Set([...names, ...(email?.split('@').slice(0, 1) ?? [])].flatMap(listNameKeys)),
  };
}

/** Whether an upload is named after a student's identifier, as under blind marking in any language. */
export const isNamedByIdentifier = ({ name, id }: Origin, { identifiers }: RosterEntry): boolean =>
  identifiers.some((identifier) => compactName(identifier) === compactName(`${name}${id}`));

/** Finds the students that a name may refer to: by a cell of their rows, by two adjacent cells, or else by another spelling. */
export function findByName({ entries }: Roster, name: string): RosterEntry[] {
  const alias = normalizeName(name);
  const exact = entries.filter(({ aliases }) => aliases.has(alias));
  const inOneCell = exact.filter(({ cells }) => cells.has(alias));
  if (exact.length > 0) return inOneCell.length > 0 ? inOneCell : exact;
  const keys = listNameKeys(name);
  return entries.filter((entry) => keys.some((key) => entry.keys.has(key)));
}

/** Finds the student whose row has a submission's id, or the full name of its folder. */
export function findById(roster: Roster, origin: Origin): RosterEntry | undefined {
  const { platform, id = '', label, name, isAnonymous, isQuiz } = origin;
  if (platform === undefined) return undefined;
  const alias = normalizeName(label);
  // A list that was made from Moodle's grading worksheet has `Participant 5176`, in the language of the site.
  const participant = new RegExp(`^(particip|teilnehm|partecip|deelnem|delta|uczest)\\D*${id}$`);
  const hasMoodleId = ({ moodleIds, aliases }: RosterEntry): boolean =>
    id !== '' && (moodleIds.includes(id) || [...aliases].some((one) => participant.test(one)));
  // Moodle numbers groups and students separately, so a group can have the id of a student.
  const mayHaveName = (entry: RosterEntry): boolean =>
    isAnonymous ||
    isNamedByIdentifier(origin, entry) ||
    (entry.name.endsWith(id) && entry.groups.length === 0) ||
    splitWords(entry.name).some((word) => word !== id && splitWords(name).includes(word)) ||
    findByName(roster, name).includes(entry);
  // In a quiz, a digit at the end of the name runs into the id.
  const hasCanvasId = ({ canvasId, name: own }: RosterEntry): boolean =>
    canvasId === id || (isQuiz === true && `${compactName(own)}${canvasId}` === `${compactName(name)}${id}`);
  const [entry, another] = roster.entries.filter(
    (one) =>
      one.aliases.has(alias) ||
      one.aliases.has(`${alias}_`) ||
      (platform === 'Canvas' ? hasCanvasId(one) : hasMoodleId(one) && mayHaveName(one)),
  );
  return another === undefined ? entry : undefined;
}

/** Finds the students whose full name, address or login is among the words of a file name, as in `hw4_ada_lovelace`. */
export function findInFileName(roster: Roster, name: string): RosterEntry[] {
  const words = splitWords(name);
  const phrases = words.flatMap((_, from) =>
    words.slice(from, from + 5).map((_, i) => words.slice(from, from + i + 1)),
  );
  const keys = new Set(phrases.flatMap((phrase) => listNameKeys(phrase.join(' '))));
  return roster.entries.filter(({ name, email, login }) =>
    [name, login, email?.split('@')[0]].some((one) => one && listNameKeys(one).some((key) => keys.has(key))),
  );
}
