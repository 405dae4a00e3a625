/** What every built-in experiment must satisfy. The cases come from the registry, so a new experiment needs no entry here. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { specifications } from '../../src/engines/built-ins/specification.js';
import { withoutNotices } from '../../src/engines/built-ins/unproven-results.js';
import { Random } from '../../src/engines/random/random.js';
import type { ParameterSpec } from '../../src/experiments/define-experiment.js';
import * as entry from '../../src/experiments/index.js';
import { ArgumentError, type Experiment, experiments, range, type System, sample } from '../../src/index.js';
import { isLikely } from '../engines/statistics.js';
import { chooseByTier } from '../support/release-tier.js';

const exported = Object.values<unknown>(entry).filter(
  (value): value is Experiment => typeof value === 'function' && 'slide' in value,
);
const listNames = (list: readonly Experiment[]): string[] => list.map((one) => one.experiment).sort();

test('src/experiments/registry.ts lists the same experiments as src/experiments/index.ts exports', () => {
  expect(listNames(experiments)).toEqual(listNames(exported));
});

test('every experiment has a `specification`, which says what success means', () => {
  expect(listNames(experiments.filter((one) => !specifications.has(one)))).toEqual([]);
});

const DRAWS = 150;

/** For each outcome: how many systems are sampled, and how often. A probability may be off by up to about 0.05 without being noticed. */
const UNCERTAIN = { systems: chooseByTier({ ci: 2, release: 3 }), trials: 3_000 };
const CERTAIN = { systems: 3, trials: 50 };

/** Lists values that keep a system small. */
function listValues(spec: ParameterSpec): readonly (number | string)[] {
  switch (spec.kind) {
    case 'whole':
      return range(spec.least, Math.min(spec.most, spec.least + 3), 1);
    case 'probability':
      return [0, 0.1, 0.3];
    case 'number':
      return [spec.default, 2 * spec.default];
    case 'delay':
      return [spec.default];
    case 'word':
      // Building a system with the worst strategy takes a search.
      return spec.choices.filter((choice) => choice !== 'worst');
  }
}

/** Draws systems with random parameters and delays, and leaves out the combinations that are refused. */
function drawSystems(experiment: Experiment): System[] {
  const random = new Random(experiment.experiment);
  const points = Array.from({ length: DRAWS }, () => ({
    ...Object.fromEntries(
      Object.entries(experiment.parameters).map(([name, spec]) => [name, random.pick(listValues(spec))]),
    ),
    ...random.pick([{}, {}, { delay: 'uniform:1:3' }, { delay: 'exponential:1' }]),
  }));
  return [...new Map(points.map((point) => [JSON.stringify(point), point])).values()].flatMap((point) => {
    try {
      const system = experiment(point);
      // Only `sample` refuses unordered channels with a constant delay.
      if ('channels' in point) withoutNotices(() => sample(system, { trials: 1 }));
      return system;
    } catch (error) {
      if (error instanceof ArgumentError) return [];
      throw error;
    }
  });
}

/** Chooses the systems to sample, with their trials. A probability near one half shows an error in a formula best. */
function chooseSamples(systems: readonly System[]): Map<System, number> {
  const chosen = new Map<System, number>();
  for (const outcome of new Set(systems.flatMap(({ exact }) => Object.keys(exact)))) {
    const solved = systems.filter(({ exact }) => exact[outcome] !== undefined);
    const isUncertain = ({ exact }: System): boolean => Math.abs((exact[outcome] as number) - 0.5) < 0.48;
    for (const system of solved.filter((one) => !isUncertain(one)).slice(0, CERTAIN.systems))
      chosen.set(system, chosen.get(system) ?? CERTAIN.trials);
    for (const system of solved.filter(isUncertain).slice(0, UNCERTAIN.systems))
      chosen.set(system, UNCERTAIN.trials);
  }
  return chosen;
}

/** Describes each closed form that its sample contradicts. */
function findContradictions(samples: ReadonlyMap<System, number>): string[] {
  return [...samples].flatMap(([system, trials]) => {
    const { outcomes } = withoutNotices(() => sample(system, { trials }));
    const point = JSON.stringify({ ...system.parameters, delay: system.network.delay });
    return Object.entries(system.exact).flatMap(([name, exact]) => {
      const count = outcomes[name]?.count as number;
      if (isLikely(count, trials, exact as number)) return [];
      return `'${name}' at ${point}: \`exact\` gives ${exact}, but it held in ${count} of ${trials} trials`;
    });
  });
}

describe('the closed forms agree with samples', () => {
  const cases = experiments
    .map((one) => [one.experiment, chooseSamples(drawSystems(one))] as const)
    .filter(([, samples]) => samples.size > 0);

  test.each(cases)('for %s', (_, samples) => {
    expect(findContradictions(samples)).toEqual([]);
  });

  test('for every experiment that has one with its defaults', () => {
    const solved = listNames(experiments.filter((one) => Object.keys(one().exact).length > 0));
    expect(cases.map(([name]) => name)).toEqual(expect.arrayContaining(solved));
  });

  test('but not if a formula counts one node too many', () => {
    const round = entry.experimentNamed('paxos-round');
    const wrong = drawSystems(round).map((system) => ({
      ...system,
      exact: round.exact({ ...system.parameters, nodes: system.nodes + 1 }),
    }));
    expect(findContradictions(chooseSamples(wrong))).not.toEqual([]);
  });
});
