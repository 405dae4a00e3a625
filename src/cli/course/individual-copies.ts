/** Creates the notebooks of a release that differ between students: generated homework, and those with individual cases. */
import { stderr } from 'node:process';
import { readCourseChecks } from '../../grading/course-checks.node.js';
import { drawCases } from '../../grading/find-assignments.js';
import { createHomeworkNotebook } from '../../grading/individual/homework-notebook.js';
import { addIndividualCells } from '../../grading/individual/individual-cells.js';
import {
  type IssuedProblem,
  type IssueOptions,
  issueProblems,
} from '../../grading/individual/issue-problems.node.js';
import { IssueStore } from '../../grading/individual/issue-store.node.js';
import { listRecipients } from '../../grading/individual/recipients.node.js';
import { addChecksCell } from '../../grading/release/checks-cell.js';
import type { Release } from '../../grading/release/create-release.node.js';
import type { Homework } from '../../grading/settings/homework-settings.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { createProgressLine } from '../progress-line.js';

/** Notebooks, by their path in the release. */
type Copies = [path: string, notebook: Notebook][];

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
): Promise<Copies> {
  const course = await readCourseChecks(folder);
  const issued = await issueWithProgress(folder, {
    course,
    name,
    family,
    recipients: listRecipients(folder, { groups }),
  });
  return issued.map((copy) => [`${copy.label}/${name}.ipynb`, createHomeworkNotebook(name, course, copy)]);
}

export async function createCaseCopies(
  folder: string,
  name: string,
  { notebook, course, visible }: Release,
): Promise<Copies> {
  const recipients = listRecipients(folder);
  const store = await IssueStore.open(folder, name);
  const copies: Copies = [];
  for (const reserved of store.reserve(recipients, (text) => void stderr.write(`warning: ${text}\n`))) {
    const missing = Object.keys(visible.cases ?? {}).filter((check) => reserved.cases?.[check] === undefined);
    const cases = {
      ...reserved.cases,
      ...drawCases(missing, course, store.deriveSeed(reserved.label, 'cases')),
    };
    const copy = { ...reserved, cases };
    await store.save(copy);
    const own = addChecksCell(notebook, { ...visible, cases }, copy.code);
    copies.push([`${copy.label}/${name}.ipynb`, addIndividualCells(own, copy)]);
  }
  return copies;
}
