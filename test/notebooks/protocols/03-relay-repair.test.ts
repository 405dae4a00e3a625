import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check, compare, explore, type Run, run, termination } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

type Rule = (id: number, others: number[]) => number[];

const shown: unknown[] = [];
const { testRelay, myRelay, upwards, findBlockedRun, connectRelays, candidates } = await evaluateCells(
  '03',
  ['testRelay', 'myRelay', 'upwards', 'findBlockedRun', 'connectRelays', 'candidates'],
  { show: (output: unknown) => shown.push(output), table: (rows: unknown) => rows },
);

function tryRule(rule: Rule): { verdict: unknown; rows: Record<string, unknown>[]; diagram: string } {
  shown.length = 0;
  testRelay(rule);
  return { verdict: shown[0], rows: shown[1] as never, diagram: JSON.stringify(shown[2]) };
}

const isBlocked = ({ end }: Run): boolean => end.nodes.some(({ decided }) => decided === undefined);

const survives = (nodes: number, rule: Rule, lose: number): boolean =>
  explore(connectRelays(nodes, rule), { properties: [termination], faults: { lose } }).properties[0]
    ?.verdict === 'holds';

test('the game is not won before its first move', async () => {
  const { allDecide } = await evaluateCells('03', ['allDecide']);
  const [found] = explore(connectRelays(4, upwards), { properties: [allDecide] }).properties;
  expect(found?.moves?.length).toBeGreaterThan(0);
});

test("only the loss of A's message to B wins the game", () => {
  const four = connectRelays(4, upwards);
  const wins = run(four).messages.filter(({ number }) => isBlocked(run(four, { lose: [number] })));
  expect(wins).toMatchObject([{ from: 0, to: 1 }]);
});

test.each<[string, Rule, number]>([
  ['upwards', myRelay, 3],
  ['downwards', (id, others) => others.filter((to) => to < id), 3],
  ['to the next node', (id, others) => [(id + 1) % (others.length + 1)], 3],
  ['to the leader', () => [0], 3],
  ['to nobody', () => [], 3],
  ['to itself', (id) => [id], 3],
  ['round a ring without the leader', (id, others) => [1 + (id % others.length)], 4],
  ['upwards and to B', (id, others) => others.filter((to) => to > id || to === 1), 4],
  ['to the last two', (_, others) => others.slice(-2), 5],
  ['to the first four', (_, others) => others.slice(0, 4), 6],
])('relaying %s is refused, with a run', (_, rule, nodes) => {
  const { verdict, rows, diagram } = tryRule(rule);
  expect(rows.find((row) => row.termination === 'violated')).toMatchObject({ nodes });
  expect(verdict).toContain('✗ termination');
  expect(diagram).toContain('no decision at');
});

test.each<[string, Rule, (n: number) => number]>([
  ['to all', (_, others) => others, (n) => n * (n - 1)],
  ['to all but the leader', (_, others) => others.slice(1), (n) => (n - 1) ** 2],
  [
    'several copies round a ring',
    (id, others) => others.slice(1).fill(1 + (id % others.length)),
    (n) => (n - 1) ** 2,
  ],
])('relaying %s passes, and its messages are counted', (name, rule, count) => {
  const { verdict, rows, diagram } = tryRule(rule);
  expect(rows).toMatchObject(
    [3, 4, 5, 6, 7].map((n) => ({ termination: 'holds', 'messages without loss': count(n) })),
  );
  expect(verdict).toMatch(name === 'to all' ? /^✓.*fewer messages/ : /^✓.*least cost/);
  expect(diagram).toMatch(/A crashes at .* C decides 1/);
  expect(diagram).not.toContain('never decides');
});

test('the test of the repair and the check of the practice agree with an exhaustive search of four nodes', () => {
  const verdicts = new Set<boolean>();
  const steps = fc.array(fc.constantFrom(0, 1), { minLength: 2, maxLength: 2 });
  fc.assert(
    fc.property(fc.tuple(steps, steps, steps), (table) => {
      const rule = (id: number) => table[id - 1]!.map((step) => 1 + ((id + step) % 3));
      const expected = survives(4, rule, 2);
      verdicts.add(expected);
      expect(findBlockedRun(4, rule) === null).toBe(expected);
      const { verdict } = check.sparseRelay((id, n, k) =>
        n === 4 && k === 2 ? rule(id) : toNextFew(id, n, k),
      );
      expect(verdict).toBe(expected ? 'right' : 'wrong');
    }),
    {
      numRuns: 25,
      examples: [
        [
          [
            [0, 1],
            [0, 1],
            [0, 1],
          ],
        ],
      ],
    },
  );
  expect(verdicts.size).toBe(2);
});

test("in the plot, relaying needs both of A's messages, or one and its relay", () => {
  const [row] = compare({ relaying: candidates.relaying }, { loss: 0.2 });
  expect(row?.success.rate).toBeCloseTo(0.8 ** 2 + 2 * 0.2 * 0.8 ** 2, 1);
  expect(row?.unsafe.count).toBe(0);
});

function toNextFew(id: number, nodes: number, losses: number): number[] {
  return Array.from({ length: losses }, (_, step) => 1 + ((id + step) % (nodes - 1)));
}

test.each<[string, typeof toNextFew, string, string]>([
  ['the next few nodes', toNextFew, 'right', 'keeps to the budget'],
  ['copies to one node', (id, n, k) => Array(k).fill(1 + (id % (n - 1))), 'right', 'keeps to the budget'],
  ['all but the leader', (id, n) => toNextFew(id, n, n - 2), 'wrong', 'send 9 messages'],
  ['one node', (id, n) => toNextFew(id, n, 1), 'wrong', 'n = 4 and k = 2'],
  [
    'copies within pairs',
    (id, n, k) => (n === 5 ? Array(k).fill(5 - id) : toNextFew(id, n, k)),
    'wrong',
    'B and E|C and D',
  ],
  ['a node that does not exist', (id) => [id + 1], 'wrong shape', 'ids from 0 to 2'],
  ['a number', () => 1 as never, 'wrong shape', 'an array'],
])('the practice judges a rule that returns %s', (_, rule, verdict, words) => {
  const feedback = check.sparseRelay(rule);
  expect(feedback).toMatchObject({ verdict, message: expect.stringMatching(words) });
  if (feedback.message.includes('run below')) expect(isBlocked(feedback.run!)).toBe(true);
});
