import { expect, test } from 'vitest';
import {
  historyWitnesses,
  linearizations,
} from '../../../src/assignments/consensus-problem/judge-histories.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

const permute = <Item>(items: Item[]): Item[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, i) => permute(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

/** Tries all orders of the operations in the table that a student sees. */
function solve(student?: string): string[] {
  const rows = linearizations(todo, student).task?.given ?? [];
  return [1, 2, 3, 4].map((number) => {
    const operations = rows.map((row) => {
      const text = String(row[`history ${number}`]);
      const [value = 0, start = 0, end = 0] = (text.match(/\d+/g) ?? []).map(Number);
      return { letter: row.operation, isWrite: text.startsWith('write'), value, start, end };
    });
    const valid = permute(operations).find((order) =>
      order.every(({ value, end }, i) => {
        const stored = order.slice(0, i + 1).findLast(({ isWrite }) => isWrite)?.value ?? 0;
        return value === stored && order.slice(0, i).every(({ start }) => start < end);
      }),
    );
    return valid?.map(({ letter }) => letter).join('') ?? 'none';
  });
}

test("two of each student's four histories are linearizable, and a brute-force answer earns full points", () => {
  const students = [undefined, ...Array.from({ length: 10 }, (_, i) => `student ${i}`)];
  const answers = students.map(solve);
  for (const [i, answer] of answers.entries()) {
    expect(answer.filter((order) => order === 'none')).toHaveLength(2);
    expect(linearizations(() => answer, students[i]).points).toBe(4);
  }
  expect(new Set(answers.map(String)).size).toBe(students.length);
});

test.each([
  [['none', 'none', 'none', 'none'], 0, "A history for which you answer 'none' has a valid order"],
  [['none', 'none', 'abcde', 'none'], 0, 'In history 3'],
  [['abcde', 'abcde', 'abcde', 'abcde'], 0, 'c would return 2 in your order, but it returned 1'],
  [['none', 'dcbae', 'cbeda', 'cadbe'], 3, 'b responds before d is called'],
])('submitting the linearization orders %j earns %i points, with an explanation', (answer, points, words) => {
  expect(linearizations(() => answer)).toMatchObject({ points, message: expect.stringContaining(words) });
});

test('a linearization order that repeats an operation is reported as malformed', () => {
  expect(linearizations(() => ['none', 'dcbaa', 'cbeda', 'none']).verdict).toBe('wrong shape');
});

test.each(['none', 'aa', '', 3])('the malformed witness %j is named with its history', (entry) => {
  expect(historyWitnesses(() => ['adcbe', entry as string, 'de', 'cbade'])).toMatchObject({
    verdict: 'wrong shape',
    message: expect.stringMatching(`history 2 must be .* but is '?${entry}`),
  });
});
