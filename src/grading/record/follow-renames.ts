/* A roster may rename a student, or replace a group with its members. What is on record follows them. */

import { distinct, groupBy } from '../../util/algorithms/collections.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { RecordedGrade } from './changed-grades.js';
import type { RecalledFiles } from './recorded-files.node.js';

/** Returns the names under which a student's records for a notebook belong now. */
export type HeirFinder = (student: string, notebook: string) => readonly string[];

/** A name that nobody has now passes to the owners of its graded files, or else to the one student who formerly had it. */
export function createHeirFinder(
  earlier: readonly RecordedGrade[],
  students: readonly Student<Submission>[],
  origins: RecalledFiles['origins'],
): HeirFinder {
  const present = new Set(students.map(({ name }) => name));
  const owners = groupBy(
    students.flatMap(({ name, uploads }) =>
      uploads.flatMap(({ files }) =>
        files.map(({ path }) => ({ name, path: origins.get(path)?.path ?? path })),
      ),
    ),
    ({ path }) => path,
  );
  const records = groupBy(earlier, ({ student }) => student);
  const listHeirs = (name: string): string[] => {
    const byFile = (records.get(name) ?? []).flatMap(({ basis }) => owners.get(basis?.file ?? '') ?? []);
    const byName = students.filter(({ formerNames }) => formerNames?.includes(name));
    return distinct((byFile.length > 0 || byName.length > 1 ? byFile : byName).map((one) => one.name));
  };
  const hasGrades = (name: string, notebook: string, isFinal: boolean): boolean =>
    (records.get(name) ?? []).some(
      (one) => one.notebook === notebook && !one.isGone && (one.points !== null || !isFinal),
    );
  const heirs = new Map<string, readonly string[]>();
  return (student, notebook) => {
    if (present.has(student)) return [student];
    if (!heirs.has(student)) heirs.set(student, listHeirs(student));
    // An heir's own grades count if they were returned, or are the later ones.
    const isCurrent = hasGrades(student, notebook, false);
    const names = (heirs.get(student) ?? []).filter((heir) => !hasGrades(heir, notebook, isCurrent));
    return names.length > 0 ? names : [student];
  };
}
