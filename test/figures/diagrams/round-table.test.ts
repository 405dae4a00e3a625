// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import {
  attackIn,
  compare,
  consistency,
  explain,
  type Figure,
  fuzz,
  inRounds,
  panels,
  paxosRound,
  roundTable,
  run,
  system,
  tolerance,
  toleranceMap,
} from '../../../src/index.js';
import { type Displayable, displaySymbol } from '../../../src/jupyter/display.js';
import { renderEvidence } from '../../../src/notebook/evidence.js';
import { createFolder } from '../../grading/class/support.js';
import { floodMin, gathering, paxosInRounds, twoRoundKing, vote } from '../../support/round-protocols.js';

const voters = system({ nodes: 3, role: vote({ nodes: 3 }).roles[0]!, inputs: [1, 1, 0] });
const listFaults = ({ rows }: Figure) =>
  rows.flatMap(({ round, from, to, fault }) => (fault === null ? [] : `${round} ${from}→${to} ${fault}`));
const listTexts = ({ data }: Figure) => data.flatMap(({ text }) => text as string[]);

test('a cell has what its node hears, and a lost message is marked with the value that it had', () => {
  // Message 2 is the second of node 0, which goes to node 2.
  const figure = roundTable(run(voters, { lose: [2] }));
  expect(
    figure.rows.filter(({ to }) => to === 'C').map(({ value, fault, decision }) => [value, fault, decision]),
  ).toEqual([
    ['1', 'lost', '0'],
    ['1', null, '0'],
    ['0', null, '0'],
  ]);
  expect(figure.caption).toMatch(
    /^A run of 3 nodes in 1 round, in which 1 message is lost\..* A and B decide 1, and C decides 0\.$/,
  );
});

test('the chain of two crashes that defeats two rounds shows the messages that were not sent', () => {
  const [row] = tolerance(floodMin(2), { nodes: [4], traitors: [2] }, { strategy: 'crash' });
  const figure = roundTable(row!);
  // The first crash reaches one of three nodes, and the second one of the two that are left.
  expect(
    listFaults(figure)
      .map((fault) => fault.replace(/.→./, ''))
      .sort(),
  ).toEqual([
    '1  not sent because of a crash',
    '1  not sent because of a crash',
    '2  not sent because of a crash',
  ]);
  expect(figure.caption).toMatch(/. and . crash\..*, but . decides .\. This violates 'consistency'\.$/);
});

test('a late message is not called lost, nor a lost one unsent because its sender crashes later', () => {
  const role = inRounds({ rounds: 1, values: [1], roundLength: 2, send: () => 1, receive() {} });
  const late = roundTable(run(system({ nodes: 2, role, network: { delay: 5 } })));
  expect(late.caption).toContain('in which 2 messages are late.');
  const crashing = system({ nodes: 3, role, faults: { crash: [{ node: 0, at: 0.5 }] } });
  expect(listFaults(roundTable(run(crashing, { lose: [2] })))).toEqual(['1 A→C lost']);
});

test('a run that stops early says so, and leaves the decisions open', () => {
  const { caption, rows } = roundTable(run({ ...floodMin(5)({ nodes: 2 }), inputs: [0, 1], until: 3 }));
  expect(caption).toMatch(/^The beginning of a run of 2 nodes, up to round 2,/);
  expect(rows.filter(({ round }) => round === 2).map(({ from, to }) => [from, to])).toEqual([
    ['A', 'A'],
    ['B', 'B'],
  ]);
});

test('every message of a traitor is marked, and so is no other', () => {
  const attack = attackIn(tolerance(twoRoundKing, { nodes: [4], traitors: [1] }), {
    names: ['king K', 'x', 'y', 'z'],
  });
  const traitor = ['K', 'x', 'y', 'z'][attack.traitors[0]!];
  for (const { from, fault } of roundTable(attack).rows)
    expect(fault).toBe(from === traitor ? 'from a traitor' : null);
});

test('names that do not tell the nodes apart stand beside letters', () => {
  const texts = listTexts(
    roundTable(run(voters), { names: ['the commander', 'a lieutenant', 'a lieutenant'] }),
  );
  expect(texts).toEqual(expect.arrayContaining(['<b>C</b>', 'the commander', 'a lieutenant']));
});

test('a long value gets a symbol, and text stays text', () => {
  const value = '<b>a long & "odd" $value$</b>';
  const role = inRounds({ rounds: 1, values: [value], send: () => value, receive() {} });
  const figure = roundTable(run(system({ nodes: 2, role })));
  expect(listTexts(figure)).toContain('v1');
  expect(listTexts(figure).join(' ')).not.toContain('<b>a long');
  expect(figure.rows[0]?.value).toBe(value);
});

test.each([
  [['no value yet', 'v1', 'v2'], 'done'],
  [['no value yet', 'v1', '#1'], 'done'],
  [['no value yet', 'a', 'b'], 'v1'],
])('a symbol differs from the values %j and the decision %s', (values, decision) => {
  const role = inRounds({
    rounds: 1,
    values,
    send: (_me, _round, node) => node.input as string,
    receive: (_me, _heard, _round, node) => node.decide(decision),
  });
  const figure = roundTable(run(system({ nodes: 3, role, inputs: values })));
  const heard = figure.rows.filter(({ to }) => to === 'A');
  expect(heard.map((row) => [row.value, row.decision])).toEqual(values.map((value) => [value, decision]));
  const key = listTexts(figure).find((text) => text.endsWith(' = no value yet'))!;
  expect([...values, decision]).not.toContain(key.split(' ')[0]);
});

test('the caption says whom a crashing node still reaches', () => {
  const figure = roundTable(
    attackIn(tolerance(floodMin(1), { nodes: [3], traitors: [1] }, { strategy: 'crash' })),
  );
  const { from, to } = figure.rows.find(({ fault }) => fault !== null)!;
  const third = ['A', 'B', 'C'].find((node) => node !== from && node !== to);
  expect(figure.caption).toContain(`In round 1, ${from} crashes after reaching ${third}, but not ${to}.`);
});

test('a row of compare is drawn with its violation', () => {
  const [row] = compare(vote, { nodes: 3, traitors: 1 }, { trials: 20 });
  expect(roundTable(row!).caption).toMatch(/is a traitor\..* This violates 'consistency'\.$/);
});

test('tables save in every format, in grey and as panels, without small or overlapping text', async () => {
  const warn = vi.spyOn(console, 'warn');
  const folder = createFolder({});
  const large = attackIn(
    tolerance((size) => twoRoundKing({ ...size, traitors: 1 }, 3), { nodes: [9], traitors: [2] }),
  );
  const lossy = attackIn(tolerance(paxosInRounds(2), { nodes: [4] }, { faults: { lose: 'any' } }));
  const lists = attackIn(tolerance(gathering, { nodes: [3], traitors: [1] }));
  await large.save(join(folder, 'large.pdf'));
  await roundTable(lossy, { greyscale: true, title: 'Loss' }).save(join(folder, 'lossy.png'));
  await panels([roundTable(lists), roundTable(run(voters))], { columns: 1 }).save(join(folder, 'both.svg'));
  expect(warn.mock.calls).toEqual([]);
  warn.mockRestore();
  expect(new Set(roundTable(large).rows.map(({ round }) => round)).size).toBe(6);
  expect(readFileSync(join(folder, 'large.pdf'), 'latin1')).toMatch(/^%PDF/);
  expect(readFileSync(join(folder, 'both.svg'), 'utf8')).toContain('from a traitor');
});

test('an attack, the rows of tolerance and their map all display the table', async () => {
  const rows = tolerance(vote, { nodes: [3, 4], traitors: [1] });
  const below = Reflect.get(toleranceMap(rows), Symbol.for('quorumlab.display.below'));
  const bundles = [
    await attackIn(rows)[displaySymbol](),
    await Reflect.get(rows, displaySymbol)(),
    await below(),
  ];
  expect(bundles.map((bundle) => bundle['text/html'].match(/alt="Table of rounds/g).length)).toEqual([
    1, 2, 1,
  ]);
  expect(bundles[1]['text/html'].match(/<details open>/g)).toHaveLength(1);
  expect(bundles[2]['text/html']).toContain('attackIn(rows, { nodes: 3, traitors: 1 }).play()');
  for (const bundle of bundles) {
    const unfolded = bundle['text/html'].replace(/<details>.*?<\/details>|<img[^>]*>/gs, '');
    expect(unfolded).not.toMatch(/This violates|attackIn/);
  }
});

test('what is not a run in rounds is refused with advice', () => {
  const rows = tolerance(vote, { nodes: [3], traitors: [0] });
  expect(() => roundTable(run(paxosRound()))).toThrow(/Draw any other with spaceTime/);
  expect(() => roundTable(rows as never)).toThrow(/roundTable\(attackIn\(rows\)\)/);
  expect(() => roundTable(rows[0]!)).toThrow(/without an attack/);
  expect(() => roundTable(run({ ...floodMin(1)({ nodes: 27 }), inputs: Array(27).fill(0) }))).toThrow(
    /has room for/,
  );
});

test('tables in panels have the same columns, even if only one has inputs or long values', () => {
  const echo = inRounds({
    rounds: 1,
    values: ['a', 'retreating'],
    send: (_, __, { input }) => input ?? 'a',
    receive: (_, heard, __, node) => node.decide(heard[0] ?? null),
  });
  const tables = [['retreating', 'a'], undefined].map((inputs) =>
    roundTable(run(system({ nodes: 2, role: echo, ...(inputs && { inputs }) }))),
  );
  const locateHeading = ({ data }: Figure) =>
    data.flatMap(({ text, x }) =>
      (text as string[]).flatMap((one, i) => (one === 'Decides' ? (x as number[])[i] : [])),
    );
  const [wide, narrow] = tables.flatMap(locateHeading);
  expect(narrow).toBeLessThan(wide!);
  expect(locateHeading(panels(tables, { columns: 1 }))).toEqual([wide, wide]);
});

test('highlight shades a row behind its squares, and refuses an unknown node', () => {
  const one = run(voters);
  const readBackmost = (highlight: string[]) =>
    (roundTable(one, { highlight }).layout.shapes as { fillcolor?: string }[])[0]?.fillcolor;
  expect([[], ['B'], ['node 1']].map(readBackmost)).toEqual([undefined, '#fff3c4', '#fff3c4']);
  expect(() => readBackmost(['D'])).toThrow("names 'D', but the nodes are A, B and C.");
});

/** A node that has heard only its own bit in round 1 ignores node 0 in round 2. */
const createNamed = (roundName = (round: number): string => ['vote', 'king <A>', ''][round - 1]!) =>
  system({
    nodes: 3,
    inputs: [1, 1, 1],
    role: inRounds({
      rounds: 3,
      roundName,
      values: [0, 1],
      state: ({ input }) => ({ bit: input, isSure: false, isUp: true }),
      send: (me) => me.bit,
      receive(me, heard, round, node) {
        if (round === 1) me.isSure = heard.every((bit) => bit === me.bit);
        if (round === 2 && !me.isSure) me.bit = heard[0] ?? me.bit;
        if (round === 3) node.decide(me.bit);
      },
    }),
  });

test('a table shows the names of the rounds as text, and recalls a flag that was set earlier', () => {
  const figure = roundTable(run(createNamed()));
  const texts = listTexts(figure);
  expect(texts).toEqual(expect.arrayContaining(['<b>vote</b>', '<b>king &lt;A&gt;</b>', 'Round 3, from']));
  expect(texts.filter((text) => text.startsWith('still'))).toEqual(Array(3 * 2).fill('still isSure'));
  expect(new Set(figure.rows.map(({ changes }) => changes))).toEqual(new Set(['isSure → true', null]));
  expect(figure.alt).toMatch(/In round 1 \(vote\), A hears.*In round 3, A hears/);
});

test('the story of an attack has the letters and the round names of its table', async () => {
  const rows = tolerance(() => createNamed(), { nodes: [3], traitors: [1] });
  const { story } = attackIn(rows);
  expect(story).toMatch(/^A is a traitor\..*\nRound 1 \(vote\):.*\nRound 2 \(king <A>\):.*\nRound 3:/s);
  expect(story).not.toMatch(/nodes? \d/i);
  expect(roundTable(attackIn(rows)).caption).toContain('A is a traitor');

  const compared = compare(createNamed(), { traitors: 1, strategy: ['crash', 'strongest'] }, { trials: 20 });
  const text = (await renderEvidence(compared, []))['text/plain'];
  expect(text).toMatch(/[ABC] crashes/);
  expect(text).toMatch(/[ABC] is (a|the) traitor/);
  expect(String(text).split('The worst crash')[1]).not.toMatch(/nodes? \d/i);
  const readText = async (value: unknown) => (await (value as Displayable)[displaySymbol]())['text/plain'];
  expect(await readText(explain(compared[1]!, { names: ['A', 'B', 'C'] }))).not.toMatch(/nodes? \d/i);
  const fuzzed = fuzz(createNamed(), {
    faults: { byzantine: 1 },
    timing: 'synchronous',
    properties: [consistency],
  });
  expect(await readText(fuzzed)).toMatch(/[ABC] is a traitor/);
});

test('a round name that is no function, or returns no text, is refused', () => {
  expect(() => createNamed(['vote'] as never)).toThrow(/`roundName` of inRounds\(\) must be a function/);
  expect(() => createNamed((round) => ['vote', 2][round - 1] as string)).toThrow(/roundName\(2\)/);
  expect(() => createNamed((round) => ['vote'][round - 1]!)).not.toThrow();
});
