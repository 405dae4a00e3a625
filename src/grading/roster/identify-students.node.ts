import { groupBy } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import type { Origin } from '../downloads/find-origins.js';
import type { Warn } from '../text/read-text.node.js';
import { differInOrder, listNameKeys, normalizeName } from '../text/student-names.js';
import { findGroup, type Group } from './groups.node.js';
import { findById, findByName, findInFileName, isNamedByIdentifier, type Roster } from './roster.node.js';
import { mayBeSameStudent, type RosterEntry } from './roster-entries.js';

/** The files of one origin. They are certainly one student's or one group's. */
export interface Upload<File> {
  readonly origin: Origin;
  readonly files: readonly File[];
  /** The downloads in which it occurs. */
  readonly downloads: readonly string[];
  /** The names of its notebooks. Empty if none could be identified. */
  readonly notebooks: readonly string[];
  /** The name of the group that handed it in. It is then among the uploads of every known member. */
  readonly group?: string;
}

export interface Student<File = unknown> {
  /** Unique in the class. */
  readonly name: string;
  /** The names that earlier releases gave the student, which stored overrides may use. */
  readonly formerNames?: readonly string[];
  /** Empty for a student on the roster who handed in nothing. */
  readonly uploads: readonly Upload<File>[];
  readonly entry?: RosterEntry | undefined;
  /**
   * Whether the student's copy of a notebook may be in an upload that could not be matched to the roster, or that is from
   * a group whose members are unknown. Undefined if there is no such upload.
   */
  readonly mayHaveSubmitted?: ((notebook: string) => boolean) | undefined;
  /** Lists the labels of the uploads that may have a notebook, and that do not count for the student, but match the name. */
  readonly listDoubtfulUploads?: (notebook: string) => readonly string[];
  /** Whether the name is not known to be a student's, and occurs only with notebooks that are not graded in this run. */
  readonly isIrrelevant?: boolean;
}

/** Lists the notebooks that are graded in this run, and that an upload has or may have in a file that cannot be read. */
export type NotebookLister<File> = (upload: Upload<File>) => readonly string[];

export interface IdentityOptions<File> {
  readonly roster: Roster | undefined;
  readonly listNotebooks: NotebookLister<File>;
  /** Lists the students to whom earlier runs gave final grades for an upload. */
  readonly listEarlierOwners: (upload: Upload<File>) => readonly string[];
  /** Whether the teacher has asked for this version's grades. */
  readonly regrade: boolean;
  readonly warn: Warn;
}

/**
 * Groups uploads by student, and adds the students on the roster who have none. Uploads are joined only if their names or
 * ids agree and nothing suggests two people. Otherwise they stay apart, with a warning. A doubt about an upload affects
 * only the notebooks that it may hold.
 */
export function identifyStudents<File>(
  found: readonly Upload<File>[],
  options: IdentityOptions<File>,
): Student<File>[] {
  const { roster, listNotebooks, warn } = options;
  // Under blind marking, every upload may be every student's.
  const cache = new Map<Upload<File>, readonly string[]>();
  const listCached: NotebookLister<File> = (upload) => {
    const notebooks = cache.get(upload) ?? listNotebooks(upload);
    cache.set(upload, notebooks);
    return notebooks;
  };
  const isRelevant = (upload: Upload<File>): boolean => listCached(upload).length > 0;
  const groups = new Map<Upload<File>, Group>();
  const uploads = found.map((upload) => {
    const group = findGroup(upload, found, roster);
    if (group === undefined) return upload;
    const shared = { ...upload, group: group.name };
    groups.set(shared, group);
    return shared;
  });
  const unknown = [...groups]
    .flatMap(([upload, { members }]) => (members ? [] : [upload]))
    .filter(isRelevant);
  if (unknown.length > 0) {
    warn(
      `These uploads may be from groups, whose members are unknown: ${unknown.map(({ origin }) => origin.label).join('; ')}. Until they are known, nobody gets a 0 for a missing notebook. Write each of these names into the row of every member, in a column named Group of ${roster?.path ?? 'a roster that you name with --students'}. For a single student, write it into that student's row.`,
    );
  }
  const { listed, ambiguous, unlisted, candidates } = matchRoster(uploads, groups, isRelevant, options);
  const collectNotebooks = (some: readonly Upload<File>[]): string[] => [
    ...new Set(some.flatMap(listCached)),
  ];
  const inUnknownGroups = collectNotebooks(unknown);
  const unclaimed = [...inUnknownGroups, ...collectNotebooks(roster === undefined ? [] : unlisted)];
  const createTest = (notebooks: readonly string[]): Student['mayHaveSubmitted'] =>
    notebooks.length === 0 ? undefined : (notebook) => notebooks.includes(notebook);
  const mayHaveSubmitted = (entry: RosterEntry): Student['mayHaveSubmitted'] =>
    createTest([...unclaimed, ...collectNotebooks(candidates.get(entry) ?? [])]);
  const describeDoubts = (some: readonly Upload<File>[]): Pick<Student, 'listDoubtfulUploads'> => ({
    listDoubtfulUploads: (notebook) =>
      some.filter((upload) => listCached(upload).includes(notebook)).map(({ origin }) => origin.label),
  });
  const describeListed = (student: Student<File>): Student<File> => {
    const entry = student.entry as RosterEntry;
    const doubtful = (candidates.get(entry) ?? []).filter(
      (upload) => ambiguous.includes(upload) && mayBelongTo(upload, student),
    );
    return { ...student, mayHaveSubmitted: mayHaveSubmitted(entry), ...describeDoubts(doubtful) };
  };
  const describeUnlisted = (student: Student<File>): Student<File> => {
    const isGroup = student.uploads.every(({ group }) => group !== undefined);
    return {
      ...student,
      // A group is not expected to hand in its members' individual work.
      mayHaveSubmitted: isGroup ? () => true : createTest(inUnknownGroups),
      isIrrelevant: (isGroup || roster !== undefined) && !student.uploads.some(isRelevant),
    };
  };
  const students: Student<File>[] = [
    ...listed.map(describeListed),
    ...ambiguous.map((upload) => ({ ...nameByLabel(upload), isIrrelevant: !isRelevant(upload) })),
    ...groupSimilar(unlisted)
      .flatMap((similar) =>
        joinOrSeparate(similar, options).map((student) => ({
          ...student,
          ...describeDoubts(similar.filter((upload) => mayBelongTo(upload, student))),
        })),
      )
      .map(describeUnlisted),
  ];
  students.sort(
    (a, b) => uploads.indexOf(a.uploads[0] as Upload<File>) - uploads.indexOf(b.uploads[0] as Upload<File>),
  );
  const absent = (roster?.entries ?? []).filter((entry) => !listed.some((one) => one.entry === entry));
  for (const entry of absent)
    students.push({
      name: entry.name,
      uploads: [],
      entry,
      mayHaveSubmitted: mayHaveSubmitted(entry),
    });
  return nameStudents(students);
}

function matchRoster<File>(
  uploads: readonly Upload<File>[],
  groups: ReadonlyMap<Upload<File>, Group>,
  isRelevant: (upload: Upload<File>) => boolean,
  { roster, listEarlierOwners, warn }: IdentityOptions<File>,
) {
  const listed: Student<File>[] = [];
  const ambiguous: Upload<File>[] = [];
  /** The ambiguous uploads that may be each student's. */
  const candidates = new Map<RosterEntry, Upload<File>[]>();
  const addCandidates = (entry: RosterEntry, some: readonly Upload<File>[]): void => {
    if (!candidates.has(entry)) candidates.set(entry, []);
    candidates.get(entry)?.push(...some);
  };
  if (roster === undefined) return { listed, ambiguous, unlisted: uploads, candidates };
  const fix = `Add each of these names to its student's row in ${roster.path}, in any column.`;
  const names = makeNamesUnique(roster.entries.map((entry) => ({ name: entry.name, uploads: [], entry })));
  // An earlier run may have had the worksheet that tells whose upload it is.
  const recallOwner = (upload: Upload<File>, match: ReturnType<typeof findCandidates>): typeof match => {
    const owners = upload.origin.platform && match.entries.length > 1 ? listEarlierOwners(upload) : [];
    const entries = match.entries.filter((entry) =>
      names.some((one) => one.entry === entry && owners.includes(one.name)),
    );
    return entries.length === 1 ? { entries, isCertain: true } : match;
  };
  const matches = uploads.flatMap((upload) => {
    const group = groups.get(upload);
    if (group === undefined) return { upload, ...recallOwner(upload, findCandidates(roster, upload.origin)) };
    // Canvas's id is that of one member.
    const uploader = upload.origin.platform === 'Canvas' ? findById(roster, upload.origin) : undefined;
    const members = group.members?.map((member) => [member]) ?? [uploader ? [uploader] : []];
    return members.map((entries) => ({ upload, entries, isCertain: true }));
  });
  for (const { upload, entries } of matches.filter(({ entries }) => entries.length > 1)) {
    const names = formatList(entries.map(({ name, email }) => (email ? `${name} (${email})` : name)));
    if (isRelevant(upload))
      warn(
        `${upload.origin.label} matches several students: ${names}. Add this name to the right row of ${roster.path}, in any column. If it is a group, write it into each member's row, in a column named Group.`,
      );
    ambiguous.push(upload);
    for (const entry of entries) addCandidates(entry, [upload]);
  }
  const unique = matches.filter(({ entries }) => entries.length === 1);
  for (const [entry, same] of groupBy(unique, ({ entries }) => entries[0] as RosterEntry)) {
    // The roster may lack a namesake. Folders that the teacher named can only mean this student.
    const doubtful = same.filter(
      ({ upload, isCertain }) =>
        !isCertain &&
        upload.origin.platform !== undefined &&
        same.some(
          (other) =>
            other.upload !== upload &&
            other.upload.origin.platform &&
            other.upload.group === undefined &&
            mayBeTwoPeople(upload, other.upload, true),
        ),
    );
    const own = same.filter((match) => !doubtful.includes(match)).map(({ upload }) => upload);
    if (own.length > 0) listed.push({ name: chooseName(own, entry), uploads: own, entry });
    if (doubtful.length === 0) continue;
    const labels = formatList(same.map(({ upload }) => upload.origin.label));
    const separate = doubtful.map(({ upload }) => upload);
    if (separate.some(isRelevant))
      warn(
        `${labels} all match ${entry.name}, but may be different people, and are graded separately. ${fix}`,
      );
    ambiguous.push(...separate);
    addCandidates(entry, separate);
  }
  const unjoined = new Set<RosterEntry>();
  for (const { entry: owner, uploads: own } of listed) {
    const others = roster.entries.filter((entry) => owner && mayBeSameStudent(entry, owner));
    if (others.length === 0 || !own.some(isRelevant)) continue;
    for (const entry of others) {
      addCandidates(entry, own);
      unjoined.add(owner?.moodleIds.length ? owner : entry);
    }
  }
  if (unjoined.size > 0) {
    const names = [...unjoined].map(({ name, isAnonymous, identifiers }) =>
      isAnonymous ? name : `${identifiers[0]} (${name})`,
    );
    warn(
      `These rows of a worksheet may be students who have another row in ${roster.path}, so those students get no 0 for missing work: ${names.join('; ')}. Download the worksheet with names and email addresses, or add each identifier to its student's row in a roster, in any column.`,
    );
  }
  const unlisted = matches.filter(({ entries }) => entries.length === 0).map(({ upload }) => upload);
  return { listed, ambiguous, unlisted, candidates };
}

function findCandidates(roster: Roster, origin: Origin): { entries: RosterEntry[]; isCertain: boolean } {
  const entry = findById(roster, origin);
  if (entry !== undefined) return { entries: [entry], isCertain: true };
  const named = [origin.label, origin.name]
    .map((name) => findByName(roster, name))
    .find(({ length }) => length > 0);
  const entries = named ?? (origin.isLoose ? findInFileName(roster, origin.label) : []);
  // A different Canvas id is a different student.
  return {
    entries: entries.filter(({ canvasId }) => origin.platform !== 'Canvas' || canvasId === undefined),
    isCertain: false,
  };
}

/** Groups uploads that are connected by similar names or by a Canvas id. */
function groupSimilar<File>(uploads: readonly Upload<File>[]): Upload<File>[][] {
  const groups = new Map<string, Set<Upload<File>>>();
  const listKeys = ({ origin }: Upload<File>): string[] => [
    ...listNameKeys(origin.name),
    ...(origin.platform === 'Canvas' ? [`#${origin.id}`] : []),
  ];
  for (const upload of uploads) {
    const group = new Set([...listKeys(upload).flatMap((key) => [...(groups.get(key) ?? [])]), upload]);
    for (const key of [...group].flatMap(listKeys)) groups.set(key, group);
  }
  return [...new Set(groups.values())].map((group) => uploads.filter((upload) => group.has(upload)));
}

function joinOrSeparate<File>(
  similar: readonly Upload<File>[],
  { listEarlierOwners, regrade, warn }: IdentityOptions<File>,
): Student<File>[] {
  const labels = formatList(similar.map(({ origin }) => origin.label));
  const pairs = similar.flatMap((one, i) => similar.slice(0, i).map((other) => [one, other] as const));
  const reordered = pairs.filter(([one, other]) => differInOrder(one.origin.name, other.origin.name));
  const wereJoined =
    !regrade &&
    reordered.some(([one, other]) =>
      listEarlierOwners(one).some((name) => listEarlierOwners(other).includes(name)),
    );
  if ((reordered.length === 0 || wereJoined) && !pairs.some(([one, other]) => mayBeTwoPeople(one, other))) {
    if (wereJoined)
      warn(
        `${labels} keep their final grades as one student, although they may be different people. To list them separately, repeat the command with --regrade.`,
      );
    else if (new Set(similar.map(({ origin }) => normalizeName(origin.name))).size > 1)
      warn(
        `${labels} are graded as one student. If they are different people, rename them or give a roster.`,
      );
    return [{ name: chooseName(similar), uploads: similar }];
  }
  const canvasIds = new Set(
    similar.flatMap(({ origin }) => (origin.platform === 'Canvas' ? [origin.id] : [])),
  );
  if (canvasIds.size < similar.length) {
    const fix = similar.some(({ origin }) => origin.platform === 'Moodle')
      ? 'List the Moodle worksheet of each download, also of earlier weeks, under "students" in course.json, as in "students": ["week-1.csv"], or name it with --students.'
      : "If they are one student, put their files in one folder, or add these names to the student's row in a roster. Otherwise, give their folders different names.";
    warn(
      `${labels} may be different people, so they are listed separately. Any grade that depends on this is open. ${fix}`,
    );
  }
  return similar.map(nameByLabel);
}

/**
 * Canvas's id is the student's. Moodle's changes between assignments, so there the same notebook is the only sign.
 *
 * @param isUnique whether the roster has just one such name. An old notebook next to a new one is then no sign.
 */
function mayBeTwoPeople(one: Upload<unknown>, other: Upload<unknown>, isUnique = false): boolean {
  const [a, b] = [one.origin, other.origin];
  if (a.platform === 'Canvas' && b.platform === 'Canvas' && a.id !== b.id) return true;
  if (a.platform && one.downloads.some((download) => download !== '' && other.downloads.includes(download)))
    return true;
  const shared = one.notebooks.filter((name) => other.notebooks.includes(name)).length;
  return (
    [one, other].some(({ notebooks }) => notebooks.length === 0) ||
    (shared > 0 && (!isUnique || 2 * shared === one.notebooks.length + other.notebooks.length))
  );
}

/** Whether an upload that does not count for a student may be theirs. A download has one upload of a notebook per person. */
const mayBelongTo = (upload: Upload<unknown>, { uploads }: Student): boolean =>
  !uploads.some((own) => {
    if (own === upload) return true;
    const [a, b] = [own.origin, upload.origin];
    if (a.platform === undefined || a.platform !== b.platform) return false;
    if (a.platform === 'Canvas') return a.id !== b.id;
    return (
      own.downloads.some((download) => download !== '' && upload.downloads.includes(download)) &&
      own.notebooks.some((name) => upload.notebooks.includes(name))
    );
  });

const nameByLabel = <File>(upload: Upload<File>): Student<File> => ({
  name: upload.origin.label,
  uploads: [upload],
});

function chooseName(uploads: readonly Upload<unknown>[], entry?: RosterEntry): string {
  const named = uploads.find(
    ({ origin, group }) => !origin.isAnonymous && !origin.isLoose && group === undefined,
  );
  return named?.origin.name ?? entry?.name ?? (uploads[0] as Upload<unknown>).origin.name;
}

/** Gives the students their final names. One on the roster has its name, unless that is only Moodle's identifier. */
function nameStudents<File>(students: readonly Student<File>[]): Student<File>[] {
  const byFolder = makeNamesUnique(students);
  const renamed = students.map((student, i): Student<File> => {
    const { entry, uploads } = student;
    if (entry === undefined) return student;
    const named = uploads.filter(
      ({ origin, group }) => group === undefined && !isNamedByIdentifier(origin, entry),
    );
    const name = entry.isAnonymous ? chooseName(named, entry) : entry.name;
    // Earlier releases used the name of any upload, and took rows without a common address for namesakes.
    const bases = [entry.name, ...named.map(({ origin }) => origin.name.normalize('NFC'))];
    const copies = entry.isJoinedWithoutAddress ? entry.tables.slice(1).map((_, copy) => copy + 2) : [];
    const suffixes = [entry.email, entry.login, entry.canvasId, ...copies].filter(Boolean);
    const formerNames = bases.flatMap((base) => [base, ...suffixes.map((suffix) => `${base} (${suffix})`)]);
    return { ...student, name, formerNames: [byFolder[i]?.name ?? name, ...formerNames] };
  });
  // An upload that matches nobody must not change the name of a student on the roster.
  const listed = makeNamesUnique(renamed.filter(({ entry }) => entry !== undefined));
  const others = makeNamesUnique(
    renamed.filter(({ entry }) => entry === undefined),
    listed.map(({ name }) => name),
  );
  return renamed.map(({ entry }) => (entry === undefined ? others : listed).shift() as Student<File>);
}

function makeNamesUnique<File>(
  students: readonly Student<File>[],
  reserved: readonly string[] = [],
): Student<File>[] {
  const namesakes = groupBy(students, ({ name }) => normalizeName(name));
  const taken = new Set(reserved);
  return students.map((student) => {
    const { entry } = student;
    const isShared = (namesakes.get(normalizeName(student.name))?.length ?? 0) > 1;
    const id = isShared ? (entry?.email ?? entry?.login ?? entry?.canvasId) : undefined;
    const base = (id === undefined ? student.name : `${student.name} (${id})`).normalize('NFC');
    let name = base;
    for (let copy = 2; taken.has(name); copy++) name = `${base} (${copy})`;
    taken.add(name);
    return { ...student, name };
  });
}
