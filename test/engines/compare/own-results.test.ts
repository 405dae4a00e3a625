/** A system's own outcomes and measures under a search, whose worst case is that for success. */
import { expect, test } from 'vitest';
import { compare, curve, type End, inRounds, system, table } from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const countDecisions = ({ nodes }: End): number =>
  new Set(nodes.filter(({ crashed, byzantine }) => !crashed && !byzantine).map(({ decided }) => decided))
    .size;

/** Each node decides the least value that it hears in one round. Then f crashes can leave f + 1 different decisions. */
function createFlood(inputs: number[]) {
  const role = inRounds({
    rounds: 1,
    values: inputs,
    state: ({ input }) => ({ least: input }),
    send: (me) => me.least,
    receive: (_me, heard, _round, node) => node.decide(Math.min(...heard.filter((one) => one !== null))),
  });
  return system({
    nodes: inputs.length,
    role,
    inputs,
    measures: { decisions: countDecisions, last: ({ nodes }) => Number(nodes.at(-1)?.decided ?? 0) },
    outcomes: { few: (end) => countDecisions(end) <= 2 },
  });
}

const flood = createFlood([0, 1, 2, 3, 4]);
const FIXED = { trials: 20, values: 'fixed' } as const;

test('have their range over all crashes, which the caption gives and a curve can draw', async () => {
  captureWarnings();
  const rows = compare(flood, { crashed: [1, 2] }, FIXED);
  expect(rows.map(({ decisions }) => [decisions?.lowest, decisions?.highest])).toEqual([
    [1, 2],
    [1, 3],
  ]);
  expect(rows.map(({ few }) => [few?.lowest, few?.highest])).toEqual([
    [1, 1],
    [0, 1],
  ]);

  const { caption } = curve(rows, { x: 'crashed', y: 'decisions' });
  expect(caption).toContain('“decisions” is measured in the case that leaves the fewest successes');
  expect(caption).toMatch(/Over all cases, “decisions” is 1 to 2 \(.*1.*\) and 1 to 3 \(.*2.*\)\./);
  expect(curve(rows, { x: 'crashed', y: 'few' }).caption).toMatch(/“few” is 100% \(.*\) and 0% to 100%/);
  expect((await Reflect.get(table(rows), Symbol.for('Jupyter.display'))())['text/plain']).toContain('1 to 3');

  const highest = curve(compare(flood, { crashed: [0, 1, 2] }, FIXED), {
    x: 'crashed',
    y: 'decisions highest',
  });
  expect(highest.data.some(({ y }) => String(y) === '1,2,3')).toBe(true);
  expect(highest.caption).not.toContain('fewest successes');
  expect(curve(rows, { x: 'crashed', y: 'success' }).caption).not.toContain('Over all cases');
});

test('have their range over all inputs', () => {
  captureWarnings();
  const [row] = compare(createFlood([0, 1, 2]), { loss: 0 }, { trials: 20, values: [0, 1, 2] });
  expect(row?.last).toMatchObject({ lowest: 0, highest: 2 });
});

test.each([
  ['case', { crashed: [1, 2], loss: 0.1 }, 'crashed'],
  ['attack', { traitors: [0, 1] }, 'traitors'],
] as const)('have no range if not every %s is run, and the caption says whose they are', (kind, grid, x) => {
  captureWarnings();
  const rows = compare(createFlood([0, 1, 2]), grid, { ...FIXED, plans: 5 });
  expect(rows.map(({ decisions }) => decisions?.highest)).toEqual([undefined, undefined]);
  const { caption } = curve(rows, { x, y: 'decisions' });
  expect(caption).toContain(`“decisions” is measured in the ${kind} that leaves the fewest successes`);
  expect(caption).not.toContain('Over all cases');
  expect(() => curve(rows, { x, y: 'decisions highest' })).toThrow(/decisions highest/);
});
