import { expect, test } from 'vitest';
import { indistinguishableRuns } from '../../../src/assignments/two-generals/indistinguishable-runs.js';

test.each([
  [{ first: ['B3'], second: ['B3', 'A2', 'A3'] }, 'right', 3, 'same messages'],
  [
    { first: [], second: ['A2', 'A3'] },
    'known mistake',
    1,
    'level 2 in the first, and level 1 in the second',
  ],
  [{ first: [], second: ['B3', 'A2', 'A3'] }, 'known mistake', 1, 'nothing in the second'],
  [{ first: [], second: ['A3'] }, 'wrong', 0, 'A ends at level 3 and B at level 2'],
  [{ first: ['A2', 'A3'], second: ['A2', 'A3'] }, 'wrong', 0, 'Both generals must attack'],
  [{ first: ['A3'], second: ['A3', 'B2', 'B3'] }, 'wrong', 0, 'Only A may attack'],
  [{ first: ['A4'], second: [] }, 'wrong shape', 0, 'There is no message'],
  [{ first: [] }, 'wrong shape', 0, '`second` must be an array'],
  [null, 'wrong shape', 0, 'must return'],
])(
  'the check grades the pair of runs with the lost messages %j as "%s"',
  (runs, verdict, points, message) => {
    expect(indistinguishableRuns(() => runs as never)).toMatchObject({
      verdict,
      points,
      message: expect.stringContaining(message),
    });
  },
);

test('a pass, whose diagram is folded away, names the run in the diagram and not in the message', () => {
  const { message, diagram } = indistinguishableRuns(() => ({ first: ['B3'], second: ['B3', 'A2', 'A3'] }));
  expect(message).not.toContain('second run');
  expect(diagram?.title).toContain('second run');
});

test("each student's variant is solvable, but not by the answer to the default variant", () => {
  const texts = new Set<string>();
  for (let student = 0; student < 30; student++) {
    const name = `student ${student}`;
    const copied = indistinguishableRuns(() => ({ first: ['B3'], second: ['B3', 'A2', 'A3'] }), name);
    expect(copied.verdict).not.toBe('right');
    const text = copied.task?.text ?? '';
    texts.add(text);
    const [, rounds, threshold, viewer = ''] = /(\d) rounds.* is (\d), and (\w)/.exec(text) ?? [];
    const listFrom = (sender: string, round: number): string[] =>
      Array.from({ length: Number(rounds) - round + 1 }, (_, i) => `${sender}${round + i}`);
    const first = listFrom(viewer === 'A' ? 'B' : 'A', Number(threshold) + 1);
    const second = [...first, ...listFrom(viewer, Number(threshold))];
    expect(indistinguishableRuns(() => ({ first, second }), name).verdict, text).toBe('right');
  }
  expect(texts.size).toBeGreaterThan(6);
});
