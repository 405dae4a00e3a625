// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../src/index.js';
import {
  bracha,
  compare,
  consistency,
  curve,
  heatMap,
  lossCurve,
  majorityVote,
  obedience,
  oralMessages,
  phaseKing,
  signedMessages,
  sweep,
  table,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const OPTIONS = { trials: 20, workers: 1 };
const NOTICE = 'outside its proven range';

/** Runs the call with which a message ends, as if the reader had pasted it. */
function runAdvice(message: string): ReturnType<typeof compare> {
  const call = message.slice(message.lastIndexOf('compare('), -1);
  return new Function(...Object.keys(library), `return ${call}`)(...Object.values(library));
}

test.each<[string, Parameters<typeof compare>[0], Parameters<typeof compare>[1]]>([
  ['three generals', oralMessages({ nodes: 3, traitors: 1, depth: 0 }), {}],
  ['six generals', () => oralMessages({ nodes: 6, traitors: 2, depth: 1, strategy: 'liar' }), { loss: 0 }],
  ['silent traitors', oralMessages, { nodes: 3, traitors: 1, depth: 0, strategy: 'silent' }],
  ['the king', phaseKing({ nodes: 4, traitors: 1, strategy: 'silent' }), {}],
  ['too few signatures', signedMessages, { nodes: [3, 4], traitors: 2, depth: 1, strategy: 'silent' }],
  ['a majority', majorityVote({ nodes: 5, traitors: 1, strategy: 'liar' }), {}],
  ['a broadcast built for no traitor', bracha, { nodes: 4, traitors: 1, depth: 0, strategy: 'silent' }],
])('the notice for %s gives the call that finds the attack', (_, protocol, grid) => {
  const read = captureWarnings();
  expect(compare(protocol, grid, OPTIONS)[0]?.success.rate).toBe(1);
  expect(read()).toContain(NOTICE);
  expect(runAdvice(read())[0]?.success.rate).toBeLessThan(1);
});

test('bars, curves, maps and tables have the notice, and only for the rows outside the range', async () => {
  captureWarnings();
  const rows = compare(
    oralMessages,
    { nodes: [6, 7], traitors: [1, 2], depth: 1, strategy: 'silent', loss: 0 },
    OPTIONS,
  );
  const map = heatMap(rows, { x: 'nodes', y: 'traitors' });
  const charts = [
    lossCurve(rows),
    ...['protocol', 'nodes'].flatMap((x) => ['success', 'unsafe'].map((y) => curve(rows, { x, y }))),
  ];
  for (const { caption } of [map, ...charts]) {
    expect(caption).toContain(
      `at traitors 2, depth 1, strategy silent, nodes 6 and 7, but that is ${NOTICE}`,
    );
    expect(caption).not.toContain('compare(');
  }
  expect(JSON.stringify([map.data, map.layout])).toContain('†</sup>');
  for (const { data } of charts) expect(JSON.stringify(data)).toContain('"caveat"');
  expect((await Reflect.get(table(rows), Symbol.for('Jupyter.display'))())['text/plain']).toContain(NOTICE);

  expect(curve(rows, { x: 'nodes', y: 'messages' }).caption).not.toContain(NOTICE);
  expect(lossCurve(rows.filter(({ traitors }) => traitors === 1)).caption).not.toContain(NOTICE);
});

test('a table marks the rows outside the range, from compare and from sweep', () => {
  captureWarnings();
  const listMarked = (shown: object): string[] =>
    Reflect.get(shown, Symbol.for('Jupyter.display'))()['text/plain'].match(/\d(?=.*† *$)/gm) ?? [];
  const compared = compare(
    oralMessages,
    { nodes: 6, traitors: [1, 2], depth: 1, strategy: 'silent' },
    OPTIONS,
  );
  const swept = sweep(oralMessages, { nodes: 6, traitors: [1, 2], depth: 1 }, OPTIONS);
  expect(listMarked(table(compared, { columns: ['traitors'] }))).toEqual(['2']);
  // A sweep has a row for each of the three outcomes.
  expect(listMarked(table(swept, { columns: ['traitors'] }))).toEqual(['2', '2', '2']);
});

test('stating the properties keeps the notice', () => {
  const read = captureWarnings();
  compare(
    oralMessages({ nodes: 3, traitors: 1, depth: 0 }),
    {},
    { ...OPTIONS, properties: [consistency, obedience] },
  );
  expect(read()).toContain(NOTICE);
});

test.each([{ traitors: 1 }, {}])('the refusal of a liar in the grid %j shows a call that works', (grid) => {
  captureWarnings();
  expect.assertions(1);
  try {
    compare(oralMessages, { ...grid, nodes: 3, strategy: 'liar' });
  } catch (error) {
    expect(runAdvice((error as Error).message)[0]).toMatchObject({ strategy: 'liar', success: { rate: 0 } });
  }
});
