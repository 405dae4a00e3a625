import { expect, test } from 'vitest';
import { eventList, explain, role, run, spaceTime, system } from '../../../src/index.js';
import { labelsOf, tracesOf } from '../inspect-figure.js';

const idle = role<{ state: null }, never>({ start: () => ({ state: null }), on: {} });

const runWith = (crash: { at: number; recoverAfter?: number }, until = 10) =>
  run(system({ nodes: 2, role: idle, faults: { crash: [{ node: 1, ...crash }] }, until }));

test('a node that starts late is drawn and told as starting', () => {
  const late = runWith({ at: 0, recoverAfter: 3 });
  const figure = spaceTime(late);
  expect(labelsOf(figure)).toContain('starts');
  expect(tracesOf(figure, 'down')[0]?.x).toEqual([0, 3]);
  expect(figure.alt).toContain('node 1 starts at 3 ms');
  expect(explain(late).lines).toEqual(['Node 0 starts.', 'Node 1 starts.']);
  const { data, layout, live, alt, caption, rows } = figure;
  expect(JSON.stringify([data, layout, live, alt, caption, eventList(late).text])).not.toMatch(
    /crash|recover/,
  );
  expect(rows.map(({ kind }) => kind)).toEqual(late.events.map(({ kind }) => kind));
});

test('a node whose turn comes after the end of the run does not crash', () => {
  expect(explain(runWith({ at: 0, recoverAfter: 3 }, 2)).lines).toEqual(['Node 0 starts.']);
});

test('a node that has started, or never will, does crash', () => {
  expect(labelsOf(spaceTime(runWith({ at: 1, recoverAfter: 3 })))).toEqual(
    expect.arrayContaining(['crashes', 'recovers']),
  );
  expect(labelsOf(spaceTime(runWith({ at: 0 })))).toContain('crashes');
});
