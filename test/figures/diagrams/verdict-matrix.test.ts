import { expect, test } from 'vitest';
import { judge } from '../../../src/experiments/consensus/judge-candidates.js';
import { verdictMatrix } from '../../../src/figures/diagrams/verdict-matrix.js';
import { alwaysZero, leaderDecides, ownBit } from '../../../src/protocols/consensus/naive-protocols.js';
import { labelsOf, tracesOf } from '../inspect-figure.js';

const judged = judge({ 'always 0': alwaysZero, 'own <b>it</b>': ownBit, 'leader decides': leaderDecides });
const figure = verdictMatrix(judged);

test("the matrix draws a symbol for each verdict, in its property's column and its protocol's row", () => {
  const [holds, violated] = [tracesOf(figure, 'holds'), tracesOf(figure, 'violated')].map(([trace]) => trace);
  expect([holds?.x.length, violated?.x.length]).toEqual([19, 8]);
  // Always 0 breaks the second claim, own bit the first, and the leader the third.
  const xs = new Map<number, number[]>();
  for (const [i, y] of (violated?.y ?? []).entries()) {
    xs.set(y as number, [...(xs.get(y as number) ?? []), violated?.x[i] as number]);
  }
  const [zero, own, leader] = [...xs].sort(([a], [b]) => a - b).map(([, x]) => x);
  expect(Math.max(...(own ?? []))).toBeLessThan(Math.min(...(zero ?? [])));
  expect(Math.max(...(zero ?? []))).toBeLessThan(Math.min(...(leader ?? [])));
  expect([zero?.length, own?.length, leader?.length]).toEqual([3, 3, 2]);
});

test('the matrix explains its verdicts in the legend, the hover text and the alt text', () => {
  expect(labelsOf(figure)).toEqual(
    expect.arrayContaining(['termination', 'one<br>loss', 'own &lt;b&gt;it&lt;/b&gt;']),
  );
  expect(labelsOf(figure).at(-1)).toMatch(/✓ holds\s+✗ violated$/);
  const hovers = tracesOf(figure, 'violated').flatMap(({ hovertext }) => hovertext);
  expect(hovers).toContain('leader decides, termination, one crash: violated, for one with the bits 0 0 0');
  expect(hovers).toContain('always 0, non-triviality, no fault: violated');
  expect(figure.alt).toMatch(
    /^Matrix of .*\. In it always 0 breaks non-triviality; own .* breaks consistency; /,
  );
  expect(figure.alt).toContain('leader decides breaks termination (one loss and one crash).');
});

test('the effort is in the caption, and not in the picture', () => {
  expect(figure.caption).toMatch(/checked in \d+ to [\d,]+ states/);
  expect(labelsOf(figure).join()).not.toMatch(/states|handler/);
});

test('exports a data row for each verdict', () => {
  expect(figure.rows).toHaveLength(27);
  expect(figure.rows[9]).toMatchObject({
    claim: 'consistency',
    fault: 'no fault',
    verdict: 'violated',
    bits: '1 0 0',
  });
});

test('the matrix widens for long protocol names, and its legend explains inconclusive (`open`) verdicts', () => {
  const open = judged.map((one) => ({
    ...one,
    candidate: 'a candidate with a long name',
    verdict: 'open' as const,
  }));
  const wide = verdictMatrix(open, { name: 'long-names' });
  expect(wide.layout.width).toBeGreaterThan(figure.layout.width as number);
  expect(labelsOf(wide).at(-1)).toBe('? open');
  expect(wide.alt).toMatch(/could not be searched completely\.$/);
  expect(wide.caption).toContain('the search ended before');
  expect(wide.caption).not.toMatch(/limits|Raise/);
});

test('the matrix has columns for the claims that were judged, and for no others', () => {
  const figure = verdictMatrix(judge({ 'always 0': alwaysZero }, { claims: ['agreement', 'validity'] }));
  expect(figure.alt).toMatch(/against agreement and validity, .* always 0 breaks validity\.$/);
  expect(JSON.stringify(figure.layout)).not.toMatch(/consistency|non-triviality|termination/);
});
