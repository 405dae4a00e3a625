/** An unanswered part counts as a wrong one. Each answer is checked as in a notebook, and graded in the sandbox. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import type { Feedback } from '../../../src/assignments/shared/feedback.js';
import { type CourseChecks, findCheck } from '../../../src/grading/find-assignments.js';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import * as library from '../../../src/index.js';

type Result = Pick<Feedback, 'points' | 'message'> & { readonly verdict: string };

const evaluate = (source: string): unknown =>
  new Function(...Object.keys(library), `return ${source}`)(...Object.values(library));

const summarize = ({ verdict, points, message }: Result): Result => ({ verdict, points, message });

const checkDirectly = (name: string, answer: string, course?: CourseChecks): Result =>
  summarize(findCheck(name, course)?.(evaluate(answer)) as Feedback);

/** The grader refuses further attempts at one assignment. */
const ATTEMPTS = 10;

/** Returns the notebook's result for each answer, and asserts that the grader's is the same. */
async function checkAndGrade(
  name: string,
  answers: readonly string[],
  course?: CourseChecks,
): Promise<Result[]> {
  const graded: Result[] = [];
  for (let from = 0; from < answers.length; from += ATTEMPTS) {
    const cells = answers.slice(from, from + ATTEMPTS).map((one) => ({ source: `check.${name}(${one});` }));
    graded.push(...(await runNotebook({ cells, course })).map(summarize));
  }
  const checked = answers.map((answer) => checkDirectly(name, answer, course));
  expect(graded).toEqual(checked);
  return checked;
}

function defineCourse(definition: string): CourseChecks {
  const own = `require('quorumlab').assignment({ name: 'own', ${definition} })`;
  return { program: `module.exports.default = [{ own: ${own} }];`, points: {} };
}

/** A right and a wrong value of a part, and how the feedback names it. */
type Part = readonly [right: string, wrong: string, name: string];

interface Subject {
  readonly name: string;
  readonly course?: CourseChecks;
  readonly write: (parts: readonly string[]) => string;
  readonly parts: readonly Part[];
  /** Whether the check is written to accept a part that is left out. */
  readonly allowsGaps?: true;
}

const writeList: Subject['write'] = (parts) => `() => [${parts}]`;
const writeFields = (keys: readonly string[], parts: readonly string[]): string =>
  `{ ${keys.map((key, i) => `${key}: ${parts[i]}`)} }`;

const writeRecord =
  (...keys: string[]): Subject['write'] =>
  (parts) =>
    `() => (${writeFields(keys, parts)})`;

const SUBJECTS: { readonly [title: string]: Subject } = {
  clusterPlan: {
    name: 'clusterPlan',
    write: writeRecord('forCrashes', 'forTraitors', 'percent'),
    parts: [
      ['9', '2', 'forCrashes'],
      ['13', '2', 'forTraitors'],
      ['24', '99', 'percent'],
    ],
    allowsGaps: true,
  },
  linearizations: {
    name: 'linearizations',
    write: writeList,
    parts: [
      ["'none'", "'abcde'", 'history 1'],
      ["'dcbae'", "'none'", 'history 2'],
      ["'cbeda'", "'none'", 'history 3'],
      ["'none'", "'abcde'", 'history 4'],
    ],
    allowsGaps: true,
  },
  lastClocks: {
    name: 'lastClocks',
    write: writeList,
    parts: ['[4, 4, 3]', '[2, 4, 1]', '[2, 3, 4]'].map((right) => [right, '[0, 0, 0]', 'the clock of']),
    allowsGaps: true,
  },
  recoveryLines: {
    name: 'recoveryLines',
    write: writeList,
    parts: ['[2, 2, 3]', '[4, 3, 3]', '[4, 3, 2]'].map((right) => [right, '[0, 0, 0]', 'the cut']),
    allowsGaps: true,
  },
  onTimeout: {
    name: 'onTimeout',
    write: ([prepare, votes, decision]) =>
      `(awaited) => (awaited === 'Prepare' ? ${prepare} : awaited === 'votes' ? ${votes} : ${decision})`,
    parts: [
      ["'abort'", "'commit'", "onTimeout('Prepare')"],
      ["'abort'", "'commit'", "onTimeout('votes')"],
      ["'wait'", "'commit'", "onTimeout('decision')"],
    ],
  },
  "a teacher's checks of fields, which a falsy or unequal value would pass": {
    name: 'own',
    course: defineCourse(`points: 3, checks: {
      first: { points: 1, run: (f) => !f(2).isSafe },
      second: { points: 1, run: (f) => f(2).size !== 0 },
      third: { points: 1, run: (f) => !(Math.abs(f(2).rows[0][1] - 4) > 0.5) },
    }`),
    write: ([isSafe, size, cell]) =>
      `(n) => ({ isSafe: ${isSafe}, size: ${size}, rows: [[${size}, ${cell}]] })`,
    parts: [
      ['false', 'true', 'isSafe'],
      ['n + 1', '0', 'size'],
      ['2 * n', '9', 'rows[0][1]'],
    ],
  },
  "a teacher's check that returns a share": {
    name: 'own',
    course: defineCourse(`points: 3, checks(f) {
      if (f().some((one) => typeof one !== 'boolean')) return { verdict: 'wrong shape', message: 'Give booleans.' };
      const right = f().filter((one, i) => one === (i !== 1)).length;
      return right === 3 || { verdict: 'wrong', message: 'Not all are right.', share: right / 3 };
    }`),
    write: writeList,
    parts: [
      ['true', 'false', '[0]'],
      ['false', 'true', '[1]'],
      ['true', 'false', '[2]'],
    ],
  },
  "a teacher's check that returns a share of a function's cases": {
    name: 'own',
    course: defineCourse(`points: 2, checks(f) {
      const right = [1, 2].filter((n) => Math.abs(f(n).size - n) < 0.1).length;
      return right === 2 || { verdict: 'wrong', message: 'Not all are right.', share: right / 2 };
    }`),
    write: ([one, two]) => `(n) => ({ size: n === 1 ? ${one} : ${two} })`,
    parts: [
      ['1', '5', 'size'],
      ['2', '5', 'size'],
    ],
  },
  "a teacher's checks of several functions": {
    name: 'own',
    course: defineCourse(`points: 2, checks: {
      first: { points: 1, run: (rules) => rules.quorum(5) === 3 },
      second: { points: 1, run: (rules) => rules.faults(5) === 2 },
    }`),
    write: (parts) =>
      writeFields(
        ['quorum', 'faults'],
        parts.map((part) => `(n) => ${part}`),
      ),
    parts: [
      ['(n + 1) / 2', 'n', 'quorum'],
      ['(n - 1) / 2', 'n', 'faults'],
    ],
  },
};

describe.each(Object.entries(SUBJECTS))('%s', (_, { name, course, write, parts, allowsGaps }) => {
  /** Every choice of open parts, except none and all. */
  const choices = Array.from({ length: 2 ** parts.length - 2 }, (_, i) =>
    parts.filter((_, at) => ((i + 1) >> at) & 1),
  );
  const fill = (open: readonly Part[], value?: string): string =>
    write(parts.map((part) => (open.includes(part) ? (value ?? part[1]) : part[0])));

  test('gives the points of a wrong answer for each choice of open parts, and names them', async () => {
    expect(checkDirectly(name, fill([]), course).verdict).toBe('right');
    const answers = [parts, ...choices].map((open) => fill(open, 'todo()'));
    const [untouched, ...results] = await checkAndGrade(name, answers, course);
    expect(untouched).toEqual({
      verdict: 'not started',
      points: 0,
      message: 'Replace todo() with your answer.',
    });
    expect(results.some(({ points }) => points > 0)).toBe(true);
    for (const [i, open] of choices.entries()) {
      const result = results[i] as Result;
      expect(result, fill(open, 'todo()')).toMatchObject({
        verdict: 'wrong',
        points: checkDirectly(name, fill(open), course).points,
      });
      for (const [, , part] of open) expect(result.message.split('Not answered yet:')[1]).toContain(part);
      if (allowsGaps) expect(checkDirectly(name, fill(open, 'undefined'), course)).toEqual(result);
    }
  });
});

const COLLECT = `(me, { round }, from) => round <= me.promised ? me
  : [{ ...me, promised: round }, send(from, { type: 'Last', round, accepted: me.accepted })]`;

const writeRule = (notVoted: string, aborted = "'abort'"): string =>
  `(replies) => replies.includes('commit') ? 'commit' : replies.includes('abort') ? ${aborted}
    : replies.includes('not voted') ? ${notVoted} : 'wait'`;

const writePlan = (forCrashes: string, before = ''): string =>
  `() => { ${before} return { forCrashes: ${forCrashes}, forTraitors: 13, percent: 24 }; }`;

type Row = readonly [answer: string, points: number, words: string];

test.for<[name: string, rows: Row[]]>([
  [
    'clusterPlan',
    [
      ['() => ({ forCrashes: 9, forTraitors: 12, percent: todo() })', 1, 'forTraitors is not 12'],
      ['() => ({ forCrashes: 9, forTraitors: 13 })', 2, 'yet: percent.'],
      [writePlan('find()', 'const find = () => todo();'), 2, 'yet: forCrashes.'],
      [writePlan('todo() ?? 9'), 2, 'yet: forCrashes.'],
      [
        '() => { const x = todo(); return { forCrashes: x ? 9 : 0, forTraitors: 13, percent: x }; }',
        1,
        'forCrashes and percent',
      ],
      ['() => ({ forCrashes: todo() > 5 ? 0 : 9, forTraitors: 13, percent: todo() })', 0, 'Replace todo()'],
      ['() => ({ forCrashes: todo() === 5 ? 0 : 9, forTraitors: 13, percent: todo() })', 0, 'Replace todo()'],
      [writePlan('9', 'todo();'), 0, 'Replace todo()'],
      [writePlan('9', 'for (;;) todo();'), 0, 'Replace todo()'],
      [writePlan('9', 'for (let n = todo(); n !== 0; n--);'), 0, 'Replace todo()'],
    ],
  ],
  [
    'oralVotes',
    [
      ['() => ({ attackVotes: [3, 1, 0, 4, 1], decision: todo() })', 1, 'yet: decision.'],
      ['() => ({ attackVotes: [3, 1, 0, 4, 1] })', 1, 'yet: decision.'],
      ['() => ({ attackVotes: [3, 1, 0, 4, 2], decision: todo() })', 0, 'one count is wrong'],
      ['() => ({ attackVotes: [3, 1, todo(), 4, 1], decision: 0 })', 0, 'yet: attackVotes[2].'],
    ],
  ],
  ['oralTrace', [['() => ({ results: [0, 1, 0, 0, 0], decision: todo() })', 1, 'yet: decision.']]],
  ['lastClocks', [['() => [[4, 4, 3], [2, todo(), 1]]', 1, 'the clock of']]],
  [
    'afterAsking',
    [
      [writeRule('todo()'), 2, "yet: afterAsking(['not voted'])"],
      [writeRule("'abort'", 'todo()'), 0, "yet: afterAsking(['abort'])"],
    ],
  ],
  [
    'acceptor',
    [
      [`{ Collect: ${COLLECT} }`, 2, 'Begin: The check needs a function'],
      [
        `{ Collect: ${COLLECT}, Begin: (me, { round }) => (round === 1 ? me : todo()) }`,
        2,
        'Collect is correct',
      ],
    ],
  ],
  // These give no credit for a part, so that it cannot be guessed alone.
  ['historyWitnesses', [["() => ['adcbe', 'ae', todo(), 'cbade']", 0, 'yet: result[2].']]],
  ['indistinguishableRuns', [['() => ({ first: [], second: todo() })', 0, 'yet: second.']]],
])('%s gives credit for the answered parts, and for nothing that depends on todo()', async ([name, rows]) => {
  const answers = rows.map(([answer]) => answer);
  expect(await checkAndGrade(name, answers)).toMatchObject(
    rows.map(([, points, words]) => ({ points, message: expect.stringContaining(words) })),
  );
  expect(library.todo).toThrow('Replace todo()');
});

test("the feedback does not tell whether 'none' is right while another history is open", () => {
  const [right, wrong] = [
    "() => ['none', todo(), todo(), todo()]",
    "() => [todo(), 'none', todo(), todo()]",
  ].map((answer) => checkDirectly('linearizations', answer).message.replace(/\d/g, ''));
  expect(wrong).toBe(right);
});

test('a check that expects an exception does not accept that of todo()', async () => {
  const course = defineCourse(`points: 2, checks: {
    negative: { points: 1, run(f) { try { f(-1); } catch { return true; } return false; } },
    positive: { points: 1, run: (f) => f(1) === 1 },
  }`);
  const answers = [
    '() => todo()',
    '(n) => (n < 0 ? todo() : n)',
    '(n) => { if (n < 0) throw new RangeError(); return n; }',
  ];
  expect(await checkAndGrade('own', answers, course)).toMatchObject([
    { verdict: 'not started', points: 0 },
    { verdict: 'wrong', points: 1 },
    { verdict: 'right', points: 2 },
  ]);
});

test('the feedback names no hidden check, and no part that only a hidden check reaches', async () => {
  const course = defineCourse(`points: 3,
    checks: { a: { points: 1, run: (f) => f('a').a === 1 }, b: (f) => f('b').b === 1 },
    hidden: { confidential: { points: 1, run: (f) => f('secret').secret === 1 } }`);
  const answers = [
    "(key) => ({ [key]: key === 'a' ? 1 : todo(), n: 0 })",
    "(key) => (key === 'a' ? { a: 1 } : todo())",
  ];
  for (const { points, message } of await checkAndGrade('own', answers, course)) {
    expect(points).toBe(1);
    expect(message).toMatch(/yet: (b|the case 'b')\./);
    expect(message).not.toMatch(/secret|confidential/);
  }
});
