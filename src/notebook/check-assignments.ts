import { definedAssignments } from '../assignments/authoring/assignment.js';
import type { AnyAssignment } from '../assignments/authoring/definition.js';
import { drawCase, runChecksOnCase } from '../assignments/authoring/individual-cases.js';
import { BUILT_IN } from '../assignments/built-in-assignments.js';
import { type CourseChecks, findBuiltIn, runProgram } from '../assignments/catalog.js';
import { upgradeId } from '../assignments/editions/editions.js';
import type { survives } from '../assignments/shared/impossibility-challenges.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import { checkOptionNames, checkRecord, invalidArgument } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { type DisplayableFeedback, toDisplayable } from './display-feedback.js';

type BuiltIn = typeof BUILT_IN & {
  /** A protocol that escapes the named impossibility theorem. */
  survives: typeof survives;
};

type Checks = {
  readonly [Name in keyof BuiltIn]: (...given: Parameters<BuiltIn[Name]>) => DisplayableFeedback;
} & {
  /** The assignments of a course. */
  readonly [name: string]: (...given: unknown[]) => DisplayableFeedback;
};

let loadedCourse: CourseChecks = { program: '', points: {} };

export const getLoadedCourse = (): CourseChecks => loadedCourse;

function createCheck(name: string): (...given: unknown[]) => DisplayableFeedback {
  return (...given) => {
    const { definition } = findBuiltIn(name, given[0]) ?? findDefined(name);
    const ownCase = loadedCourse.cases?.[name] ?? drawCase(definition);
    const feedback = toDisplayable(
      runChecksOnCase(definition, given, findCoursePoints(definition.id), ownCase),
    );
    // Shown at once, so that the verdict appears and is saved even if the call is not the cell's last line.
    getKernel()?.displayOnce?.(feedback);
    return feedback;
  };
}

/** Returns an assignment's points if the course has changed them. Earlier releases list them by number instead of id. */
function findCoursePoints(id: string): number | undefined {
  return Object.entries(loadedCourse.points).findLast(([stored]) => upgradeId(stored) === id)?.[1];
}

function findDefined(name: string): AnyAssignment {
  const found = definedAssignments.get(name);
  if (found !== undefined) return found;
  throw new ArgumentError(
    `check.${name}() is not defined. Run the notebook's first code cell, which loads its checks, or correct the name.`,
  );
}

/** Resolves the names of a course. Those that promises, formatters and test runners probe for stay undefined. */
const courseChecks = new Proxy(
  {},
  {
    get: (target, name) =>
      typeof name === 'symbol' || name in target || /^(then|toJSON|inspect|asymmetricMatch|\W.*)$/.test(name)
        ? Reflect.get(target, name)
        : createCheck(name),
  },
);

/**
 * The checks of the notebooks' assignments, and of those defined with `assignment()`. Each takes a student's answer,
 * displays feedback and returns it, with one of six verdicts: 'not started', 'wrong shape', 'known mistake', 'wrong',
 * 'not checked' or 'right'. No answer makes a check throw.
 *
 * @example
 * check.countMessages(() => todo()).verdict   // 'not started'
 */
export const check: Checks = Object.freeze(
  Object.setPrototypeOf(
    Object.fromEntries([...Object.keys(BUILT_IN), 'survives'].map((name) => [name, createCheck(name)])),
    courseChecks,
  ),
);

/**
 * Loads a course's visible checks and changed points into a notebook. `course release` writes the cell that calls it.
 * The grader ignores that cell, and uses the course's own files.
 *
 * @param library the module `quorumlab`, which the checks import
 * @throws ArgumentError if an argument is not what `course release` wrote
 * @example
 * loadChecks({}, { program: '', points: {} });
 */
export function loadChecks(library: object, course: CourseChecks): void {
  checkRecord('The first argument of loadChecks()', library, "the module 'quorumlab'");
  const { program, points } = checkOptionNames('loadChecks()', course, [
    'program',
    'points',
    'problems',
    'cases',
  ]);
  if (typeof program !== 'string') throw invalidArgument('`program` of loadChecks()', 'a string', program);
  checkRecord('`points` of loadChecks()', points, 'an object with points by assignment');
  runProgram(course, library);
  loadedCourse = course;
}
