/* Removes a grade that was recorded by mistake. */

import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import type { RecordedFile } from '../record/recorded-files.node.js';
import { createEdit } from '../settings/edit-overrides.js';
import type { Override } from '../settings/override-rows.js';
import { listWork, type Submission } from '../submissions/find-submissions.node.js';
import { findStudent, writeOverrides } from './overrides.node.js';
import type { ClassSurvey } from './survey-class.node.js';

/** Lists the recorded and the present names of a removed file's notebooks, which the teacher may have renamed. */
const listRecordedNotebooks = ({ recorded, handouts }: Submission): string[] =>
  recorded ? [...recorded.notebooks, ...handouts.map(({ name }) => name)] : [];

/**
 * Drops the records of a student's removed files in the chosen notebooks, and clears their rows in the overrides file.
 *
 * @returns the records of all other files, and a note on what was removed
 * @throws ArgumentError if the student has no such file
 */
export async function forgetWork(
  text: string,
  { students, selection, origins, replaced }: ClassSurvey,
  overrides: readonly Override[],
  path: string | undefined,
): Promise<{ readonly files: RecordedFile[]; readonly note: string }> {
  const name = findStudent(text, students);
  const student = students.find((one) => one.name === name);
  const uploads =
    student?.uploads ?? students.flatMap(({ uploads }) => uploads.filter(({ group }) => group === name));
  const own = listWork(uploads);
  const isChosen = (file: Submission): boolean =>
    listRecordedNotebooks(file).some((one) => selection?.includes(one) ?? true);
  // A group's file counts for all of its members, so one member's name must not remove it.
  const shared = uploads.filter(({ group }) => group !== undefined && group !== name);
  const forgotten = listWork(uploads.filter((one) => !shared.includes(one))).filter(isChosen);
  if (forgotten.length === 0) {
    const group = shared.find(({ files }) => files.some(isChosen))?.group;
    throw new ArgumentError(
      group === undefined
        ? `${name} has no recorded grade whose file is gone${selection ? ` in ${formatList(selection)}` : ''}. Remove the file from the submissions, and repeat the command.`
        : `The recorded grade of ${name} is that of the group ${group}. To remove it for all members, use --forget "${group}".`,
    );
  }
  const paths = new Set(forgotten.map((file) => file.path));
  const isLeaving = own.every((file) => paths.has(file.path)) && student?.entry === undefined;
  // A group's members may have rows of their own for its file.
  const isObsolete = ({ student: owner, notebook = '' }: Override): boolean => {
    const files = owner === name ? own : listWork(students.find((one) => one.name === owner)?.uploads ?? []);
    return (
      files.some((file) => paths.has(file.path) && listRecordedNotebooks(file).includes(notebook)) &&
      !files.some(({ path, handouts }) => !paths.has(path) && handouts.some((one) => one.name === notebook))
    );
  };
  const cells = { points: '', 'days late': '', comment: '', 'answer id': '' };
  const edits = overrides.flatMap((row) => {
    if (isLeaving && row.student === name) return createEdit(row, { ...cells, extension: '' });
    // A student who stays in the class keeps an extension.
    return isObsolete(row) ? createEdit(row, cells) : [];
  });
  if (path !== undefined && edits.length > 0) await writeOverrides(path, edits);
  return {
    files: [...replaced, ...[...origins].flatMap(([present, file]) => (paths.has(present) ? [] : file))],
    note: `Removed the recorded grades of ${name} for ${formatList([...paths])}${edits.length > 0 ? `, and cleared their rows in ${path}` : ''}.`,
  };
}
