// @module-tag long
import { expect, test } from 'vitest';
import { bivalence } from '../../../src/adversaries/bivalence.js';
import { covering } from '../../../src/adversaries/covering.js';
import { lastMessage } from '../../../src/adversaries/last-message.js';
import { chainOfRuns } from '../../../src/figures/diagrams/proofs/chain-of-runs.js';
import { coveringRing } from '../../../src/figures/diagrams/proofs/covering-ring.js';
import { valences } from '../../../src/figures/diagrams/proofs/valences.js';
import { oralGeneral } from '../../../src/protocols/byzantine/oral-messages.js';
import { phaseKingNode } from '../../../src/protocols/byzantine/phase-king.js';
import { paxosLedBy } from '../../../src/protocols/consensus/single-value-paxos-raft.js';
import { promising } from '../../../src/protocols/flawed/catalog.js';
import { labelsOf, pathsOf, tracesOf } from '../inspect-figure.js';

/** Counts lines or arrows, each of which ends with a null. */
const count = (xs: readonly (number | null)[] = []) => xs.filter((x) => x === null).length;

test('chainOfRuns() marks the node that cannot distinguish adjacent runs, and where deliveries stop in each run', () => {
  const found = lastMessage(promising['last-message'][0]!.role);
  const figure = chainOfRuns(found);
  const [same] = tracesOf(figure, 'same');
  expect(count(same?.x)).toBe(found.chain.length - 1);
  expect(count(tracesOf(figure, 'end')[0]?.x)).toBe(found.chain.length);
  expect(labelsOf(figure)).toContain('only A attacks');
  // The five copies of the first run have an arrow each.
  const tails = tracesOf(figure, 'arrived')
    .flatMap(pathsOf)
    .map((path) => JSON.stringify(path[0]));
  expect(new Set(tails).size).toBe(5 + 4 + 3 + 2 + 1);
  expect(figure.rows.map(({ arrive }) => arrive)).toEqual([5, 4, 3, 2, 1, 0]);
});

test('chainOfRuns() elides part of a long chain in the figure, but keeps every run in its data rows', () => {
  const many = promising['last-message'].find(({ name }) => name === 'five copies')!;
  const [first, ...rest] = lastMessage(many.role).chain;
  const figure = chainOfRuns({ chain: [first!, ...rest, ...rest] });
  expect(labelsOf(figure)).toContain('…');
  expect(figure.rows.length).toBe(11);
});

test('coveringRing() draws an arc for each scenario of the proof, and highlights the violating scenario', () => {
  const found = covering(phaseKingNode(2, 2), { nodes: 6, traitors: 2 });
  const figure = coveringRing(found);
  expect(count(tracesOf(figure, 'scenario')[0]?.x)).toBe(2);
  // One arc, and the line of each loyal node.
  expect(count(tracesOf(figure, 'same')[0]?.x)).toBe(1 + 4);
  expect(figure.rows.filter(({ shown }) => shown === 'yes').length).toBe(4);
  // Neighbours in the ring, and so in the arc.
  const shown = figure.rows.flatMap(({ shown }, at) => (shown === 'yes' ? at : []));
  expect(shown.at(-1)! - shown[0]!).toBe(3);
});

test('coveringRing() labels each copy of a node, and what the nodes must decide in each scenario', () => {
  const labels = labelsOf(coveringRing(covering(phaseKingNode(1, 2), { nodes: 3, traitors: 1 })));
  expect(labels).toEqual(expect.arrayContaining(['A0', 'B0', 'C0', 'A1', 'B1', 'C1', 'violated']));
  expect(labels.filter((label) => label.startsWith('must'))).toEqual([
    'must decide 0',
    'must agree',
    'must decide 1',
  ]);
  // Each traitor imitates the two copies next to its arc.
  expect(labels.filter((label) => label.startsWith('as ')).join()).toBe(
    'as A0,as A1,as B0,as B1,as C0,as C1',
  );
});

test('coveringRing() gives an input only to the copies of the commander', () => {
  const found = covering(oralGeneral(1, 2), { nodes: 3, traitors: 1, form: 'commander' });
  const ring = coveringRing(found, { part: 'ring' });
  expect(ring.rows.map(({ input }) => input)).toEqual([0, null, null, 1, null, null]);
  const countNodes = (meta: string) => tracesOf(ring, meta).flatMap(({ x }) => x).length;
  expect(['input 0', 'input 1', 'input none'].map(countNodes)).toEqual([1, 1, 4]);
  expect(ring.caption).toContain('Hexagon: no input.');
  // A loyal commander must be obeyed, and the two lieutenants of a traitor must agree.
  const demands = labelsOf(coveringRing(found)).filter((label) => label.startsWith('must'));
  expect(demands).toEqual(['must decide 0', 'must agree', 'must decide 1']);
});

test("coveringRing() draws the ring or the scenarios alone, without one protocol's decisions", () => {
  const found = covering(phaseKingNode(1, 2), { nodes: 3, traitors: 1 });
  const listLabels = (part: 'ring' | 'scenarios') => labelsOf(coveringRing(found, { part })).slice(0, -1);
  expect(listLabels('ring')).toEqual(['1', '2', '3', 'A0', 'B0', 'C0', 'A1', 'B1', 'C1']);
  expect(listLabels('scenarios')).toEqual(expect.arrayContaining(['Scenario 2', 'as B0', 'must agree']));
  expect(listLabels('scenarios').join()).not.toMatch(/violated|satisfied|The run/);
  expect(() => coveringRing(found, { part: 'run' as never })).toThrow(/`part` .* one of ring, scenarios/);
});

test('valences() colours each configuration as 0-valent, 1-valent or bivalent', () => {
  const arbiter = promising.bivalence.find(({ name }) => name === 'an arbiter')!;
  const found = bivalence(arbiter.role, { nodes: 3 });
  const figure = valences(found);
  for (const kind of ['0', '1', 'both'] as const) {
    const all = found.valences!.valence.filter((one) => one === kind).length;
    expect(all).toBeGreaterThan(0);
    expect(tracesOf(figure, kind)[0]?.x.length).toBe(all);
  }
  expect(labelsOf(figure).join('|')).toMatch(
    /node 0 crashes.*Critical step to 0: .* at node 0.*Critical step to 1: /,
  );
});

test('valences() shows that both decisions are still reachable at the end of a non-deciding schedule', () => {
  const found = bivalence(paxosLedBy(2), { nodes: 3, steps: 40 });
  const { toZero, toOne } = found.undecided!.stages.at(-1)!;
  expect(labelsOf(valences(found))).toEqual([
    `1 after ${toOne.length} steps`,
    `0 after ${toZero.length} steps`,
    'undecided for 40 steps',
  ]);
});
