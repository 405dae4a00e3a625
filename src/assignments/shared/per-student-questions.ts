import { drawFrom, trialStreams } from '../../engines/simulate/random-streams.js';

/** Whose answer a grader checks. */
export interface Graded {
  readonly student: string;
  /** Whether the course asks for each student's own case, where an assignment has cases. */
  readonly ownCases?: boolean;
}

/** Null in a notebook, where everybody is asked the same. */
let now: Graded | null = null;

export const graded = (): Graded | null => now;

/** Runs a check with some questions more, which are this student's own: nobody has a table of the answers to them. */
export function withStudentQuestions<Result>(whose: Graded, check: () => Result): Result {
  const before = now;
  now = whose;
  try {
    return check();
  } finally {
    now = before;
  }
}

/** So many are added. */
const OWN = 8;

/** Draws numbers from 0 up to 1 that are this student's own; null in a notebook. */
export function ownDraws(): (() => number) | null {
  if (now === null) return null;
  const stream = { s0: 0, s1: 0, s2: 0, c: 1 };
  trialStreams(now.student)(0, stream);
  return () => drawFrom(stream);
}

/** The fixed questions of a check, and some of this student's own; in a notebook the fixed ones alone. */
export function questionsWith<Question>(
  fixed: readonly Question[],
  own: (draw: (below: number) => number) => Question,
): readonly Question[] {
  const draw = ownDraws();
  if (draw === null) return fixed;
  return [...fixed, ...Array.from({ length: OWN }, () => own((below) => Math.floor(below * draw())))];
}

/**
 * What a formula is asked at: `points`, and some near them. There whole numbers are a little larger, and all others up to a fifth more or
 * less; a probability stays one.
 */
export function pointsFor<Point extends readonly number[]>(points: readonly Point[]): readonly Point[] {
  const draw = ownDraws();
  if (draw === null) return points;
  const like = (value: number): number => {
    const share = draw();
    if (Number.isInteger(value)) return value < 2 ? value : value + Math.floor(10 * share);
    const room = value < 1 ? Math.min(value, 1 - value) : value;
    return value + 0.4 * (share - 0.5) * room;
  };
  const own = Array.from({ length: OWN }, () => {
    const model = points[Math.floor(draw() * points.length)] as Point;
    return model.map(like) as readonly number[] as Point;
  });
  return [...points, ...own];
}
