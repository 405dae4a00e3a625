/** Built-in experiments that have faults or traffic of their own say so. */
import { expect, test } from 'vitest';
import { listFacts } from '../../../src/engines/compare/facts.js';
import { listRowDetails } from '../../../src/engines/compare/rows.js';
import { compare, curve, explain, run, snapshot, traitorProbability } from '../../../src/index.js';

const options = { trials: 50, workers: 1 };
const readFacts = (rows: readonly object[]) => listRowDetails(rows).map(listFacts);

test('traitorProbability names its traitors and their fixed lie', () => {
  const rows = compare(traitorProbability, { nodes: 4, probability: [0, 0.5] }, options);
  expect(readFacts(rows).map((facts) => facts['faulty nodes'].text)).toEqual([
    'none',
    expect.stringMatching(/traitor.*50%/),
  ]);
  expect(curve(rows, { x: 'probability', y: 'success' }).caption).toMatch(/odd nodes.*stronger/);

  const traitors = run(rows[1]!).end.nodes.flatMap(({ state }, id) =>
    (state as { traitor: boolean }).traitor ? id : [],
  );
  const opening = String(explain(rows[1]!).opening);
  expect(opening).toContain(`Nodes ${traitors.join(' and ')} are traitors`);
  expect(opening).toContain('Inputs: random bits');
  expect(opening).toContain("violates 'agreement and validity'");
});

test('snapshot says when it starts and what it counts, and claims no loss that it lacks', () => {
  const rows = compare(snapshot, { nodes: [3, 4], topology: 'ring' }, options);
  const caption = (y: 'time' | 'messages' | 'success') => curve(rows, { x: 'nodes', y }).caption;
  expect([rows[0]?.time.mean, rows[0]?.messages.mean]).toEqual([1.5 + 3, 2 * 3 + 3]);
  expect(caption('time')).toContain('1.5 ms before');
  expect(caption('messages')).toContain('2 transfers per node');
  expect(caption('success')).not.toMatch(/1\.5 ms|transfers|link/);
  expect(readFacts(rows)[0]?.network.text).toBe('');
  expect(readFacts(compare(snapshot({ loss: 0.3 }), {}, options))[0]?.network.text).toBe('loss 30%');
});
