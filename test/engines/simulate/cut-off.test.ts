import { inspect } from 'node:util';
import { csvParse } from 'd3-dsv';
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { range, sweep } from '../../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { curve } from '../../../src/figures/charts/curve.js';
import { heatMap } from '../../../src/figures/charts/heat-map/heat-map.js';
import { lossCurve } from '../../../src/figures/charts/loss-curve.js';
import { flip, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import type { Estimate } from '../../../src/stats/confidence-interval.js';
import { csvMetadata, sweepCsv, sweepRows } from '../../../src/sweep-files/tabulate-sweep.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';

/** With probability `loss`, a timer fires every 10 ms forever. Otherwise the run ends at once. */
const heart = ({ loss }: { loss: number }): System =>
  system({
    name: 'heart',
    nodes: 1,
    role: role<{ beats: number }, never>({
      start: () => [{ beats: 0 }, flip('beats', loss)],
      toss: { beats: (me, face) => (face === 1 ? [me, setTimer('beat', 10)] : me) },
      timer: { beat: () => [{ beats: 1 }, setTimer('beat', 10)] },
    }),
    outcomes: { beaten: ({ nodes }: End<{ beats: number }>) => nodes[0]?.state.beats === 1 },
  });
const options = { trials: 40, limits: { events: 50 } };

describe('a sample whose trials were cut off at the event limit', () => {
  test('shows the warning first when inspected or serialized', () => {
    const found = sample(heart({ loss: 1 }), { trials: 1200, limits: { events: 50 } });
    expect(found.warning).toBe(
      'All 1,200 trials were cut off after 50 events and evaluated in the state they had reached. Use until: 1000 to evaluate every trial ' +
        'at 1,000 ms instead.',
    );
    expect(inspect(found)).toMatch(/^\{\s+warning: 'All 1,200 trials/);
    expect(JSON.stringify(found)).toMatch(/^\{"warning":"All/);
  });

  test('reports how many trials were cut off if only some were', () => {
    const { warning, unfinished } = sample(heart({ loss: 0.5 }), options);
    expect(unfinished).toBeGreaterThan(0);
    expect(warning).toMatch(new RegExp(`^${unfinished} of 40 trials were cut off`));
  });

  test('has no warning if every trial finished or reached `until`', () => {
    expect(sample(heart({ loss: 0 }), options)).not.toHaveProperty('warning');
    expect(sample(heart({ loss: 1 }), { ...options, until: 400 })).not.toHaveProperty('warning');
  });
});

describe('a sweep whose trials were cut off at the event limit', () => {
  const swept = sweep(heart, { loss: [0, 0.5, 1] }, options);

  test('has an `unfinished` column in its CSV file and metadata', () => {
    const rows = csvParse(sweepCsv(swept));
    expect(rows.columns.at(-1)).toBe('unfinished');
    const { unfinished } = swept.points[1]?.sample ?? {};
    expect(rows.map((row) => row.unfinished)).toEqual(['0', String(unfinished), '40']);
    const provenance = { experiment: 'heart', parameters: {}, seed: 1, trials: 40, version: '', command: '' };
    const described = csvMetadata(
      'a.csv',
      { experiment: 'heart', about: '', parameters: {} },
      provenance,
      swept,
    );
    expect(JSON.parse(described).tableSchema.columns.at(-1)).toMatchObject({
      name: 'unfinished',
      datatype: 'integer',
    });
  });

  test('mentions the cut-off trials in figure captions', () => {
    const captionPattern =
      /At 2 of 3 points, up to 100% of the trials were cut off before their end, and count with what they had/;
    expect(lossCurve(swept).caption).toMatch(captionPattern);
    const rows = swept.points.map(({ parameters, sample }) => ({
      ...sample,
      beaten: sample.beaten as Estimate,
      loss: Number(parameters.loss),
      nodes: 1,
    }));
    expect(curve(rows, { x: 'loss', y: 'beaten' }).caption).toMatch(captionPattern);
    expect(heatMap(rows, { x: 'loss', y: 'nodes', value: 'beaten' }).caption).toMatch(captionPattern);
  });

  test('has no `unfinished` column or cut-off note if all trials finish, and states an `until` time in the caption', () => {
    const whole = sweep(heart, { loss: [0, 0.5, 1] }, { trials: 40, until: 1500 });
    expect(Object.keys(sweepRows(whole)[0] as object).at(-1)).toBe('exact');
    expect(lossCurve(whole).caption).toMatch(/ measured at 1,?500 ms\.$/);
    const rounds = sweep(paxosRound, { loss: range(0, 1, 0.5) }, { trials: 10 });
    expect(lossCurve(rounds).caption).not.toMatch(/cut off|measured/);
  });
});

describe('outcomes', () => {
  const round = paxosRound({ nodes: 3, loss: 0.2 });

  test('are available under `.outcomes` in a run, a sample and a solution', () => {
    const found = sample(round);
    expect(found.outcomes.success).toBe(found.success);
    const exact = solve(round).outcomes.success.at(0.2).value;
    expect(found.outcomes.success.low).toBeLessThan(exact);
    expect(found.outcomes.success.high).toBeGreaterThan(exact);
    expect(typeof run(round).outcomes.success).toBe('boolean');
  });

  test('appear only once among the enumerable keys of a sample', () => {
    const found = sample(round, { trials: 10 });
    expect(Object.keys(found)).toEqual([
      'success',
      'trials',
      'seed',
      'point',
      'traffic',
      'measured',
      'violations',
      'unfinished',
    ]);
  });

  test.each(['outcomes', 'warning', 'until'])(
    'cannot be named %s, which is a reserved field of a sample',
    (name) => {
      const make = () =>
        system({
          nodes: 1,
          role: role<object, never>({ start: () => ({}) }),
          outcomes: { [name]: () => true },
        });
      expect(make).toThrow(ArgumentError);
      expect(make).toThrow(`An outcome cannot be named '${name}'`);
    },
  );
});
