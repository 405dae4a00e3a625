/** An unanswered part counts as a wrong one. Each answer is checked as in a notebook, and graded in the sandbox. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import type { Feedback } from '../../../src/assignments/shared/feedback.js';
import { type CourseChecks, findCheck } from '../../../src/grading/cells/find-assignments.js';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import * as library from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { VERDICT_TYPE } from '../../../src/notebook/display-feedback.js';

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
  const leaveToTeacher = (result: Result): Result =>
    result.verdict === 'not checked'
      ? { ...result, verdict: 'by hand', message: `${result.message} It will be graded by hand.` }
      : result;
  expect(graded).toEqual(checked.map(leaveToTeacher));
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

/** Creates an assignment whose two checks both run `unpack`, and then test only `a` or only `b`. */
const createUnpacking = (
  unpack: string,
  write: Subject['write'],
  [first, second] = ['a', 'b'],
  wrap = (value: string) => value,
): Subject => ({
  name: 'own',
  course: defineCourse(`points: 2, checks: {
    first: { points: 1, run(f) { ${unpack}; return a === 3; } },
    second: { points: 1, run(f) { ${unpack}; return b > 3 && b < 5; } },
  }`),
  write,
  parts: [
    [wrap('3'), wrap('99'), first],
    [wrap('4'), wrap('99'), second],
  ],
});

const SUBJECTS: { readonly [title: string]: Subject } = {
  'a destructured object': createUnpacking('const { a, b = 4 } = f()', writeRecord('a', 'b')),
  'a destructured array': createUnpacking('const [a] = f(), [, b] = f()', writeList, ['[0]', '[1]']),
  'rest and spread': createUnpacking(
    'const { a, ...rest } = { ...f() }, [b] = Object.values(rest)',
    writeRecord('a', 'b'),
  ),
  'a destructured parameter': createUnpacking(
    'const [a, b] = (({ a, b }) => [a, b])(f())',
    writeRecord('a', 'b'),
  ),
  'a pattern that reaches into an open part': createUnpacking(
    'const [{ x: [, { y: a }] }, { x: [, { y: b }] }] = f()',
    writeList,
    ['[0]', '[1]'],
    (value) => `{ x: [0, { y: ${value} }] }`,
  ),
  'functions that every check calls': createUnpacking(
    'const [a, b] = [f.a(), f.b()]',
    ([a, b]) => `{ a: () => ${a}, b: () => ${b} }`,
  ),
  'a function that returns a function': createUnpacking(
    'const { a, b } = f(1)(2)',
    ([a, b]) => `() => () => ({ a: ${a}, b: ${b} })`,
  ),
  'a result with functions and a field': {
    name: 'own',
    course: defineCourse(`points: 3, checks: {
      first: { points: 1, run: (f) => f().crash(1) === 3 },
      second: { points: 1, run(f) { const { byzantine, rounds } = f(); return byzantine(1) === 4; } },
      third: { points: 1, run: (f) => f().rounds === 4 },
    }`),
    write: ([crash, byzantine, rounds]) =>
      `() => ({ crash: (f) => ${crash}, byzantine: (f) => ${byzantine}, rounds: ${rounds} })`,
    parts: [
      ['2 * f + 1', 'f', 'crash'],
      ['3 * f + 1', 'f', 'byzantine'],
      ['4', '1', 'rounds'],
    ],
  },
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
  [
    'afterAsking',
    [
      [writeRule('todo()'), 2, "yet: afterAsking(['not voted'])"],
      [writeRule("'abort'", 'todo()'), 0, "yet: afterAsking(['abort'])"],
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

test.for([
  'a !== 7',
  '!a && b === 4',
  'a && b === 4',
  'a',
  'a !== b',
  "typeof a === 'boolean' && typeof b === 'number'",
  "typeof a === 'number' && typeof b === 'number'",
  "typeof a === 'number' && a < 5000 && b === 4",
  "typeof a === 'number' && a === c && b === 4",
  'new Set([a, b]).size === 2',
  'a !== undefined && b === 4',
  '!(Math.abs(a - 7) < 1) && b === 4',
  'a.size !== 0 && b === 4',
  '[...a].every((one) => one !== 7) && b === 4',
  'Object.keys(a).length < 5 && b === 4',
  '(!a || Boolean(c)) && b === 4',
  '(() => { try { return a + 1 !== 8; } catch { return b === 4; } })()',
])('an open part a does not pass the check %s', async (condition) => {
  const course = defineCourse(`points: 2, checks: {
    first: { points: 1, run(f) { const { a, b, c } = f(); return ${condition}; } },
    second: (f) => f().c === 1,
  }`);
  expect(await checkAndGrade('own', ['() => ({ a: todo(), b: 4, c: todo() })'], course)).toMatchObject([
    { points: 0 },
  ]);
});

test('an open part that checks have read keeps at least one of them from passing', async () => {
  const course = defineCourse(`points: 2, checks: {
    first: { points: 1, run: (f) => f().a !== 7 && f().b === 4 },
    second: { points: 1, run: (f) => f().c === 1 },
  }`);
  const answers = [1, 2].map((c) => `() => ({ a: todo(), b: 4, c: ${c} })`);
  expect(await checkAndGrade('own', answers, course)).toMatchObject([{ points: 1 }, { points: 0 }]);
});

test('the feedback names the open functions that only later checks without points call', async () => {
  const course = defineCourse(
    'points: 3, checks: { x: (r) => r.a() === 1, y: (r) => r.b() === 1, z: (r) => r.c() === 1 }',
  );
  const [result] = await checkAndGrade('own', ['{ a: () => todo(), b: () => 1, c: () => todo() }'], course);
  expect(result?.message).toContain('Not answered yet: a and c.');
});

test('a deeply nested open function is named by its check, beside an open field', async () => {
  const course = defineCourse('points: 2, checks: { x: (f) => f().a === 1, y: (f) => f().rules.b() === 1 }');
  const [result] = await checkAndGrade('own', ['() => ({ a: todo(), rules: { b: () => todo() } })'], course);
  expect(result?.message).toContain("Not answered yet: a and the case 'y'.");
});

test.for([
  ['clusterPlan', '() => ({ forCrashes: todo(), forTraitors: 13, percent: 24 })', '○ incomplete'],
  ['clusterPlan', '() => ({ forCrashes: todo(), forTraitors: 13, percent: 99 })', '○ partly right'],
  ['own', '() => [todo(), 1, 2]', '○ incomplete'],
  ['own', '() => [todo(), 1, 99]', '○ partly right'],
] as const)("%s(%s) is headed '%s', and stores the verdict 'wrong'", async ([name, answer, heading]) => {
  const checks = [0, 1, 2].map((i) => `part${i}: { points: 1, run: (f) => f()[${i}] === ${i} }`);
  const course = defineCourse(`points: 3, checks: { ${checks} }`);
  expect(await findCheck(name, course)?.(evaluate(answer))[displaySymbol]()).toMatchObject({
    'text/plain': expect.stringContaining(heading),
    [VERDICT_TYPE]: { verdict: 'wrong' },
  });
  expect(
    await runNotebook({ cells: [{ source: `check.${name}(${answer});` }], course, pictures: true }),
  ).toMatchObject([{ verdict: 'wrong', html: expect.stringContaining(heading) }]);
});

const defineUnpacking = (condition: string): CourseChecks =>
  defineCourse(`points: 2, checks: {
    first: { points: 1, run: (f) => Array.from({ length: 70 }).every((_, n) => { const { a, b, c } = f(n); return ${condition}; }) },
    second: { points: 1, run: (f) => f(0).c === 1 },
  }`);

test.for([
  ['a.length === 3', 'a: [0, 1, 2]'],
  ['a.some((one) => b.includes(one))', 'a: [0, 1], b: [1, 2]'],
  ['a === b', 'a: 3, b: 3'],
  ['a === 2 * n + 1', 'a: 2 * n + 1'],
  ['Boolean(a)', 'a: true'],
  ["Number.isInteger(a) && typeof c === 'number' && a === 3", 'a: 3'],
  ['(() => { try { a(); return false; } catch { return true; } })()', 'a() { throw new Error(); }'],
])('the check %s gives its point beside an open part, as beside a wrong one', ([condition, fields]) => {
  const check = findCheck('own', defineUnpacking(condition!))!;
  expect(['todo()', '99'].map((c) => check(evaluate(`(n) => ({ ${fields}, c: ${c} })`)).points)).toEqual([
    1, 1,
  ]);
});

test('a check that may be about an answered or an open part gives no final mark', () => {
  const check = findCheck('own', defineUnpacking("a !== 'commit'"))!;
  expect(check(evaluate("() => ({ a: 'abort', c: todo() })")).verdict).toBe('not checked');
});
