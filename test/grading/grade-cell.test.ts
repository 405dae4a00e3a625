import { transform } from 'sucrase';
import { expect, test } from 'vitest';
import { withStudentQuestions } from '../../src/assignments/shared/per-student-questions.js';
import { gradeCell } from '../../src/grading/grade-cell.node.js';
import { check } from '../../src/notebook/check-assignments.js';
import { right } from './correct-answers.js';
import { hostile } from './hostile-answers.js';

/** Open-ended assignments, which have no points. */
const withoutPoints = ['survives'];

test('there is a right answer to each check', () => {
  expect(Object.keys(right).sort()).toEqual(
    Object.keys(check)
      .filter((name) => !withoutPoints.includes(name))
      .sort(),
  );
});

test.each(Object.keys(right))('a right answer gets all its points: %s', async (name) => {
  // What 3.3 shows beside the answer comes from an engine.
  const above = ['const judged = judge({});'];
  const [grade, ...others] = await gradeCell(above, right[name] as string);
  expect(others).toEqual([]);
  expect(grade).toMatchObject({ verdict: 'right', points: grade?.of });
  expect(grade?.of).toBeGreaterThan(0);
});

test.each(hostile)('an answer that %s: %s, %i points', async (_, verdict, points, cell) => {
  const grades = await gradeCell([], cell);
  const best = grades.reduce((a, b) => (b.points > a.points ? b : a));
  expect({ verdict: best.verdict, points: best.points, message: best.message }).toMatchObject({
    verdict,
    points,
  });
  expect(best.message).not.toBe('');
});

/** The function that a correct answer passes to its check. */
function functionOf(name: string): (...given: unknown[]) => unknown {
  let handedIn: unknown;
  const taking = {
    [name]: (answer: unknown) => {
      handedIn = answer;
    },
  };
  const { code } = transform(right[name] as string, {
    transforms: ['typescript'],
    disableESTransforms: true,
  });
  new Function('check', code)(taking);
  return handedIn as (...given: unknown[]) => unknown;
}

const tabled = [
  ...['allRecorded', 'bothAttack', 'neverArrives', 'mayStop', 'roundsFor', 'stillDuelling', 'nodesFor'],
  ...['harmsFrom', 'isQuorum', 'accepts', 'ringMessages', 'proposal', 'nonTrivial'],
  ...['nextRound', 'steadyMessages'],
];

test.each(tabled)(
  'a table of what all are asked is not enough, and what is right is right for all: %s',
  async (name) => {
    const table: { [question: string]: unknown } = {};
    const exact = functionOf(name);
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
    expect(await gradeCell([], cell, { student: 'ada' })).toMatchObject([{ points: 0 }]);
    expect(await gradeCell([], right[name] as string, { student: 'bob' })).toMatchObject([
      { verdict: 'right' },
    ]);
    // The same inputs as in the sandbox, which is a hundred times slower.
    for (let student = 0; student < 20; student++) {
      const asked = withStudentQuestions({ student: `student ${student}` }, () => called(exact));
      expect(asked, `student ${student}`).toMatchObject({ verdict: 'right' });
    }
  },
);

test('an answer has what it names of the cells above it, and no more', async () => {
  const above = [
    "import { check, sample as counting, twoGenerals } from 'quorumlab';\nimport { send as post } from 'quorumlab';",
    'const counted = counting(twoGenerals({ messages: 1 }), { trials: 10 });\nconst power = 3;',
    'this is no TypeScript',
    'const unused = (() => { for (;;); })();',
    'function chance(loss: number) { return 1 - loss; }',
    'let power = (base: number, exponent: number) => base ** exponent;',
  ];
  const cell = 'check.bothAttack((m: number, l: number) => power(chance(l), m));';
  expect(await gradeCell(above, cell)).toMatchObject([{ verdict: 'right' }]);
  const engine = 'check.bothAttack((m: number, l: number) => counted.both.rate);';
  expect(await gradeCell(above, engine)).toMatchObject([
    { verdict: 'by hand', message: expect.stringContaining('needs counted') },
  ]);
  const renamed = "check.bothAttack((m, l) => (post(1, { type: 'x' }).to === 1 ? (1 - l) ** m : 0));";
  expect(await gradeCell(above, renamed)).toMatchObject([{ verdict: 'right' }]);
});

test('the same submission gets the same grade, whatever was graded before it', async () => {
  const cell = `const all: number[] = [];
check.bothAttack((m: number, l: number) => Math.random() < 0.5 ? (1 - l) ** m : (1 - l) ** m + 1e-3);`;
  const first = await gradeCell([], cell);
  await gradeCell([], 'Math.random = () => 0;\ncheck.bothAttack(() => 1);');
  expect(await gradeCell([], cell)).toEqual(first);
});
