/** `undecided` is missing where no run could count, and every figure and table says so. */
// @module-tag long
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  always,
  atEnd,
  compare,
  curve,
  type End,
  heatMap,
  lossCurve,
  machine,
  panels,
  paxos,
  readRows,
  system,
  table,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { requireCases } from '../../support/require-cases.js';
import { folderWith } from '../../support/temp-folder.js';
import { captureWarnings, expectRate } from './protocols.js';

const ALL = ['success', 'unsafe', 'undecided'];
const NOT_MEASURED = /undecided runs are not measured/i;
const loss = [0, 0.1];

type Client = { inside: boolean; served: boolean };
const areServed = ({ nodes }: End<Client>) => nodes.slice(1).every(({ state }) => state.served);

/** Each client asks node 0 once, and is served by the reply. */
function buildService(nodes: number, decides: boolean, hasOutcome = false) {
  const role = machine<Client, { type: 'Request' | 'Reply' }>({
    state: () => ({ inside: false, served: false }),
    start: (_, node) => void (node.id > 0 && node.send(0, { type: 'Request' })),
    on: {
      Request: (_me, _message, from, node) => node.send(from, { type: 'Reply' }),
      Reply(me, _message, _from, node) {
        me.served = true;
        if (decides) node.decide('served');
      },
    },
  });
  const undecided = (end: End<Client>) => !areServed(end);
  const outcomes: Record<string, typeof areServed> = { success: areServed, ...(hasOutcome && { undecided }) };
  return system({ nodes, role, outcomes });
}

test('a service that hangs is never plotted as 0% undecided, and the line that a figure shows counts its runs', async () => {
  const readWarnings = captureWarnings();
  const met = requireCases('missing', 'decides', 'own outcome');
  const designs = fc.record({
    nodes: fc.integer({ min: 2, max: 4 }),
    kind: fc.constantFrom('missing', 'decides', 'own outcome'),
    rate: fc.constantFrom(0.1, 0.3),
  });
  await fc.assert(
    fc.asyncProperty(designs, async ({ nodes, kind, rate }) => {
      const Service = () => buildService(nodes, kind === 'decides', kind === 'own outcome');
      const grid = { loss: [0, rate] };
      let rows = compare({ Service }, grid);
      const before = readWarnings().length;
      const { caption } = lossCurve(rows, { outcomes: ALL, exact: false });
      const warning = readWarnings().slice(before);
      expect(NOT_MEASURED.test(caption)).toBe(kind === 'missing');
      expect(warning !== '').toBe(kind === 'missing');
      if (kind === 'missing') {
        expect(rows[1]!.undecided).toMatchObject({ rate: Number.NaN, trials: 0 });
        const line = warning.slice(warning.indexOf('{ properties'));
        rows = compare({ Service }, grid, new Function('atEnd', `return ${line}`)(atEnd));
      }
      expectRate(rows[1]!.undecided, 1 - (1 - rate) ** (2 * (nodes - 1)));
      met(kind);
    }),
    { numRuns: 20 },
  );
});

type Server = { holder: number | null; queue: number[] };
type LockMessage = { type: 'Request' | 'Grant' | 'Release' };

function grantNext(me: Server, node: { send(to: number, message: LockMessage): void }) {
  me.holder = me.queue.shift() ?? null;
  if (me.holder !== null) node.send(me.holder, { type: 'Grant' });
}

const server = machine<Server, LockMessage>({
  state: () => ({ holder: null, queue: [] }),
  on: {
    Request(me, _, from, node) {
      me.queue.push(from);
      if (me.holder === null) grantNext(me, node);
    },
    Release: (me, _message, _from, node) => grantNext(me, node),
  },
});
const client = machine<Client, LockMessage>({
  state: () => ({ inside: false, served: false }),
  start: (_, node) => node.send(0, { type: 'Request' }),
  on: {
    Grant(me, _message, _from, node) {
      me.inside = true;
      node.setTimer('work', 5);
    },
  },
  timer: {
    work(me, node) {
      Object.assign(me, { inside: false, served: true });
      node.send(0, { type: 'Release' });
    },
  },
});
const Lock = ({ nodes }: { nodes: number }) =>
  system({ nodes, role: (id) => (id ? client : server) as never, outcomes: { success: areServed } });
const oneHolder = always<Client>(
  'one holder',
  ({ nodes }) => nodes.filter(({ state }) => state?.inside).length <= 1,
);
const locked = compare({ Lock }, { nodes: [3, 4], loss }, { properties: [oneHolder], trials: 100 });

test('the line for a lock with properties counts its deadlocks', () => {
  const readWarnings = captureWarnings();
  const figure = curve(locked, { x: 'loss', y: ALL });
  expect(figure.alt).toMatch(/4 lines/);
  expect(figure.rows.filter(({ outcome }) => outcome === 'undecided')).toMatchObject(
    Array(4).fill({ count: null, rate: null, exact: null }),
  );
  const line = readWarnings().slice(readWarnings().indexOf('atEnd('));
  const properties = [oneHolder, new Function('atEnd', `return ${line}`)(atEnd)];
  expectRate(compare({ Lock }, { nodes: 4, loss: 0.1 }, { properties })[0]!.undecided, 1 - 0.9 ** 8);
});

test.each([
  ['lossCurve', () => lossCurve(locked, { outcomes: 'undecided' })],
  ['bars', () => curve(locked, { x: 'protocol', y: 'undecided' })],
  ['a formula', () => curve(locked, { x: 'loss', y: (row) => row.unsafe + row.undecided })],
  ['a result on x', () => curve(locked, { x: 'undecided', y: 'success' })],
  ['heatMap', () => heatMap(locked, { value: 'undecided' })],
  ['panels', () => panels([lossCurve(locked), lossCurve(locked, { outcomes: 'undecided' })])],
])('a figure with nothing else to draw says why, and leaves the advice to a warning: %s', (_, draw) => {
  const readWarnings = captureWarnings();
  const { caption, layout } = draw();
  expect(caption).toMatch(NOT_MEASURED);
  expect(JSON.stringify(layout)).toContain('Undecided runs');
  expect(JSON.stringify(layout)).not.toContain('outcomes.success');
  expect(readWarnings().match(/outcomes\.success\(end, system\)/g)).toHaveLength(1);
});

test('a protocol without undecided runs is left out beside one that has them', () => {
  const rows = compare({ Lock, paxos }, { nodes: [3, 4], loss }, { trials: 20 });
  const readWarnings = captureWarnings();
  for (const figure of [
    lossCurve(rows, { outcomes: 'undecided' }),
    curve(rows, { x: 'protocol', y: 'undecided' }),
    heatMap(rows, { value: 'undecided' }),
  ]) {
    expect(figure.caption).toContain('For “Lock”, undecided runs are not measured');
    expect(figure.caption + figure.alt + JSON.stringify(figure.data)).not.toContain('NaN');
    expect(figure.rows.flatMap(Object.values)).not.toContain(Number.NaN);
  }
  expect(readWarnings()).toBe('');
});

test('a table has a dash, and its CSV file an empty cell', async () => {
  const readWarnings = captureWarnings();
  const made = table(locked, { intervals: true });
  const text = String((await made[displaySymbol]())['text/plain']);
  expect(text).toMatch(/\] +– .*\. 100 trials per row\./s);
  expect(text).toMatch(NOT_MEASURED);
  const folder = folderWith({});
  for (const ending of ['csv', 'md', 'tex'])
    expect(await readFile(await made.save(join(folder, `lock.${ending}`)), 'utf8')).not.toContain('NaN');
  expect(readRows(join(folder, 'lock.csv'))[0]!.undecided).toBeNaN();
  expect(readWarnings()).toBe('');
});

test('rows that were saved as JSON keep their figure and their table', () => {
  const loaded = JSON.parse(JSON.stringify(locked));
  expect(lossCurve(loaded, { outcomes: ALL }).caption).toMatch(/Not shown: 4 points/);
  expect(() => table(loaded)).not.toThrow();
});

test('Paxos without a majority is undecided in every run', () => {
  expect(compare(paxos, { nodes: 5, crashed: 3 })[0]!.undecided.rate).toBe(1);
});
