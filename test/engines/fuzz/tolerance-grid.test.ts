/** The grid of `tolerance` takes the protocol's parameters, and its rows suit the map, the table and `attackIn`. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  always,
  attackIn,
  compare,
  inRounds,
  oralMessages,
  paxos,
  system,
  table,
  tolerance,
  toleranceMap,
  toleranceTable,
} from 'quorumlab';
import { expect, test } from 'vitest';
import { readPackedFile } from '../../support/releases.js';
import { floodMin } from '../../support/round-protocols.ts';
import { folderWith } from '../../support/temp-folder.js';
import { captureWarnings } from '../compare/protocols.js';

/** No two loyal nodes decide different bits if 2 * quorum > nodes + traitors. */
const createCrusader = (readQuorum: () => number) =>
  inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, heard, _round, node) {
      const isHeard = (bit: number) => heard.filter((one) => one === bit).length >= readQuorum();
      node.decide([0, 1].find(isHeard) ?? 'unsure');
    },
  });
const crusader = ({ nodes, quorum }: { nodes: number; quorum: number }) =>
  system({ nodes, role: createCrusader(() => quorum) });
const notBoth = always(
  'not both',
  ({ nodes }) => ![0, 1].every((bit) => nodes.some((one) => one.decided === bit)),
);
const WEAKLY = { properties: [notBoth], values: [0, 1] };
const FOUR = { nodes: 4, traitors: 1 };
const rows = tolerance(crusader, { nodes: [4, 5], traitors: 1, quorum: [3, 4] }, WEAKLY);

const print = (shown: object): string => Reflect.get(shown, Symbol.for('Jupyter.display'))()['text/plain'];
const listVerdicts = (some: readonly { verdict: string }[]) => some.map(({ verdict }) => verdict);

test('a quorum holds exactly where two quorums share a loyal node', () => {
  expect(rows.map(({ quorum, nodes }) => `${quorum} of ${nodes}`)).toEqual([
    '3 of 4',
    '3 of 5',
    '4 of 4',
    '4 of 5',
  ]);
  for (const { quorum, nodes, verdict } of rows)
    expect(verdict).toBe(2 * quorum > nodes + 1 ? 'holds' : 'violated');
});

test('booleans and strings reach the function unchanged, and get panels that differ', () => {
  const build = ({ nodes, strict }: { nodes: number; strict: unknown }) =>
    crusader({ nodes, quorum: strict === true ? 3 : 2 });
  const found = tolerance(build, { ...FOUR, strict: [true, 'true', false] }, WEAKLY);
  expect(listVerdicts(found)).toEqual(['holds', 'violated', 'violated']);
  expect(toleranceMap(found).alt).toMatch(/strict true with.*strict 'true' with.*strict false with/);
  expect(attackIn(found, { strict: false }).run).toBe(found[2]?.run);
});

test('a parameter may be named like a field of the rows, or be read only by a handler', () => {
  const build = (given: { nodes: number; steps: number }) =>
    system({ nodes: given.nodes, role: createCrusader(() => given.steps) });
  const found = tolerance(build, { ...FOUR, steps: [3, 2] }, WEAKLY);
  expect(found).toMatchObject([
    { 'steps (parameter)': 3, verdict: 'holds' },
    { 'steps (parameter)': 2, verdict: 'violated' },
  ]);
});

test('a built-in protocol and a function that calls it take the same grid', () => {
  const grid = { nodes: 4, traitors: 1, depth: [0, 1] };
  const calling = ({ nodes, depth }: { nodes: number; depth: number }) => oralMessages({ nodes, depth });
  for (const protocol of [oralMessages, calling])
    expect(listVerdicts(tolerance(protocol, grid, { limits: { steps: 3000 } }))).toEqual([
      'violated',
      'open',
    ]);
});

test('`depth` is the number of crashes that FloodSet is built for', () => {
  const flooding = ({ nodes, traitors }: { nodes: number; traitors: number }) =>
    floodMin(traitors + 1)({ nodes });
  const found = tolerance(flooding, { nodes: 4, crashed: 1, depth: [0, 1] });
  expect(listVerdicts(found)).toEqual(['violated', 'holds']);
});

test('a parameter that chooses the inputs keeps them, as in compare', () => {
  captureWarnings();
  const build = ({ nodes, ones }: { nodes: number; ones: number }) =>
    system({
      ...crusader({ nodes, quorum: 2 }),
      inputs: Array.from({ length: nodes }, (_, id) => Number(id < ones)),
    });
  const [grid, options] = [{ ...FOUR, ones: [0, 3] }, { properties: [notBoth] }];
  expect(listVerdicts(tolerance(build, grid, options))).toEqual(['holds', 'violated']);
  expect(compare(build, grid, { ...options, trials: 5 }).map((row) => row.success.rate)).toEqual([1, 0]);
});

test.each([
  [{ quorom: [2] }, /has `quorom`, but the protocol does not take it/],
  [{ seed: 2 }, /`seed`.*It is an option/],
  [{ loss: [0, 0.1] }, /cannot have `loss`.*lose: 'any'/],
])('the grid %o is refused', (axis, message) => {
  expect(() => tolerance(crusader, { ...FOUR, quorum: 3, ...axis }, WEAKLY)).toThrow(message);
});

test('`depth` is refused for a built-in protocol that does not depend on it', () => {
  expect(() => tolerance(paxos, { ...FOUR, depth: [0, 1] })).toThrow(
    /has `depth`, but the protocol does not/,
  );
});

test('the map has a panel for each value, whose boundary gets that value', async () => {
  const seen = new Set<number>();
  const map = toleranceMap(rows, { boundary: ({ quorum }) => seen.add(quorum).size > 0 });
  expect(await map.svg()).toMatch(/quorum 3.*quorum 4/s);
  expect([...seen]).toEqual([3, 4]);
});

test('a function may clone a size without parameters', () => {
  const cloning = (size: { nodes: number }) => crusader({ ...structuredClone(size), quorum: 3 });
  expect(listVerdicts(tolerance(cloning, FOUR, WEAKLY))).toEqual(['holds']);
});

test('attackIn selects by a parameter', () => {
  expect(attackIn(rows, { quorum: 3 }).run.nodes).toBe(5);
  expect(() => attackIn(rows, { quorum: 4 })).toThrow(/No attack was found/);
});

test('table shows the rows as toleranceTable does, with the columns that the user has added', () => {
  expect(print(table(rows))).toBe(print(toleranceTable(rows)));
  const twice = ['a', 'b'].flatMap((design) => rows.map((row) => ({ ...row, design })));
  expect(print(table(twice))).toMatch(/design.*\na +3|quorum +design/);
});

test('a printed table has the words of the map, and a CSV file the verdicts', async () => {
  const chosen = table(rows, { columns: ['quorum', 'nodes', 'verdict'] });
  const save = async (name: string) => readFileSync(await chosen.save(join(folderWith({}), name)), 'utf8');
  for (const text of [print(chosen), await save('t.md'), await save('t.tex')]) {
    expect(text).toMatch(/proved.*broken/s);
    expect(text).not.toMatch(/violated|\bopen\b|holds(?! for that size)/);
  }
  expect(await save('t.csv')).toMatch(/3,4,holds\r?\n3,5,violated/);
});

test('a proof that 3.0.0 has stored as JSON is still a proof', () => {
  const stored = JSON.parse(
    readPackedFile<string>('cae8a302', 'tolerance-rows.json.gz')['rows.json'] as string,
  );
  expect(listVerdicts(stored)).toEqual(['violated', 'open']);
  expect(toleranceMap(stored).rows.map(({ result }) => result)).toEqual(['broken', 'proved']);
  for (const shown of [table(stored), table(stored, { columns: ['nodes', 'verdict'] })])
    expect(print(shown)).toMatch(/broken.*\n.*proved/);
});
