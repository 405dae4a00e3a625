import { expect, test } from 'vitest';
import {
  compare,
  curve,
  type End,
  heatMap,
  lossCurve,
  machine,
  type SystemOptions,
  system,
  table,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

type Listener = { heard: boolean };

const listener = machine<Listener, { type: 'Beat' }>({
  state: () => ({ heard: false }),
  start(_, node) {
    node.broadcast({ type: 'Beat' });
  },
  on: {
    Beat(me) {
      me.heard = true;
    },
  },
});

const late = (end: End<Listener>): boolean => !end.nodes[0]!.state.heard;
const WARNING = /^Warning: Monitor: No node decides, so runs are not judged as consensus[^\n]*$/;

const compareMonitors = (parts: Partial<SystemOptions<string, Listener>>, grid = {}) =>
  compare(
    { Monitor: ({ nodes }) => system({ nodes, role: listener, ...parts }) },
    { nodes: [3, 4], loss: [0, 0.5], ...grid },
    { trials: 10 },
  );

test.each<[string, Partial<SystemOptions<string, Listener>>, string]>([
  ['an outcome', { outcomes: { late } }, 'late'],
  ['a measure', { measures: { delay: (end) => Number(late(end)) } }, 'delay'],
  ['an outcome and a crash', { outcomes: { late }, faults: { crash: [{ node: 1, at: 0 }] } }, 'late'],
  ['an outcome `unsafe`', { outcomes: { unsafe: late } }, 'unsafe'],
])('a system with %s, in which nobody decides, gets no warning while only that is shown', (_, parts, own) => {
  const read = captureWarnings();
  const rows = compareMonitors(parts);
  curve(rows, { x: 'loss', y: own });
  table(rows, { columns: ['loss', own, 'messages'] });
  expect(read()).toBe('');
  lossCurve(rows);
  expect(read()).toMatch(WARNING);
  expect(read()).toContain(`Show only \`${own}\``);
});

test.each<[string, (rows: ReturnType<typeof compareMonitors>) => unknown]>([
  ['a curve of the unsafe runs', (rows) => curve(rows, { x: 'loss', y: 'unsafe' })],
  ['a formula', (rows) => curve(rows, { x: 'loss', y: (row) => 1 - Number(row.success) })],
  ['a heat map', (rows) => heatMap(rows)],
  ['a table that asks for `success`', (rows) => table(rows, { columns: ['loss', 'success'] })],
])('%s says why the verdict has no value', (_, showRows) => {
  const read = captureWarnings();
  showRows(compareMonitors({ outcomes: { late } }));
  expect(read()).toMatch(WARNING);
});

test('the verdicts of a system in which nobody decides are missing, not 0', async () => {
  const read = captureWarnings();
  const rows = compareMonitors({ outcomes: { late } });
  for (const { success, unsafe, undecided } of rows)
    expect([success.rate, unsafe.rate, undecided.rate]).toEqual([Number.NaN, Number.NaN, Number.NaN]);
  expect(curve(rows, { x: 'loss', y: 'late' }).caption).toContain('10 trials');
  await Reflect.get(rows, Symbol.for('Jupyter.display'))();
  expect(Reflect.get(table(rows), Symbol.for('Jupyter.display'))()['text/plain']).toContain('late');
  expect(read()).toBe('');
  expect(lossCurve(rows)).toMatchObject({ rows: [], caption: expect.stringContaining('no node decides') });
});

test('a protocol that decides at some points has failed at the others', () => {
  const build = ({ decides }: { decides: boolean }) =>
    system({
      nodes: 2,
      role: machine({ state: () => ({}), start: (_, node) => void (decides && node.decide(1)) }),
      measures: { size: ({ nodes }) => nodes.length },
    });
  captureWarnings();
  expect(compare(build, { decides: [true, false] }).map(({ success }) => success.rate)).toEqual([1, 0]);
});

test.each<[string, Parameters<typeof compareMonitors>]>([
  ['the system has no results of its own', [{}]],
  [
    'an outcome is about the decisions that are missing',
    [{ outcomes: { agreed: ({ nodes }) => nodes.every(({ decided }) => decided === nodes[0]!.decided) } }],
  ],
  ['an attack is chosen', [{ outcomes: { late } }, { nodes: 3, loss: 0, traitors: 1, strategy: 'silent' }]],
])('compare itself warns if %s', (_, given) => {
  const read = captureWarnings();
  compareMonitors(...given);
  expect(read()).toContain("violates 'termination'");
});
