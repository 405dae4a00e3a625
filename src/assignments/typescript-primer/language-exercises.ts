import { isThenable } from '../../util/arguments/user-values.js';
import { assignment } from '../authoring/assignment.js';
import { describeResult, type Finding, ignoreRejection, requireFunction } from '../shared/feedback.js';

/** The arguments of a call, and the result that it must have. */
type Example = readonly [given: readonly unknown[], expected: unknown];

/** Formats plain data as a cell would write it, with sorted keys so that equal values have equal text. */
function formatSource(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatSource).join(', ')}]`;
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${formatSource(field)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.sort().join(', ')} }`;
}

/** Calls the answer with each example. It must return the expected result and leave its arguments unchanged. */
function checkExamples(name: string, answer: unknown, examples: readonly Example[]): Finding {
  requireFunction(answer, `${name}(…)`);
  for (const [given, expected] of examples) {
    const call = `${name}(${given.map(formatSource).join(', ')})`;
    const passed = structuredClone(given);
    const result = ignoreRejection((answer as (...given: unknown[]) => unknown)(...passed));
    if (formatSource(passed) !== formatSource(given)) {
      return {
        verdict: 'known mistake',
        message: `${call} changes its argument to ${formatSource(passed[0])}. Build a new value instead.`,
      };
    }
    if (formatSource(result) !== formatSource(expected)) {
      const isPlain = result !== undefined && !isThenable(result);
      const actual = isPlain ? formatSource(result) : describeResult(result);
      return { verdict: 'wrong', message: `${call} should be ${formatSource(expected)}, but is ${actual}.` };
    }
  }
  return { verdict: 'right', message: `Your function is right on all ${examples.length} examples.` };
}

/** Functions, conditions and template strings. */
export const countMessages = assignment<(count: number) => string>({
  name: 'countMessages',
  points: 1,
  checks: (answer) =>
    checkExamples('countMessages', answer, [
      [[3], '3 messages'],
      [[1], '1 message'],
      [[0], '0 messages'],
      [[2], '2 messages'],
      [[21], '21 messages'],
    ]),
  mistakes: [
    {
      when: (answer) => answer(3).includes('${'),
      message: 'Only a string in backticks is a template string. In quotes, the braces are ordinary text.',
    },
    { when: (answer) => answer(0) === '0 message', message: 'Only a count of exactly 1 is singular.' },
  ],
  hints: [
    'There are two cases. Choose between them with `if`, or with `condition ? a : b`.',
    'A template string is written in backticks, and can contain any expression.',
  ],
});

export interface Server {
  readonly id: number;
  readonly crashed: boolean;
}

const listServers = (crashed: readonly number[], ...ids: number[]): Server[] =>
  ids.map((id) => ({ id, crashed: crashed.includes(id) }));

/** `filter` and `map`. */
export const liveIds = assignment<(servers: Server[]) => number[]>({
  name: 'liveIds',
  points: 1,
  checks: (answer) =>
    checkExamples('liveIds', answer, [
      [[listServers([7], 4, 7, 9)], [4, 9]],
      [[listServers([], 2, 0)], [2, 0]],
      [[listServers([5], 5)], []],
      [[[]], []],
    ]),
  mistakes: [
    {
      when: (answer) => typeof answer(listServers([], 4))[0] === 'object',
      message: '`filter` keeps whole servers. Use `map` afterwards to turn each into its id.',
    },
    {
      when: (answer) => answer(listServers([7], 4, 7)).join() === '7',
      message: '`filter` keeps the items for which the test is true, so test that a server has not crashed.',
    },
  ],
  hints: [
    'Work in two steps: select the servers that you want, then transform each of them.',
    '`filter` returns an array, so you can call another array method on its result.',
  ],
});

export interface Poll {
  readonly question: string;
  readonly voters: number[];
}

/** Copying with spread syntax. */
export const addVoter = assignment<(poll: Poll, voter: number) => Poll>({
  name: 'addVoter',
  points: 1,
  checks: (answer) =>
    checkExamples('addVoter', answer, [
      [[{ question: 'tea?', voters: [2] }, 1], { question: 'tea?', voters: [2, 1] }],
      [[{ question: 'milk?', voters: [] }, 0], { question: 'milk?', voters: [0] }],
      [[{ question: 'tea?', voters: [5, 3] }, 5], { question: 'tea?', voters: [5, 3] }],
      [[{ question: 'tea?', voters: [5, 0] }, 0], { question: 'tea?', voters: [5, 0] }],
    ]),
  mistakes: [
    {
      when: (answer) => answer({ question: '', voters: [5] }, 5).voters.length === 2,
      message: 'A voter who is already listed must not be added again. `includes` tests for that.',
    },
  ],
  hints: [
    'First handle the voter who is already listed: there is nothing to change.',
    'Spreading an object does not copy the array inside it. You need one spread for each.',
  ],
});

export interface Settings {
  readonly network?: { readonly timeout?: number };
}

/** Optional chaining and default values. */
export const readTimeout = assignment<(settings: Settings) => number>({
  name: 'readTimeout',
  points: 1,
  checks: (answer) =>
    checkExamples('readTimeout', answer, [
      [[{ network: { timeout: 25 } }], 25],
      [[{ network: {} }], 10],
      [[{}], 10],
      [[{ network: { timeout: 0 } }], 0],
    ]),
  mistakes: [
    {
      when: (answer) =>
        answer({ network: { timeout: 25 } }) === 25 && answer({ network: { timeout: 0 } }) === 10,
      message: '`||` and `if` treat 0 as false, whereas `??` replaces only null and undefined.',
    },
  ],
  hints: [
    'Two things can be missing: `network`, and `timeout` inside it.',
    'One operator reads a field of something that may be missing, and another supplies a default.',
  ],
});
