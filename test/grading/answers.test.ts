// @module-tag long
import { transform } from 'sucrase';
import { expect, test } from 'vitest';
import { PRACTICE } from '../../src/assignments/practice-exercises.js';
import { hasRemovedCheck, RETIRED } from '../../src/assignments/retired/retired-assignments.js';
import { withStudentQuestions } from '../../src/assignments/shared/per-student-questions.js';
import type { CellGrade } from '../../src/grading/runner/grade.js';
import { check } from '../../src/notebook/check-assignments.js';
import { isLongAssignment } from '../assignments/shared/long-assignments.js';
import { chooseByTier, runsReleaseTier } from '../support/release-tier.js';
import { right } from './correct-answers.js';
import { gradeSources } from './grade-sources.js';
import { hostile } from './hostile-answers.js';

/** Open-ended assignments and practice exercises, which have no points. */
const withoutPoints = [
  'survives',
  'brokenLink',
  'sparseRelay',
  'splitEarlyStopping',
  'breakThresholds',
  ...Object.keys(PRACTICE),
];

test('the fixtures contain a correct answer for every check with points, except the labs and repairedKing', () => {
  expect(Object.keys(right).sort()).toEqual(
    Object.keys(check)
      .filter((name) => !withoutPoints.includes(name) && !isLongAssignment(name) && !hasRemovedCheck(name))
      .sort(),
  );
});

// `oneValue` has by far the longest search, and updates/answered-workbook.test.ts grades the same answer to it.
const retired = Object.keys(RETIRED).filter(
  (name) => name in right && (runsReleaseTier || name !== 'oneValue'),
);

// workbook-course.test.ts grades the answers to the notebooks' assignments, most of them only in the release tier.
test.each(retired)('a correct answer to the retired assignment %s earns full points', async (name) => {
  const [grade, ...others] = await gradeSources(['const judged = judge({});', right[name] as string]);
  expect(others).toEqual([]);
  expect(grade).toMatchObject({ verdict: 'right', points: grade?.of });
  expect(grade?.of).toBeGreaterThan(0);
});

test.each(hostile)(
  'an answer that %s gets the verdict "%s" and %i points',
  async (_, verdict, points, cell) => {
    const [best] = (await gradeSources([cell])) as [CellGrade];
    expect({ verdict: best.verdict, points: best.points, message: best.message }).toMatchObject({
      verdict,
      points,
    });
    expect(best.message).not.toBe('');
  },
);

test("an answer that is one of the library's functions goes to the teacher", async () => {
  const own =
    "require('quorumlab').assignment({ name: 'quorum', points: 1, checks: (isQuorum) => isQuorum(3, 5) })";
  const course = { program: `module.exports.default = [{ quorum: ${own} }];`, points: {} };
  expect(await gradeSources(['check.quorum(majority);'], { course })).toMatchObject([
    { verdict: 'by hand', message: expect.stringContaining("library's own functions") },
  ]);
});

/** The function that a correct answer passes to its check. */
function extractAnswer(name: string): (...given: unknown[]) => unknown {
  let submitted: unknown;
  const capturingCheck = {
    [name]: (answer: unknown) => {
      submitted = answer;
    },
  };
  const { code } = transform(right[name] as string, {
    transforms: ['typescript'],
    disableESTransforms: true,
  });
  new Function('check', code)(capturingCheck);
  return submitted as (...given: unknown[]) => unknown;
}

const TABULATED_CHECKS = [
  'allRecorded',
  'stillDuelling',
  'nextRound',
  'steadyMessages',
  'phaseSuccess',
  'quorumSize',
  'roundOutcomes',
];

test.each(TABULATED_CHECKS)(
  'check.%s flags a hard-coded table of the visible test inputs for manual grading, and accepts a correct answer from every student',
  async (name) => {
    const table: { [question: string]: unknown } = {};
    const exact = extractAnswer(name);
    const answer = (...given: unknown[]) => {
      const key = JSON.stringify(given);
      table[key] = exact(...given);
      return table[key];
    };
    const called = (check as unknown as { [name: string]: (answer: unknown) => object })[name] as (
      answer: unknown,
    ) => object;
    expect(called(answer)).toMatchObject({ verdict: 'right' });
    const cell = `const table: any = ${JSON.stringify(table)};
check.${name}((...given: any[]) => table[JSON.stringify(given)]);`;
    expect(await gradeSources([cell], { student: 'ada' })).toMatchObject([{ verdict: 'by hand', points: 0 }]);
    expect(await gradeSources([right[name] as string], { student: 'bob' })).toMatchObject([
      { verdict: 'right' },
    ]);
    // The same inputs as in the sandbox, which is a hundred times slower.
    for (let student = 0; student < chooseByTier({ ci: 4, release: 20 }); student++) {
      const feedback = withStudentQuestions({ student: `student ${student}` }, () => called(exact));
      expect(feedback, `student ${student}`).toMatchObject({ verdict: 'right' });
    }
  },
);

test('the same submission gets the same grade, whatever was graded before it', async () => {
  const cell = `const all: number[] = [];
check.allRecorded((m: number, l: number) => Math.random() < 0.5 ? (1 - l) ** (m * m - m) : (1 - l) ** (m * m - m) + 1e-3);`;
  const first = await gradeSources([cell]);
  await gradeSources(['Math.random = () => 0;\ncheck.allRecorded(() => 1);']);
  expect(await gradeSources([cell])).toEqual(first);
});
