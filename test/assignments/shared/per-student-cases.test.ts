import { afterEach, expect, test, vi } from 'vitest';
import { chain } from '../../../src/assignments/asynchronous-consensus/flood-set-crash-chain.js';
import { type Feedback, todo } from '../../../src/assignments/shared/feedback.js';
import { NAME_PLACEHOLDER } from '../../../src/assignments/shared/per-student-cases.js';
import { withStudentQuestions } from '../../../src/assignments/shared/per-student-questions.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { check } from '../../../src/notebook/check-assignments.js';

afterEach(() => void vi.unstubAllEnvs());

type Check = (answer: () => never, name?: string) => Feedback;

/** Solves the exercise from the displayed case alone. */
function solve(task: Feedback['task']): number[] {
  const [, nodes, zero, first = ''] =
    /^of (\d) nodes, ([AB]) has the value 0, and you must make (.*) decide 0,/.exec(task?.text ?? '') ?? [];
  const deceived = first.match(/[C-G]/g)?.length ?? 0;
  // The messages of round 1, the one to the crashed node, and those to the nodes that must learn the 0.
  const second = Number(nodes) - 1 + 1 + deceived;
  return zero === 'A' ? [1, second] : [second, 1];
}

const checkChain = chain as unknown as Check;

const getTask = (name?: string): Feedback['task'] => checkChain(todo, name).task;
const toAnswer = (answer: readonly number[]) => () => answer as never;
const students = Array.from({ length: 100 }, (_, i) => `student-${i}`);

test("an exercise gives each student a variant that another student's answer does not solve", () => {
  const answerOf = (student?: string) => solve(getTask(student));
  expect(checkChain(toAnswer(answerOf())).verdict).toBe('right');
  expect(checkChain(toAnswer(answerOf('ada')), 'ada')).toMatchObject({ verdict: 'right' });
  expect(checkChain(toAnswer(answerOf('bob')), 'bob')).toMatchObject({ verdict: 'right' });
  expect(checkChain(toAnswer(answerOf('bob')), 'ada')).toMatchObject({ points: 0, task: getTask('ada') });
  expect(checkChain(toAnswer(answerOf('ada')), 'bob')).toMatchObject({ points: 0 });
  expect(checkChain(toAnswer(answerOf()), 'ada')).toMatchObject({
    verdict: 'known mistake',
    points: 0,
    message: "That answer fits the case of a notebook without a name, but not the case of 'ada'.",
  });
  const answers = students.map((student) => answerOf(student).join());
  expect(answers).not.toContain(answerOf().join());
  const mostCommon = Math.max(...answers.map((one) => answers.filter((other) => other === one).length));
  expect(mostCommon).toBeLessThan(students.length / 5);
});

test("a student's variant is determined by their name, ignoring letter case, padding and Unicode form", () => {
  expect(getTask('Zoë ')).toEqual(getTask('zoe\u0308'));
  expect(getTask('ada')?.text).toBe(
    'of 6 nodes, B has the value 0, and you must make C, D and E decide 0, but F decide 1.',
  );
});

test('if the name placeholder is unchanged, a check uses the JupyterHub user name or asks for a name', () => {
  vi.stubEnv('JUPYTERHUB_USER', '');
  const nameless = chain(todo, NAME_PLACEHOLDER);
  expect(nameless).toMatchObject({
    verdict: 'not started',
    message: expect.stringContaining("Replace 'your name'"),
  });
  expect(nameless.task).toBeUndefined();
  vi.stubEnv('JUPYTERHUB_USER', 'ada');
  expect(chain(todo, NAME_PLACEHOLDER).task).toEqual(chain(todo, 'ada').task);
  // A notebook that predates per-student cases.
  expect(chain(() => [1, 5]).verdict).toBe('right');
});

test("an exercise is graded on the submitting student's variant, whatever name is typed in the notebook", () => {
  const answerOf = (student?: string) => toAnswer(solve(getTask(student)));
  const ada = answerOf('ada');
  const bob = answerOf('bob');
  const usual = answerOf();
  const graded = (ownCases: boolean, answer: () => never, typed?: string) =>
    withStudentQuestions({ student: 'ada', ownCases }, () => checkChain(answer, typed));
  for (const typed of ['ada', NAME_PLACEHOLDER]) expect(graded(false, ada, typed).verdict).toBe('right');
  expect(graded(false, bob, 'bob')).toMatchObject({
    points: 0,
    message: "That answer fits the case of 'bob', but not the case of 'ada'.",
  });
  // The course decides whether a notebook without a name counts.
  expect(graded(false, usual).verdict).toBe('right');
  expect(graded(true, usual)).toMatchObject({
    points: 0,
    message: expect.stringContaining('without a name'),
  });
  expect(graded(true, ada).verdict).toBe('right');
});

test("the cell output shows the student's variant of the exercise below the feedback", async () => {
  const shown = await check.valencesOf(todo)[displaySymbol]();
  expect(shown['text/plain']).toMatch(
    /todo\(\) with your answer\.\nYour case: each entry gives .*\nconfiguration +A/,
  );
  expect(shown['text/html']).toMatch(/<p>Your case: .*<td[^>]*>6<\/td>/);
});
