/** What figures and tables make of a sweep that comes without options. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { consistency, sweep, tolerance } from '../../../src/engines/index.js';
import { oralMessages } from '../../../src/experiments/index.js';
import { heatMap, lossCurve, toleranceMap } from '../../../src/figures/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { machine, system } from '../../../src/model/index.js';
import { table } from '../../../src/notebook/table.js';

const trials = { trials: 50 };
const oral = sweep(oralMessages, { nodes: [4, 5], traitors: 1, loss: [0, 0.5] }, trials);
const stubborn = machine<object, { type: 'None' }, number>({
  state: () => ({}),
  start: (_, node) => node.decide(node.input),
});

beforeEach(() => {
  vi.stubGlobal(Symbol.for('quorumlab.kernel'), {});
  vi.spyOn(console, 'warn').mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('a chart names the outcomes that its default leaves out', () => {
  for (const { alt } of [lossCurve(oral, { exact: false }), heatMap(oral)])
    expect(alt).toContain("shows only 'ic1', not 'ic2' and 'both'.");
  expect(lossCurve(oral, { exact: false }).caption).toContain('IC1');
  expect(lossCurve(oral, { exact: false, outcomes: 'ic1' }).alt).not.toContain('only');
  expect(console.warn).not.toHaveBeenCalled();
});

test('the axis of a chart, and the key of a heat map, say which guarantee of the generals is drawn', () => {
  const readLayout = (options: object): string =>
    JSON.stringify(lossCurve(oral, { exact: false, ...options }).layout);
  expect(readLayout({})).toContain('IC1: lieutenants agree');
  expect(readLayout({ outcomes: 'both' })).toContain('IC1 and IC2 hold');
  expect(readLayout({ failure: true })).toContain('Failure probability of IC1');
  expect(JSON.stringify(heatMap(oral).layout)).toContain('IC1: lieutenants agree');
});

test('a caption says what is plotted against what, and names the system only if it has a name', () => {
  const build = ({ nodes }: { nodes: number }) =>
    system({ nodes, role: stubborn, inputs: Array(nodes).fill(0), outcomes: { done: () => true } });
  const own = sweep(build, { nodes: [2, 3] }, trials);
  expect(lossCurve(own, { x: 'nodes' }).caption).toMatch(/“done” against the number of nodes\. /);
  expect(lossCurve(oral, { exact: false, outcomes: 'both', yTitle: 'IC1 & IC2 (%)' }).caption).toMatch(
    /^IC1 & IC2 against message loss, for oral messages, with 4 or 5 nodes, 1 traitor/,
  );
});

test('a table of a sweep has a row for each outcome at each point', () => {
  const { 'text/plain': text } = table(oral)[displaySymbol]() as Record<string, string>;
  expect(text?.match(/\b(ic1|ic2|both) +\d+ +50\b/g)).toHaveLength(12);
});

test('a tolerance map says how to plot a sweep', () => {
  for (const given of [oral, { oral }]) expect(() => toleranceMap(given as never)).toThrow('heatMap(swept)');
});

test('a tolerance map records its search for the appendix of a report', () => {
  const rows = tolerance(
    ({ nodes }) => system({ nodes, role: stubborn }),
    { nodes: [3, 4], traitors: [1] },
    { properties: [consistency], values: [0, 1], seed: 5 },
  );
  expect(toleranceMap({ 'own bit': rows }).provenance?.sources).toMatchObject([
    { system: 'own bit', seed: 5, parameters: { nodes: [3, 4], traitors: [1], properties: ['consistency'] } },
  ]);
});

test("a handler's failure ends with a full stop before the advice", () => {
  const trusting = machine<{ first: number }, { type: 'Votes'; votes: number[] }, number>({
    state: () => ({ first: 0 }),
    start: (_, node) => node.broadcast({ type: 'Votes', votes: [node.input] }),
    on: {
      Votes(me, { votes }) {
        me.first = votes[0] ?? 0;
      },
    },
  });
  const [row] = tolerance(
    ({ nodes }) => system({ nodes, role: trusting }),
    { nodes: [3], traitors: [1] },
    { properties: [consistency], values: [0, 1], malformed: true, limits: { steps: 5_000 } },
  );
  expect(row?.warning).toContain("(reading '0'). A real node");
});
