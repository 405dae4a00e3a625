// @module-tag long
import { expect, test } from 'vitest';
import {
  compare,
  curve,
  heatMap,
  lossCurve,
  oralMessages,
  panels,
  paxos,
  paxosRound,
  raft,
  sweep,
  table,
  twoGenerals,
} from '../../src/index.js';
import { captureWarnings } from '../engines/compare/protocols.js';

const below = async (value: object): Promise<Record<string, string> | undefined> =>
  Reflect.get(value, Symbol.for('quorumlab.display.below'))?.();
const readCells = (text: string) => text.split('\n').map((line) => line.split(/ {2,}/));

test('the table has a line for each protocol, and marks what makes the comparison unfair', async () => {
  captureWarnings();
  const rows = compare({ Paxos: paxos, Raft: raft }, { nodes: [3, 5], down: 1 }, { trials: 5 });
  const [headings, first, second, ...notes] = readCells((await below(rows))!['text/plain']!);
  expect(headings).toEqual([
    'what was run',
    'nodes',
    'inputs',
    'delays',
    'faulty nodes',
    'success means that',
    'messages',
  ]);
  expect(first!.slice(0, 2)).toEqual(['Paxos', '3, 5']);
  expect([first![3], second![3]]).toEqual(['≠ 1 ms', '≠ 5 to 15 ms']);
  expect(first![4]).toBe('the last node down from the start');
  expect(notes.join()).toMatch(/the delays differ/);
});

test('every figure and table of rows has it, for the rows that it shows', async () => {
  const rows = compare(twoGenerals, { messages: [2, 3], loss: [0, 0.3] }, { trials: 50 });
  const rebuilt = rows.map(({ loss, success }, i) => ({ loss, success, line: i < 2 ? 'two' : 'three' }));
  for (const shown of [
    lossCurve(rows),
    heatMap(rows),
    table(rows),
    panels([lossCurve(rows)]),
    curve(rebuilt, { x: 'loss', y: 'success' }),
  ])
    expect((await below(shown))!['text/html']).toMatch(
      /^<div[^>]*><details><summary>.*<table>.*A failing run: trial \d+ .*30%.*<img .*<\/details><\/div>$/s,
    );
  expect((await below(table(rows.filter(({ loss }) => loss === 0))))!['text/plain']).not.toContain('fail');
  expect(await below(lossCurve(sweep(paxosRound, { loss: [0, 0.1] }, { trials: 5 })))).toBeUndefined();
});

test('the traitors are those that were run, and a label stays text', async () => {
  const rows = compare({ '<b>$x$': oralMessages }, { nodes: 3, depth: 1, traitors: 1 }, { trials: 5 });
  const { 'text/html': html, 'text/plain': text } = (await below(rows))!;
  // A traitorous commander cannot break OM(1) with three generals.
  expect(text).toMatch(/node ([12]) as a traitor.*Node \1 is a traitor.*violates .*'obedience'/s);
  expect(html).not.toContain('<b>$x$');
});
