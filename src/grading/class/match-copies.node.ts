/** Finds the stored copy against which a submission is graded. The task that a submission itself contains is never trusted. */
import { nameParts } from '../../assignments/problems/homework.js';
import { formatDifference, listCriteria, listRequirements } from '../../assignments/problems/problem-text.js';
import { type FileCell, toFileCells } from '../../jupyter/parse-ipynb.js';
import { formatList } from '../../util/text/format-text.js';
import { type CourseChecks, findAssignment } from '../cells/find-assignments.js';
import type { Attempt } from '../gradebook/gradebook.js';
import { writeRepairCell } from '../individual/homework-notebook.js';
import { listIndividualCells } from '../individual/individual-cells.js';
import { type IssuedCopy, readIssuedCopies } from '../individual/issue-store.node.js';
import { isSamePerson } from '../individual/recipients.node.js';
import type { Student } from '../roster/identify-students.node.js';
import { type CellGrade, flagAnswer, toSuggestion } from '../runner/grade.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { createHomeworkHandout, type Handout } from '../submissions/handouts.node.js';
import type { Warn } from '../text/read-text.node.js';

/** A submission, with what was issued for it. */
export interface MatchedSubmission {
  /** The file, with its handouts as its student got them. */
  readonly file: Submission;
  /** The course, with the student's problems and cases. */
  readonly course: CourseChecks;
  /** Leaves a grade to the teacher if it may be for somebody else's task. */
  readonly adjustGrade: (grade: CellGrade) => CellGrade;
  /** Gives the marker what belongs to an individual task, such as its rubric, and keeps the break from the student. */
  readonly addKeys: (attempts: readonly Attempt[]) => Attempt[];
}

export type CopyMatcher = (file: Submission, cells: readonly FileCell[]) => MatchedSubmission;

interface Match {
  readonly handout: Handout;
  readonly copy: IssuedCopy | undefined;
  /** Whether the copy may be somebody else's. */
  readonly isForeign?: boolean;
}

/** The stored copies of each handout, by its name. */
type CopiesByHandout = ReadonlyMap<string, readonly IssuedCopy[]>;

/**
 * @param folder the course's folder, if there is one
 * @throws ArgumentError if a stored copy is damaged
 */
export function readHandoutCopies(folder: string | undefined, handouts: readonly Handout[]): CopiesByHandout {
  if (folder === undefined) return new Map();
  return new Map(handouts.map(({ name }) => [name, readIssuedCopies(folder, name)]));
}

export function createCopyMatcher(
  issued: CopiesByHandout,
  course: CourseChecks,
  students: readonly Student<Submission>[],
  warn: Warn,
): CopyMatcher {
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
        : `${file.path} is the copy that was issued to ${copy.label}, so its answers are left to you. It may be copied, or the wrong file may have been sent. The suggested points are for that copy's task.`,
    );
    return { handout, copy, isForeign: true };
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
  issued: CopiesByHandout,
  course: CourseChecks,
  students: readonly Student<Submission>[],
  warn: Warn,
): Student<Submission>[] {
  const open: { readonly student: Student; readonly homework: string }[] = [];
  for (const homework of Object.keys(course.problems ?? {})) {
    const copies = issued.get(homework) ?? [];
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
  const byAssignment = new Map<string | undefined, Match>();
  for (const match of matches) {
    const { handout, copy } = match;
    if (copy?.cases) {
      course = { ...course, cases: { ...course.cases, ...copy.cases } };
      for (const check of Object.keys(copy.cases))
        byAssignment.set(findAssignment(check, undefined, common)?.id, match);
    }
    if (copy?.solved) {
      course = { ...course, problems: { ...course.problems, [handout.name]: copy.solved.problem } };
      for (const { id } of handout.assignments) byAssignment.set(id, match);
    }
  }
  const handouts = matches.map((match) => getOwnHandout(match, common));
  return {
    file: { ...file, handouts },
    course,
    adjustGrade(grade) {
      if (!byAssignment.get(grade.id)?.isForeign) return grade;
      const reason = 'This copy of the notebook seems to have been issued to somebody else.';
      return { ...flagAnswer(grade, reason), ...toSuggestion(grade), cell: grade.cell };
    },
    addKeys: (attempts) =>
      attempts.map((attempt) => {
        const match = byAssignment.get(attempt.id);
        return addKey(presentRepair(withholdRun(attempt, attempts, match), match), attempts, match);
      }),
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

/** Removes the figure from the feedback on a failed repair unless the break is right, since its run could be a break. */
function withholdRun(attempt: Attempt, all: readonly Attempt[], match: Match | undefined): Attempt {
  if (match?.copy?.solved === undefined) return attempt;
  const { breakId, repairId } = nameParts(match.handout.name);
  const hasFailed = attempt.id === repairId && ['wrong', 'wrong shape'].includes(attempt.verdict);
  const isBroken = all.some(({ id, verdict }) => id === breakId && verdict === 'right');
  const { html: _, ...plain } = attempt;
  return hasFailed && !isBroken ? plain : attempt;
}

/** Shows the marker only what a repair changes. */
function presentRepair(attempt: Attempt, match: Match | undefined): Attempt {
  const problem = match?.copy?.solved?.problem;
  if (match === undefined || problem === undefined || attempt.review === undefined) return attempt;
  if (attempt.id !== nameParts(match.handout.name).repairId) return attempt;
  const versions = attempt.review.versions.map((version) => {
    const answer = version.cells.map(({ source }) => source).join('\n');
    const source = formatDifference(writeRepairCell(match.handout.name, problem), answer);
    return source === ''
      ? version
      : { ...version, cells: [{ isCode: true, source, outputs: [], attachments: {} }] };
  });
  return { ...attempt, review: { ...attempt.review, versions } };
}

function addKey(attempt: Attempt, all: readonly Attempt[], match: Match | undefined): Attempt {
  if (match?.copy === undefined || attempt.review === undefined) return attempt;
  const { solved, label } = match.copy;
  const { breakId, repairId, explanationId } = nameParts(match.handout.name);
  const ownBreak = all.find(({ id }) => id === breakId);
  const isExplanation = solved !== undefined && attempt.id === explanationId;
  const notes = [
    match.isForeign && `This is the copy that was issued to ${label}.`,
    isExplanation && ownBreak?.answer && `The student's break (${ownBreak.verdict}):\n${ownBreak.answer}`,
    solved && `The key's repair:\n${formatDifference(solved.problem.source, solved.key.repair)}`,
    solved &&
      attempt.id === repairId &&
      ['The repair must have these features:', ...listRequirements(solved.problem)].join('\n- '),
    solved && `The key's break:\n${solved.key.script.join('\n')}`,
  ];
  const rubric = isExplanation && { rubric: listCriteria(solved).join('\n') };
  return {
    ...attempt,
    review: { ...attempt.review, ...rubric, isIndividual: true, notes: notes.filter(Boolean).join('\n\n') },
  };
}
