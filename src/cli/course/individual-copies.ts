/** Creates the notebooks of a release that differ between students: generated homework, and those with individual cases. */
import { stderr } from 'node:process';
import { addChecksCell } from '../../grading/cells/checks-cell.js';
import { drawCases } from '../../grading/cells/find-assignments.js';
import { nameMoodleFolder } from '../../grading/feedback/feedback-archives.node.js';
import { createHomeworkNotebook } from '../../grading/individual/homework-notebook.js';
import { addIndividualCells } from '../../grading/individual/individual-cells.js';
import {
  type IssuedProblem,
  type IssueOptions,
  issueProblems,
} from '../../grading/individual/issue-problems.node.js';
import { type IssuedCopy, IssueStore } from '../../grading/individual/issue-store.node.js';
import { isSamePerson, listRecipients } from '../../grading/individual/recipients.node.js';
import type { Release } from '../../grading/release/create-release.node.js';
import type { Files } from '../../grading/release/handout-files.node.js';
import { readRoster } from '../../grading/roster/roster.node.js';
import type { RosterEntry } from '../../grading/roster/roster-entries.js';
import { readCourseChecks } from '../../grading/settings/course-checks.node.js';
import type { Homework } from '../../grading/settings/homework-settings.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { createProgressLine } from '../progress-line.js';
import type { Copies } from './write-release.js';

export interface OwnCopy extends Pick<IssuedCopy, 'label' | 'recipient'> {
  /** The notebook's file name. */
  readonly file: string;
  readonly notebook: Notebook;
  readonly files?: Files;
}

/** Lists a copy's notebook and the files that go with it, by their paths in a folder. */
export const placeCopy = (folder: string, { file, notebook, files = new Map() }: OwnCopy) =>
  [[file, notebook] as const, ...files].map(([path, content]) => [`${folder}/${path}`, content] as const);

/** Without a terminal, progress is logged after this many problems. */
const LOG_INTERVAL = 10;

export async function issueWithProgress(
  folder: string,
  options: Omit<IssueOptions, 'onProgress' | 'warn'>,
): Promise<IssuedProblem[]> {
  const line = createProgressLine();
  const onProgress = (done: number, of: number): void => {
    const text = `${options.name}: ${done} of ${of} problems are verified and stored.`;
    if (stderr.isTTY) line.draw(text);
    else if (done % LOG_INTERVAL === 0) stderr.write(`${text}\n`);
  };
  try {
    return await issueProblems(folder, {
      ...options,
      onProgress,
      warn: (text) => line.warn(`warning: ${text}`),
    });
  } finally {
    line.clear();
  }
}

export async function createHomeworkCopies(
  folder: string,
  { name, family, groups }: Homework,
): Promise<OwnCopy[]> {
  const course = await readCourseChecks(folder);
  const issued = await issueWithProgress(folder, {
    course,
    name,
    family,
    recipients: listRecipients(folder, { groups }),
  });
  return issued.map((copy) => ({
    ...copy,
    file: `${name}.ipynb`,
    notebook: createHomeworkNotebook(name, course, copy),
  }));
}

export async function createCaseCopies(
  folder: string,
  name: string,
  { notebook, course, visible, files }: Release & { readonly files: Files },
): Promise<OwnCopy[]> {
  const recipients = listRecipients(folder);
  const store = await IssueStore.open(folder, name);
  const copies: OwnCopy[] = [];
  for (const reserved of store.reserve(recipients, (text) => void stderr.write(`warning: ${text}\n`))) {
    const missing = Object.keys(visible.cases ?? {}).filter((check) => reserved.cases?.[check] === undefined);
    const cases = {
      ...reserved.cases,
      ...drawCases(missing, course, store.deriveSeed(reserved.label, 'cases')),
    };
    const copy = { ...reserved, cases };
    await store.save(copy);
    const own = addChecksCell(notebook, { ...visible, cases }, copy.code);
    copies.push({ ...copy, file: `${name}.ipynb`, notebook: addIndividualCells(own, copy), files });
  }
  return copies;
}

/** @throws ArgumentError unless the file is the worksheet of a Moodle assignment in which students submit alone */
export function readParticipants(worksheet: string | undefined): RosterEntry[] {
  const { entries = [], worksheets = [] } = worksheet === undefined ? {} : readRoster([worksheet]);
  if (worksheets.length !== 1)
    throw new ArgumentError(
      "--moodle-feedback needs the students' ids in one Moodle assignment. Download its grading worksheet, and name that with --students.",
    );
  if (entries.some(({ groups }) => groups.length > 0))
    throw new ArgumentError(
      `${worksheet} is of a group assignment, where Moodle would take the students' ids for those of groups. Hand the copies out in an assignment without group submission.`,
    );
  return entries.filter(({ moodleIds }) => moodleIds.length > 0);
}

/** Returns the copies by their paths in Moodle's archive of feedback files. Each member of a group gets the group's. */
export function addressCopies(copies: readonly OwnCopy[], participants: readonly RosterEntry[]): Copies {
  const addressed: ReturnType<typeof placeCopy> = [];
  const omitted = new Set<string>();
  for (const same of groupBy(copies, (copy) => copy.file).values()) {
    const people = same.flatMap((copy) =>
      (copy.recipient.members ?? [copy.recipient]).map((person) => ({ person, copy })),
    );
    for (const { person, copy } of people) {
      const [found, another] = participants.filter((one) => isSamePerson(one, person));
      const isCertain =
        found && !another && people.filter((one) => isSamePerson(found, one.person)).length === 1;
      // The version of Moodle is unknown, and the later ones also read the old names.
      if (isCertain)
        addressed.push(...placeCopy(nameMoodleFolder(found.name, found.moodleIds[0] as string, true), copy));
      else omitted.add(person.name);
    }
  }
  if (omitted.size > 0)
    stderr.write(
      `warning: Moodle's archive has no copy for ${formatList([...omitted])}, whom the worksheet does not identify. Send them their copies yourself.\n`,
    );
  return new Map(addressed);
}
