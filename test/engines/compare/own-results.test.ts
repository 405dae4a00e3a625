/** The results of `compare` explain a system's own outcomes, measures and size. */
// @module-tag long
import {
  compare,
  curve,
  inRounds,
  lossCurve,
  machine,
  measure,
  sample,
  snapshot,
  sweep,
  system,
  table,
  tolerance,
} from 'quorumlab';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { AnyState } from '../../../src/model/system.js';

function listenForWarnings(onWarning = (_text: string): void => {}): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(console, 'warn').mockImplementation((text) => {
    warnings.push(text);
    onWarning(text);
  });
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

const role = machine<object, { type: 'Go' }>({
  state: () => ({}),
  start(_me, node) {
    if (node.id !== 0) return;
    node.decide('attack');
    node.send(1, { type: 'Go' });
  },
  on: { Go: (_me, _go, _from, node) => node.decide('attack') },
});
const FEW = { trials: 20 };

test('own outcomes get no warning, come first in a table, and are told from the verdicts of consensus', () => {
  const warnings = listenForWarnings();
  const generals = system({
    nodes: 2,
    role,
    outcomes: { alone: ({ nodes }) => nodes[1]?.decided === undefined },
  });
  const rows = compare(generals, { loss: [0, 0.5] }, FEW);
  expect(warnings).toEqual([]);
  const text = Reflect.get(table(rows), Symbol.for('Jupyter.display'))()['text/plain'];
  expect(text).toMatch(/Alone.*Success as consensus.*Unsafe as consensus/);
  expect(text).toContain('A run is unsafe if');
  expect(lossCurve(rows).caption).toContain('Success means that all correct nodes decide the same');
});

test('a measure that expects the other argument is told which one it gets', () => {
  const warnings = listenForWarnings();
  const ofRun = system({ nodes: 2, role, measures: { first: (run: AnyState) => run.end.nodes.length } });
  compare(ofRun, { loss: 0 }, FEW);
  expect(warnings).toEqual([expect.stringContaining('Its argument is the end of a run')]);
  expect(warnings[0]).not.toContain('has no state');
  expect(() => sample(ofRun, FEW)).toThrow('Its argument is the end of a run');
  const ofEnd = { count: ({ nodes }: AnyState) => nodes.length };
  expect(() => measure(system({ nodes: 2, role }), ofEnd, FEW)).toThrow('run.end.nodes');
});

test('a caption says that several initiators do not share a snapshot', () => {
  const SENTENCE = 'Each initiator takes a snapshot of its own';
  const rows = compare(snapshot, { nodes: 3, initiators: [1, 2] }, FEW);
  const axes = { x: 'initiators', y: 'messages' } as const;
  expect(curve(rows, axes).caption.split(SENTENCE)).toHaveLength(2);
  expect(curve(rows.slice(0, 1), axes).caption).not.toContain(SENTENCE);
  expect(lossCurve(sweep(snapshot, { initiators: 2, loss: [0, 0.1] }, FEW)).caption).toContain(SENTENCE);
});

test.each([
  [500, 202],
  [5, 4000],
])('%i nodes with %i rounds are announced before any long run', (nodes, rounds) => {
  // The user interrupts the call on reading the warning.
  listenForWarnings((text) => {
    throw new Error(text);
  });
  const king = inRounds({
    rounds,
    values: [0, 1],
    send: (_me, round, node) => (node.id === round ? 1 : null),
    receive() {},
  });
  const build = () => system({ nodes, role: king });
  expect(() => compare(build, { traitors: 1 })).toThrow(/one run has up to .* minutes or hours/);
  expect(() => tolerance(build, { nodes, traitors: 1 })).toThrow(/one run has up to .* minutes or hours/);
});
