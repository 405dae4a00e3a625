/** Finds the stored copy against which a submission is graded. The task that a submission itself contains is never trusted. */
import { nameParts } from '../../assignments/problems/homework.js';
import type { SolvedProblem } from '../../assignments/problems/problem.js';
import { formatDifference, listCriteria } from '../../assignments/problems/problem-text.js';
import type { FileCell } from '../../jupyter/parse-ipynb.js';
import { formatList } from '../../util/format-text.js';
import { type CourseChecks, findAssignment } from '../find-assignments.js';
import { type CellGrade, flagAnswer, toSuggestion } from '../grade.js';
import type { Attempt } from '../gradebook/gradebook.js';
import type { Warn } from '../settings/read-text.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { createHomeworkHandout, type Handout, toFileCells } from '../submissions/handouts.node.js';
import type { Student } from '../submissions/identify-students.node.js';
import { listIndividualCells } from './individual-cells.js';
import { type IssuedCopy, readIssuedCopies } from './issue-store.node.js';
import { isSamePerson } from './recipients.node.js';

/** A submission, with what was issued for it. */
export interface MatchedSubmission {
  /** The file, with its handouts as its student got them. */
  readonly file: Submission;
  /** The course, with the student's problems and cases. */
  readonly course: CourseChecks;
  /** Leaves a grade to the teacher if it may be for somebody else's task. */
  readonly flagForeign: (grade: CellGrade) => CellGrade;
  /** Marks the answer to an individual task as such, and gives an explanation its own rubric. */
  readonly addRubric: (attempt: Attempt) => Attempt;
}

export type CopyMatcher = (file: Submission, cells: readonly FileCell[]) => MatchedSubmission;

interface Match {
  readonly handout: Handout;
  readonly copy: IssuedCopy | undefined;
  /** Why the copy may not be the student's. */
  readonly doubt?: string;
}

/**
 * @param folder the course's folder, if there is one
 * @throws ArgumentError if a stored copy is damaged
 */
export function createCopyMatcher(
  folder: string | undefined,
  course: CourseChecks,
  {
    handouts,
    students,
  }: { readonly handouts: readonly Handout[]; readonly students: readonly Student<Submission>[] },
  warn: Warn,
): CopyMatcher {
  const issued = new Map(
    handouts.map(({ name }) => [name, folder === undefined ? [] : readIssuedCopies(folder, name)]),
  );

  function match(handout: Handout, file: Submission, cells: readonly FileCell[]): Match {
    const copies = issued.get(handout.name) ?? [];
    const codes = cells.flatMap(({ source }) => /^\/\/ Copy ([\da-f]{16})\s*$/m.exec(source)?.[1] ?? []);
    const isIndividual = copies.length > 0 || Object.hasOwn(course.problems ?? {}, handout.name);
    if (!isIndividual) return { handout, copy: undefined };
    const owners = students.filter(({ uploads }) => uploads.some(({ files }) => files.includes(file)));
    const own = copies.filter(
      (copy) => owners.length > 0 && owners.every((owner) => isIssuedTo(copy, owner)),
    );
    const isNamed = ({ code }: IssuedCopy): boolean => codes.includes(code);
    const certain = codes.length === 0 && own.length === 1 ? own[0] : own.find(isNamed);
    if (certain !== undefined) return { handout, copy: certain };

    const copy = copies.find(isNamed);
    warn(
      copy === undefined
        ? `${file.path} is none of the copies in the course's folder issued/${handout.name}, so its answers are left to you. If files of that folder were deleted, restore them.`
        : `${file.path} is the copy that was issued to ${copy.label}, so its answers are left to you. If the work counts for all who handed it in, accept the suggested points.`,
    );
    return { handout, copy, doubt: 'This notebook does not seem to be the copy that was issued to you.' };
  }

  return (file, cells) =>
    combineMatches(
      file,
      course,
      file.handouts.map((handout) => match(handout, file, cells)),
    );
}

const isIssuedTo = ({ recipient }: IssuedCopy, student: Student): boolean =>
  [recipient, ...(recipient.members ?? [])].some((one) => isSamePerson(one, student.entry ?? student));

/** Keeps a student's missing homework from being a final 0 if another member of the group has handed it in alone. */
export function allowForTeammates(
  folder: string | undefined,
  course: CourseChecks,
  students: readonly Student<Submission>[],
  warn: Warn,
): Student<Submission>[] {
  const open: { readonly student: Student; readonly homework: string }[] = [];
  for (const homework of Object.keys(course.problems ?? {})) {
    const copies = folder === undefined ? [] : readIssuedCopies(folder, homework);
    for (const copy of copies.filter(({ recipient }) => recipient.members)) {
      const members = students.filter((student) => isIssuedTo(copy, student));
      const without = members.filter(
        ({ uploads }) => !uploads.some(({ notebooks }) => notebooks.includes(homework)),
      );
      if (without.length === 0 || without.length === members.length) continue;
      open.push(...without.map((student) => ({ student, homework })));
      warn(
        `${homework} of ${copy.label} was not handed in for ${formatList(without.map(({ name }) => name))}, whose grades stay open. Move it into a folder named after the group, or copy it into their folders.`,
      );
    }
  }
  return students.map((student) => {
    const names = open.filter((one) => one.student === student).map(({ homework }) => homework);
    const mayHaveSubmitted = (notebook: string): boolean =>
      names.includes(notebook) || student.mayHaveSubmitted?.(notebook) === true;
    return names.length === 0 ? student : { ...student, mayHaveSubmitted };
  });
}

/** A student may have joined several notebooks into one file. */
function combineMatches(
  file: Submission,
  common: CourseChecks,
  matches: readonly Match[],
): MatchedSubmission {
  let course = common;
  /** Has an entry for each individual assignment. */
  const doubts = new Map<string | undefined, string | undefined>();
  const rubrics = new Map<string, string>();
  for (const { handout, copy, doubt } of matches) {
    if (copy?.cases) {
      course = { ...course, cases: { ...course.cases, ...copy.cases } };
      for (const check of Object.keys(copy.cases))
        doubts.set(findAssignment(check, undefined, common)?.id, doubt);
    }
    if (copy?.solved) {
      const { breakId, repairId, explanationId } = nameParts(handout.name);
      course = { ...course, problems: { ...course.problems, [handout.name]: copy.solved.problem } };
      for (const id of [breakId, repairId, explanationId]) doubts.set(id, doubt);
      const caution = doubt === undefined ? '' : `This is the copy that was issued to ${copy.label}.\n`;
      rubrics.set(explanationId, caution + formatRubric(copy.solved));
    }
  }
  return {
    file: { ...file, handouts: matches.map((one) => getOwnHandout(one, common)) },
    course,
    flagForeign(grade) {
      const doubt = doubts.get(grade.id);
      return doubt === undefined
        ? grade
        : { ...flagAnswer(grade, doubt), ...toSuggestion(grade), cell: grade.cell };
    },
    addRubric(attempt) {
      const rubric = rubrics.get(attempt.id);
      const { review } = attempt;
      return review && doubts.has(attempt.id)
        ? { ...attempt, review: { ...review, isIndividual: true, ...(rubric && { rubric }) } }
        : attempt;
    },
  };
}

function getOwnHandout({ handout, copy }: Match, course: CourseChecks): Handout {
  if (copy === undefined) return handout;
  if (copy.solved) return { ...handout, ...createHomeworkHandout(handout.name, course, copy) };
  return {
    ...handout,
    released: [...handout.released, ...toFileCells({ nbformat: 4, cells: listIndividualCells(copy) })],
  };
}

const formatRubric = (solved: SolvedProblem): string =>
  [
    ...listCriteria(solved),
    '',
    'One repair:',
    formatDifference(solved.problem.source, solved.key.repair),
    '',
    'One break:',
    ...solved.key.script,
  ].join('\n');
