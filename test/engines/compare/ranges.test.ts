// @module-tag long
/** Each round of approximate agreement halves the spread of the loyal inputs, whatever one traitor among four nodes says. */
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  type End,
  explain,
  inRounds,
  machine,
  oralMessages,
  range,
  run,
  spaceTime,
  system,
  table,
  uniform,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { captureWarnings } from './protocols.js';

const FEW = { trials: 20, workers: 1 };
const INPUTS = [0, 1, 8, 0];

function spread({ nodes }: End): number {
  const decisions = nodes
    .filter((node) => !node.byzantine && !node.crashed)
    .map((node) => Number(node.decided));
  return Math.max(...decisions) - Math.min(...decisions);
}

function takeMidpoint(heard: readonly (number | null)[], own: number): number {
  const [, low, high] = heard.map((one) => one ?? own).sort((a, b) => a - b);
  return (low! + high!) / 2;
}

const inLockstep = (inputs = INPUTS) =>
  system({
    nodes: 4,
    inputs,
    measures: { spread },
    role: inRounds({
      rounds: 1,
      values: range(0, 8, 1),
      send: (_me, _round, node) => node.input,
      receive: (_me, heard, _round, node) => node.decide(takeMidpoint(heard, node.input as number)),
    }),
  });

type State = { value: number; round: number; heard: (number | null)[] };
const withTimers = (rounds: number) =>
  system({
    nodes: 4,
    inputs: INPUTS,
    measures: { spread },
    role: machine<State, { type: 'Value'; round: number; value: number }, number>({
      state: ({ input }) => ({ value: input, round: 1, heard: Array(4).fill(null) }),
      start(me, node) {
        node.toEveryone({ type: 'Value', round: 1, value: me.value });
        node.setTimer('round', 2);
      },
      on: {
        Value(me, { round, value }, from) {
          if (round === me.round) me.heard[from] = value;
        },
      },
      timer: {
        round(me, node) {
          me.value = takeMidpoint(me.heard, me.value);
          me.heard = Array(4).fill(null);
          if (me.round++ === rounds) return node.decide(me.value);
          node.toEveryone({ type: 'Value', round: me.round, value: me.value });
          node.setTimer('round', 2);
        },
      },
    }),
  });

describe('the range of a measure against traitors', () => {
  test('is exact for a protocol in rounds, also at the point without traitors', () => {
    captureWarnings();
    const [none, one] = compare(inLockstep(), { traitors: [0, 1] }, { ...FEW, values: 'fixed' });
    expect(none?.spread).toMatchObject({ lowest: 0, highest: 0 });
    expect(one?.spread).toMatchObject({ lowest: 0, highest: 4 });
    expect(one!.spread!.exhaustive).toBeUndefined();
    // If the node with the input 8 is the traitor, the loyal inputs are only 1 apart.
    const placed = compare(
      system({ ...inLockstep(), faulty: [2] }),
      { traitors: 1 },
      { ...FEW, values: 'fixed' },
    )[0]!;
    expect(placed.spread!.highest).toBe(0.5);
  });

  test.each([1, 3])('is found for a machine with %i rounds, and marked as found', (rounds) => {
    captureWarnings();
    const row = compare(withTimers(rounds), { traitors: 1 }, FEW)[0]!;
    expect(row.spread).toMatchObject({ lowest: 0, highest: 8 / 2 ** rounds, exhaustive: false });
    const replayed = run(row, { highest: 'spread' });
    expect(spread(replayed.end)).toBe(8 / 2 ** rounds);
    expect(spaceTime(replayed).caption).toContain(`“spread” has its highest value found, ${8 / 2 ** rounds}`);
  });

  test('is found for a built-in protocol within its proven range', () => {
    const attackers = ({ nodes }: End) =>
      nodes.filter((node) => !node.byzantine && node.decided === 1).length;
    const measured = system({ ...oralMessages({ nodes: 4 }), measures: { attackers } });
    const row = compare(
      measured,
      { traitors: 1, commander: 'traitor' },
      { ...FEW, limits: { steps: 20_000 } },
    )[0]!;
    expect(row.attackers).toMatchObject({ lowest: 0, highest: 3, exhaustive: false });
  });

  test.each(['silent', 'random', 'crash'])(
    'includes every trial of %s traitors under random delays',
    (strategy) => {
      captureWarnings();
      const late = system({ ...withTimers(1), network: { delay: uniform(1, 2.5) } });
      const row = compare(
        late,
        { traitors: 1, strategy },
        { ...FEW, plans: 4, limits: { steps: 5_000 } },
      )[0]!;
      const values = row.spread!.distribution.map(({ value }) => value);
      expect(row.spread!.lowest).toBeLessThanOrEqual(Math.min(...values));
      expect(row.spread!.highest).toBeGreaterThanOrEqual(Math.max(...values));
      expect(row.spread!.exhaustive).toBe(false);
      for (const end of ['lowest', 'highest'] as const)
        expect(spread(run(row, { [end]: 'spread' }).end)).toBe(row.spread![end]);
    },
  );

  test('is only found if the exact search runs out of work', () => {
    captureWarnings();
    const wide = system({
      nodes: 4,
      inputs: INPUTS,
      measures: { spread },
      role: inRounds({
        rounds: 1,
        values: range(0, 60_000, 1),
        send: (_me, _round, node) => node.input,
        receive: (_me, heard, _round, node) => node.decide(takeMidpoint(heard, node.input as number)),
      }),
    });
    const row = compare(wide, { traitors: 1 }, { ...FEW, values: 'fixed', limits: { steps: 20_000 } })[0]!;
    expect(row.spread).toMatchObject({ highest: 4, exhaustive: false });
  });
});

describe('what the reader sees', () => {
  const measure = () => compare(inLockstep(), { traitors: [0, 1] }, { ...FEW, values: 'fixed' });

  test('a figure of the mean names the column of the worst case', () => {
    captureWarnings();
    const rows = measure();
    expect(curve(rows, { x: 'traitors', y: 'spread' }).caption).toMatch(
      /not the worst case.*“spread highest”/,
    );
    const worst = curve(rows, { x: 'traitors', y: 'spread highest' });
    expect(worst.rows.map((row) => row['spread highest'])).toEqual([0, 4]);
    expect(worst.caption).toContain('Lowest and highest values are taken over all cases');
    expect(worst.caption).not.toContain('may exist');
  });

  test('a table has both ends beside the mean, and does not round them', () => {
    captureWarnings();
    const rows = compare(
      system({ ...inLockstep(), faulty: [2] }),
      { traitors: [0, 1] },
      { ...FEW, values: 'fixed' },
    );
    const text = (table(rows)[displaySymbol]() as { 'text/plain': string })['text/plain'];
    const [headings, , last] = text.split('\n').filter((line) => !/^[-\s]*$/.test(line));
    expect(headings).toMatch(/Mean spread +Spread, lowest +Spread, highest/);
    expect(last).toMatch(/ 0 +0\.5$/);
  });

  test('a replay says which value it attains, and a wrong name gets the right ones', () => {
    captureWarnings();
    const row = measure()[1]!;
    expect(explain(run(row, { highest: 'spread' })).opening).toContain('“spread” has its highest value, 4');
    expect(() => run(row, { highest: 'width' })).toThrow("the columns with a range are 'spread'");
    expect(() => run(row, { highest: 'spread', trial: 1 })).toThrow(/only one of/);
    const lossy = compare(inLockstep(), { loss: 0.1 }, FEW)[0]!;
    expect(() => run(lossy, { lowest: 'spread' })).toThrow(/in a row without loss/);
  });
});

describe('a result that fails for some choice of the faulty node', () => {
  const FIXED = { ...FEW, values: 'fixed', limits: { steps: 20_000 } } as const;
  /** Throws if that node is the traitor, which has no decision. */
  const measureDecisionOf =
    (id: number) =>
    ({ nodes }: End): number =>
      (nodes[id]!.decided as number).valueOf();

  describe.each([
    ['in rounds', inLockstep],
    ['as a machine', () => withTimers(1)],
  ])('%s', (_, build) => {
    test.each([0, 1, 2, 3])(
      'gets a warning and no range beside a sound measure, if it reads node %i',
      (id) => {
        const readWarnings = captureWarnings();
        const measures = { spread, decision: measureDecisionOf(id) };
        const row = compare(system({ ...build(), measures }), { traitors: 1 }, FIXED)[0]!;
        expect(row.spread).toMatchObject({ lowest: 0, highest: 4 });
        expect([row.decision?.lowest, row.decision?.highest]).toEqual([undefined, undefined]);
        // The row's own trials may have that node as their traitor too.
        const consequence = row.decision ? 'no lowest or highest value' : 'no column';
        expect(readWarnings().match(/The measure 'decision' threw/g)).toHaveLength(1);
        expect(readWarnings()).toMatch(new RegExp(`It has ${consequence}.*skip those`));
      },
    );
  });

  test.each([0, 1, 2, 3])('gets a warning and no range as an outcome that reads node %i', (id) => {
    const readWarnings = captureWarnings();
    const outcomes = { isHigh: (end: End) => measureDecisionOf(id)(end) > 4 };
    const row = compare(system({ ...inLockstep(), outcomes }), { traitors: 1 }, FIXED)[0]!;
    expect(row.spread).toMatchObject({ lowest: 0, highest: 4 });
    expect([row.isHigh?.lowest, row.isHigh?.highest]).toEqual([undefined, undefined]);
    expect(readWarnings().match(/The outcome 'isHigh' threw/g)).toHaveLength(1);
  });

  test('gets no range if it is NaN where a node has crashed, and a replay says why', () => {
    const readWarnings = captureWarnings();
    const measures = { spread, decision: ({ nodes }: End) => Number(nodes[2]!.decided ?? Number.NaN) };
    const row = compare(system({ ...inLockstep(), measures }), { crashed: 1 }, FIXED)[0]!;
    expect(row.spread!.highest).toBeDefined();
    expect(row.decision?.highest).toBeUndefined();
    expect(readWarnings()).toContain("The measure 'decision' must return a finite number");
    expect(() => run(row, { highest: 'decision' })).toThrow('fails in some case');
  });

  test('gets its exact range once that node is loyal', () => {
    const readWarnings = captureWarnings();
    const measures = { spread, decision: measureDecisionOf(2) };
    const row = compare(system({ ...inLockstep(), measures, loyal: [2] }), { traitors: 1 }, FIXED)[0]!;
    // Node 3 has the input 0. As the traitor it can say 8, which leaves 1 and 8 in the middle, or node 1 can say 0, which leaves 0 and 0.
    expect(row.decision).toMatchObject({ lowest: 0, highest: 4.5 });
    expect(row.decision!.exhaustive).toBeUndefined();
    expect(readWarnings()).not.toContain('decision');
  });
});
