import { createStream, drawFrom, trialStreams } from '../../engines/random/random-streams.js';
import { invalidArgument } from '../../util/arguments/argument-checks.js';

/** The student whose answer the grader is checking. */
export interface GradedStudent {
  readonly student: string;
  /** Whether the course requires per-student cases in the assignments that have them. */
  readonly ownCases?: boolean;
}

/** Null in a notebook, where all students get the same questions. */
let current: GradedStudent | null = null;

export const getGradedStudent = (): GradedStudent | null => current;

/** Runs a check with extra questions drawn for one student, so that a lookup table of answers fails. */
export function withStudentQuestions<Result>(student: GradedStudent, check: () => Result): Result {
  const before = current;
  current = student;
  try {
    return check();
  } finally {
    current = before;
  }
}

const EXTRA_QUESTIONS = 8;

/** Returns a generator of numbers in [0, 1) that is seeded by the student, or null in a notebook. */
function getStudentRandom(): (() => number) | null {
  return current === null ? null : createRandom(current.student);
}

export function createRandom(seed: string): () => number {
  const stream = createStream();
  trialStreams(seed)(0, stream);
  return () => drawFrom(stream);
}

/** Picks one of the options at random. */
export type Picker = <const Option>(options: readonly Option[]) => Option;

/** Returns a picker whose choices depend only on the seed. */
export function createPicker(seed: string): Picker {
  const random = createRandom(seed);
  return <Option>(options: readonly Option[]): Option => {
    if (!Array.isArray(options) || options.length === 0)
      throw invalidArgument('The argument of pick()', 'an array with at least one option', options);
    return options[Math.floor(options.length * random())];
  };
}

/** Returns the fixed questions, followed during grading by some drawn for the student. */
export function addStudentQuestions<Question>(
  fixed: readonly Question[],
  own: (draw: (below: number) => number) => Question,
): readonly Question[] {
  const draw = getStudentRandom();
  if (draw === null) return fixed;
  return [
    ...fixed,
    ...Array.from({ length: EXTRA_QUESTIONS }, () => own((below) => Math.floor(below * draw()))),
  ];
}

/**
 * Returns `points`, followed during grading by some drawn near them. Integers from 2 upwards grow by up to 9, and
 * fractions change by up to a fifth. A probability stays within 0 to 1.
 */
export function addStudentPoints<Point extends readonly number[]>(
  points: readonly Point[],
): readonly Point[] {
  const draw = getStudentRandom();
  if (draw === null) return points;
  const perturb = (value: number): number => {
    const share = draw();
    if (Number.isInteger(value)) return value < 2 ? value : value + Math.floor(10 * share);
    const range = value < 1 ? Math.min(value, 1 - value) : value;
    return value + 0.4 * (share - 0.5) * range;
  };
  const own = Array.from({ length: EXTRA_QUESTIONS }, () => {
    const model = points[Math.floor(draw() * points.length)] as Point;
    return model.map(perturb) as readonly number[] as Point;
  });
  return [...points, ...own];
}
