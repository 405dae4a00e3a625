// @module-tag long
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  attackIn,
  compare,
  consistency,
  decisionsIn,
  obedience,
  replay,
  system,
  termination,
  tolerance,
  toleranceMap,
  toleranceSteps,
  toleranceTable,
} from 'quorumlab';
import { describe, expect, test } from 'vitest';
import { MODELS } from '../models/byzantine/index.js';

const { default: oralMessages } = MODELS['oral messages'];
const options = { properties: [consistency, obedience], timing: 'synchronous', values: [0, 1] } as const;
const sizes = { nodes: [2, 3, 4], traitors: [0, 1] };
const limits = { steps: 5_000 };
const rows = tolerance(oralMessages, sizes, { ...options, limits });

test('tolerance returns a verdict for each system size that has at least two loyal nodes', () => {
  expect(rows.map(({ nodes, traitors, verdict, property }) => [nodes, traitors, verdict, property])).toEqual([
    [2, 0, 'open', null],
    [3, 0, 'open', null],
    [4, 0, 'open', null],
    [3, 1, 'violated', expect.stringMatching(/consistency|obedience/)],
    [4, 1, 'open', null],
  ]);
});

test('progress never decreases, and an interrupted search returns the sizes that it has finished', () => {
  const steps = toleranceSteps(oralMessages, sizes, { ...options, limits });
  let step = steps.next();
  let done = 0;
  while (!step.done && step.value.done < 2 * limits.steps) {
    expect(step.value.done).toBeGreaterThanOrEqual(done);
    done = step.value.done;
    step = steps.next();
  }
  expect(steps.next('stop').value).toEqual(rows.slice(0, 2));
});

describe('the attack found for a system size that violates a property', () => {
  const attack = attackIn(rows, { nodes: 3, traitors: 1, names: ['the commander', 'A', 'B'] });

  test('replays on the system of that size', () => {
    const { end } = replay(oralMessages({ nodes: 3, traitors: 1 }), attack.moves, { faults: attack.faults });
    expect(decisionsIn(end).toSorted()).toEqual([0, 1]);
  });

  test('is described with the given node names', () => {
    const [traitor, victim] = attack.traitors[0] === 1 ? ['A', 'B'] : ['B', 'A'];
    expect(attack.story).toContain(`${traitor} is a traitor. The commander has the input 1.`);
    expect(attack.story).toContain(
      `The commander decides 1; ${victim} decides 0. This violates '${attack.property}'.`,
    );
  });

  test('can be opened with play(), which starts with all of its moves already made', () => {
    expect(attack.play().moves).toEqual(attack.moves);
  });

  test('cannot be requested for a size at which no attack was found', () => {
    expect(() => attackIn(rows, { nodes: 4 })).toThrow(/No attack was found for \{"nodes":4\}/);
  });
});

test('toleranceMap says "broken" or "no attack found", and never gives a percentage', () => {
  const map = toleranceMap({ 'OM(k)': rows }, { boundary: ({ nodes, traitors }) => nodes > 3 * traitors });
  const texts = (map.layout.annotations as { text: string }[]).map(({ text }) => text);
  expect(texts.filter((text) => /^(consistency|obedience)<br>broken$/.test(text))).toHaveLength(1);
  expect(texts).toContain('no attack found');
  expect(texts.join()).not.toContain('%');
  expect(map.alt).toContain('OM(k) with 1 traitor: broken at 3 nodes; no attack found at 4 nodes.');
});

test('toleranceMap draws the boundary only through the results for which it holds somewhere', () => {
  const countLines = (results: Parameters<typeof toleranceMap>[0]) => {
    const map = toleranceMap(results, {
      boundary: ({ protocol, nodes, traitors }) => protocol !== 'control' && nodes > 3 * traitors,
    });
    return (map.layout.shapes as { type: string }[]).filter(({ type }) => type === 'line').length;
  };
  expect(countLines({ one: rows, control: rows })).toBe(countLines({ one: rows }));
  expect(countLines({ one: rows, other: rows })).toBeGreaterThan(countLines({ one: rows }));
});

test('tolerance warns if only one input value is tried, and toleranceMap shows the warning mark in its cells and rows', () => {
  const warned = tolerance(
    (size) => system({ ...oralMessages(size), inputs: ['attack', null, null, null] }),
    { nodes: [4], traitors: [1] },
    { properties: [termination], timing: 'synchronous', limits: { steps: 10_000 } },
  );
  expect(warned[0]?.warning).toMatch(/gives only the input "attack".*`values`/);
  const map = toleranceMap(warned);
  expect(JSON.stringify(map.layout.annotations)).toMatch(/"\?".*no attack found \(only one input tried\)/);
  expect(map.rows).toMatchObject([{ warning: 'yes' }]);
});

test("tolerance varies a commander's single bit, as compare does", () => {
  const [row] = tolerance(
    oralMessages,
    { nodes: [4], traitors: [0] },
    { properties: options.properties, timing: options.timing, limits },
  );
  expect(row).toMatchObject({ verdict: 'open', values: [0, 1] });
  expect(row?.warning).toBeUndefined();
});

test('toleranceTable saves a CSV file with one row per system size', async () => {
  const path = await toleranceTable(rows).save(join(mkdtempSync(join(tmpdir(), 'quorumlab-')), 'map.csv'));
  const lines = readFileSync(path, 'utf8').trim().split(/\r?\n/);
  expect(lines[0]).toBe('nodes,traitors,result,property,steps,runs,seed,warning');
  expect(lines.slice(1).map((line) => line.split(',')[2])).toEqual(
    rows.map(({ verdict }) => (verdict === 'open' ? 'no attack found' : 'broken')),
  );
});

test('with loss rate p, OM(1) with four nodes survives the strongest attack with probability (1 − p)⁴', () => {
  const [lossless, lossy] = compare(
    oralMessages,
    { nodes: 4, traitors: 1, loss: [0, 0.2] },
    { trials: 1_000 },
  );
  expect(lossless?.success.rate).toBe(1);
  // A traitor that always says 0 makes each loyal lieutenant need both the order and the other's relay.
  expect(Math.abs(lossy!.success.rate - 0.8 ** 4)).toBeLessThan(0.06);
});
