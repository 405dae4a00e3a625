// @module-tag long
import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { benOr, benOrRounds } from '../../src/experiments/consensus/ben-or.js';
import { floodSet } from '../../src/experiments/consensus/flood-set.js';
import { candidates } from '../../src/experiments/consensus/naive-protocols.js';
import { isOptional } from '../../src/experiments/define-experiment.js';
import { failureDetector } from '../../src/experiments/failure-detector.js';
import { paxos, paxosCrash, paxosRound } from '../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../src/experiments/paxos/reference-paxos.js';
import { experiments } from '../../src/experiments/registry.js';
import { twoGenerals, twoGeneralsResend } from '../../src/experiments/two-generals.js';
import { type Delay, exponential, pareto, uniform } from '../../src/model/network.js';
import type { System } from '../../src/model/system.js';
import { mutants } from '../../src/protocols/paxos/reference-paxos.js';
import { isLikely } from '../engines/statistics.js';
import { addForRelease, chooseByTier } from '../support/release-tier.js';
import { allPatterns, probabilityOf } from './brute-force.js';

const LOSSES = [0, 0.01, 0.2, 0.5, 0.77, 1];

/** A label and a system factory, which takes a loss rate and optionally a delay distribution. */
type Case = [string, (loss: number, delay?: Delay) => System];

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);
const withDelay = (delay: Delay | undefined) => (delay === undefined ? {} : { delay });

const candidateNames = [
  'always-zero',
  'own-bit',
  'wait-for-all',
  'majority-by-deadline',
  'leader-decides',
] as const;

const small: Case[] = [
  ...range(1, 6).map(
    (messages): Case => [`two-generals, ${messages} messages`, (loss) => twoGenerals({ messages, loss })],
  ),
  ...range(1, 3).map(
    (tries): Case => [`two-generals-resend, ${tries} tries`, (loss) => twoGeneralsResend({ tries, loss })],
  ),
  ...range(1, 4).map((nodes): Case => [`paxos-round, ${nodes} nodes`, (loss) => paxosRound({ nodes, loss })]),
  ...candidateNames.flatMap((candidate) =>
    [
      [1, 0],
      [2, 0],
      [3, 0],
      [3, 1],
      [3, 3],
    ].map(
      ([nodes = 1, crashed = 0]): Case => [
        `${candidate}, ${nodes} nodes, ${crashed} down`,
        (loss) => candidates({ candidate, nodes, crashed, loss }),
      ],
    ),
  ),
  ['paxos, 2 nodes, 2 rounds', (loss) => paxos({ nodes: 2, rounds: 2, loss })],
  ['paxos, 3 nodes, 2 rounds', (loss) => paxos({ nodes: 3, rounds: 2, loss })],
  ...[
    [2, 1],
    [3, 1],
    [3, 2],
    [4, 1],
    [4, 2],
  ].map(
    ([nodes = 1, crashed = 0]): Case => [
      `paxos-crash, ${nodes} nodes, ${crashed} down`,
      (loss) => paxosCrash({ nodes, down: crashed, rounds: nodes < 4 ? 2 : 1, loss }),
    ],
  ),
  ...mutants.flatMap((mutant) =>
    range(1, 3).map(
      (acceptors): Case => [
        `reference-paxos, 1 leader, ${acceptors} acceptors, ${mutant}`,
        (loss) => referencePaxos({ leaders: 1, acceptors, mutant, loss }),
      ],
    ),
  ),
];

describe('the closed-form probabilities equal a brute-force sum over all message loss patterns', () => {
  test.each(small)('for %s', (_, at) => {
    const patterns = allPatterns(at(0));
    const weights = (loss: number) =>
      patterns.reduce((sum, { lost, kept }) => sum + loss ** lost * (1 - loss) ** kept, 0);
    for (const loss of LOSSES) {
      expect(weights(loss)).toBeCloseTo(1, 12);
      const { exact, outcomes } = at(loss);
      expect(Object.keys(exact)).toEqual(Object.keys(outcomes));
      for (const [name, formula] of Object.entries(exact)) {
        expect(
          Math.abs((formula as number) - probabilityOf(patterns, name, loss)),
          `${name} at ${loss}`,
        ).toBeLessThan(1e-12);
      }
    }
  });
});

describe('sampled outcome rates match the closed-form probabilities', () => {
  const TRIALS = 5000;
  const larger: Case[] = [
    ['two-generals, 5 messages', (loss, delay) => twoGenerals({ messages: 5, loss, ...withDelay(delay) })],
    [
      'two-generals-resend, 4 tries',
      (loss, delay) => twoGeneralsResend({ tries: 4, loss, ...withDelay(delay) }),
    ],
    ...candidateNames.map(
      (candidate): Case => [
        `${candidate}, 5 nodes, rounds of votes`,
        (loss, delay) => candidates({ candidate, nodes: 5, loss, ...withDelay(delay) }),
      ],
    ),
    [
      'majority-by-deadline, 6 nodes, 1 down, rounds of votes',
      (loss, delay) =>
        candidates({
          candidate: 'majority-by-deadline',
          nodes: 6,
          crashed: 1,
          loss,
          ...withDelay(delay),
        }),
    ],
    ['paxos-round, 5 nodes', (loss, delay) => paxosRound({ nodes: 5, loss, ...withDelay(delay) })],
    ['paxos-round, 8 nodes', (loss, delay) => paxosRound({ nodes: 8, loss, ...withDelay(delay) })],
    [
      'reference-paxos, 1 leader, 5 acceptors',
      (loss, delay) => referencePaxos({ leaders: 1, acceptors: 5, loss, ...withDelay(delay) }),
    ],
    [
      'paxos-crash, 7 nodes, 2 down, 3 rounds',
      (loss, delay) => paxosCrash({ nodes: 7, down: 2, rounds: 3, loss, ...withDelay(delay) }),
    ],
    ['paxos, 5 nodes, 3 rounds', (loss, delay) => paxos({ nodes: 5, rounds: 3, loss, ...withDelay(delay) })],
    [
      'failure-detector, timeout 1.5',
      (loss, delay) => failureDetector({ timeout: 1.5, loss, ...withDelay(delay) }),
    ],
  ];

  /** Checks exact binomial bounds, each with a false alarm rate of one in two million. */
  const expectClosedForm = (system: System, seed: string, trials = TRIALS) => {
    const found = sample(system, { trials, seed });
    expect(found).toMatchObject({ violations: 0, unfinished: 0 });
    for (const [name, rate] of Object.entries(system.exact) as [string, number][]) {
      const { count } = found[name] as { count: number };
      expect(cdf(count, trials, rate), `${name}: ${count} are too few`).toBeGreaterThan(5e-7);
      expect(
        count === 0 ? 1 : 1 - cdf(count - 1, trials, rate),
        `${name}: ${count} are too many`,
      ).toBeGreaterThan(5e-7);
    }
  };

  test.each(larger)('for %s', (name, at) => {
    for (const loss of [0.05, 0.2, 0.35, 0.6]) expectClosedForm(at(loss), `${name} ${loss}`);
    // Deterministic cases need few trials.
    for (const loss of [0, 1]) expectClosedForm(at(loss), `${name} ${loss}`, 100);
  });

  test.each(larger)('for %s, with random delays', (name, at) => {
    const bounded = name.includes('resend') || name.includes('rounds');
    for (const delay of bounded
      ? [uniform(0, 3), uniform(2, 2)]
      : [uniform(0, 3), exponential(2), pareto({ least: 1, shape: 1.1 })]) {
      expectClosedForm(at(0.3, delay), `${name} ${delay.law}`);
    }
  });
});

describe('without message loss', () => {
  const TRIALS = 2000;
  const expectLikelyCounts = (system: System, seed: string) => {
    const found = sample(system, { trials: TRIALS, seed });
    expect(found).toMatchObject({ violations: 0, unfinished: 0 });
    expect(Object.keys(system.exact).length).toBeGreaterThan(0);
    for (const [name, rate] of Object.entries(system.exact) as [string, number][]) {
      expect(isLikely((found[name] as { count: number }).count, TRIALS, rate), `${seed}: ${name}`).toBe(true);
    }
    return found;
  };

  test.each(['uniform:1:3', 'exponential:1', 'pareto:1.1:0.5'])(
    'one round of FloodSet matches its closed form with delay %s',
    (delay) => {
      for (const nodes of [2, 4])
        expectLikelyCounts(floodSet({ nodes, rounds: 1, crashed: 0, delay }), `${nodes} ${delay}`);
    },
  );

  test('one round of FloodSet matches its closed form when nodes crash mid-broadcast', () => {
    for (const crashed of [1, 2, 4, 5])
      expectLikelyCounts(floodSet({ nodes: 5, rounds: 1, crashed }), `${crashed}`);
  });

  test.each(['constant:1', 'exponential:1', ...addForRelease('pareto:1.1:0.5')])(
    'Ben-Or takes the expected number of rounds on average with delay %s',
    (delay) => {
      for (const [nodes, crashed] of [
        [3, 1],
        [5, 2],
      ] as const) {
        const found = expectLikelyCounts(benOr({ nodes, crashed, delay }), `${nodes} ${crashed} ${delay}`);
        const mean = benOrRounds({ nodes, crashed });
        const { rounds } = benOr.means({ nodes, crashed }, found) as { rounds: number };
        // Rounds are geometric: their variance is mean² − mean. Five standard errors.
        expect(Math.abs(rounds - mean)).toBeLessThanOrEqual(5 * Math.sqrt((mean ** 2 - mean) / TRIALS));
      }
    },
  );

  test("solve() reproduces FloodSet's closed-form agreement probability, which is 1 if there are more rounds than crashes", () => {
    for (const nodes of [2, 3, 4]) {
      for (const [rounds, crashed] of [
        [1, 0],
        [1, 1],
        [1, 2],
        [2, 1],
        [3, 2],
      ] as const) {
        const flood = floodSet({ nodes, rounds, crashed });
        const { value } = solve(flood).outcomes.agreed.at(0);
        expect(value).toBeCloseTo(flood.exact.agreed as number, 14);
        if (rounds > crashed) expect(value).toBe(1);
      }
    }
  });

  test('Ben-Or never decides if at least half of the nodes have crashed', () => {
    for (const [nodes, crashed] of [
      [4, 2],
      [5, 3],
      [5, 5],
    ] as const) {
      expectLikelyCounts(benOr({ nodes, crashed }), `${nodes} ${crashed}`);
      expect(benOr.means({ nodes, crashed }, sample(benOr({ nodes, crashed }), { trials: 10 }))).toEqual({});
    }
  });
});

describe('known results', () => {
  const getExact = (system: System, outcome: string) => system.exact[outcome] as number;

  test('losing the last message leaves one general attacking alone, for any number of messages', () => {
    for (const messages of range(1, 12)) {
      const { outcomes } = run(twoGenerals({ messages }), { lose: [messages] });
      expect(outcomes).toEqual({ both: false, alone: true, neither: false });
      expect(getExact(twoGenerals({ messages, loss: 0.1 }), 'alone')).toBeGreaterThan(0);
    }
  });

  test('enough retransmissions make agreement almost certain at any loss rate below 1', () => {
    expect(getExact(twoGeneralsResend({ tries: 1000, loss: 0.9 }), 'both')).toBeGreaterThan(0.9999);
    expect(getExact(twoGeneralsResend({ tries: 1000, loss: 1 }), 'neither')).toBe(1);
  });

  test('the probabilities of the two-generals outcomes sum to 1', () => {
    for (const loss of LOSSES) {
      for (const system of [twoGenerals({ messages: 7, loss }), twoGeneralsResend({ tries: 7, loss })]) {
        expect(Object.values(system.exact).reduce((a, b) => a + b, 0)).toBeCloseTo(1, 12);
      }
    }
  });

  test('majority-by-deadline with inputs 0, 1, 0 reaches agreement with probability 1 − loss²', () => {
    for (const loss of LOSSES) {
      const vote = candidates({ candidate: 'majority-by-deadline', nodes: 3, loss });
      expect(getExact(vote, 'consistent')).toBeCloseTo(1 - loss ** 2, 14);
    }
  });

  test('without message loss, majority-by-deadline never disagrees, for any number of initially crashed nodes', () => {
    for (const nodes of [1, 2, 3, 10, 100]) {
      for (const crashed of [0, 1, nodes - 1, nodes]) {
        const vote = candidates({ candidate: 'majority-by-deadline', nodes, crashed, loss: 0 });
        expect(getExact(vote, 'consistent')).toBe(1);
      }
    }
  });

  test('a Paxos round succeeds without loss, fails with total loss, and always succeeds with one node', () => {
    for (const nodes of [2, 3, 10, 11, 1000]) {
      expect(getExact(paxosRound({ nodes, loss: 0 }), 'success')).toBe(1);
      expect(getExact(paxosRound({ nodes, loss: 1 }), 'success')).toBe(0);
    }
    for (const loss of LOSSES) expect(getExact(paxosRound({ nodes: 1, loss }), 'success')).toBe(1);
    expect(sample(paxosRound({ nodes: 1, loss: 1 }), { trials: 5 }).success.rate).toBe(1);
  });

  test('a three-node Paxos round succeeds with probability 49/256 at a loss rate of 1/2', () => {
    expect(getExact(paxosRound({ nodes: 3, loss: 0.5 }), 'success')).toBeCloseTo(49 / 256, 14);
    expect(getExact(paxos({ nodes: 3, rounds: 2, loss: 0.5 }), 'success')).toBeCloseTo(
      1 - (207 / 256) ** 2,
      14,
    );
  });

  test('a Paxos round is less likely to succeed with 4 nodes than with 3', () => {
    for (const loss of [0.05, 0.2, 0.5]) {
      expect(getExact(paxosRound({ nodes: 4, loss }), 'success')).toBeLessThan(
        getExact(paxosRound({ nodes: 3, loss }), 'success'),
      );
    }
  });

  test('paxos with one round has the same success probability as paxosRound', () => {
    for (const loss of LOSSES) {
      const one = paxos({ nodes: 6, rounds: 1, loss });
      const round = paxosRound({ nodes: 6, loss });
      expect(getExact(one, 'success')).toBeCloseTo(getExact(round, 'success'), 14);
    }
  });
});

describe('built-in experiments', () => {
  test.each(experiments.map((one) => [one.experiment, one] as const))(
    '%s validates its parameters',
    (name, experiment) => {
      for (const [parameter, spec] of Object.entries(experiment.parameters)) {
        // Delays are checked below.
        if (spec.kind === 'delay') continue;
        const [wrong, allowed] = {
          whole: () => {
            const { least, most } = spec as { least: number; most: number };
            return [[least - 1, most + 1, least + 0.5], `from ${least} to ${most}`] as const;
          },
          probability: () => [[-0.1, 1.2], 'from 0 to 1'] as const,
          number: () => {
            const { least } = spec as { least: number };
            return [[least - 0.1, Number.POSITIVE_INFINITY], `of at least ${least}`] as const;
          },
          word: () =>
            [
              ['bogus', 'None'],
              `one of ${(spec as { choices: readonly string[] }).choices.join(', ')}`,
            ] as const,
        }[spec.kind]();
        for (const value of [...wrong, Number.NaN, '3', null] as number[]) {
          expect(() => experiment({ [parameter]: value })).toThrow(`\`${parameter}\` of ${name}`);
          expect(() => experiment({ [parameter]: value })).toThrow(String(value));
          expect(() => experiment({ [parameter]: value })).toThrow(allowed);
        }
        // Naming a strategy or a position asks for a traitor.
        const none = 'traitors' in experiment.parameters && { traitors: 0 };
        expect(experiment({ ...none, [parameter]: spec.default })).toMatchObject({
          parameters: experiment().parameters,
        });
      }
      expect(() => experiment({ los: 0.2 })).toThrow(/no option 'los': it takes .*delay/);
      expect(() => experiment({ delay: true as never })).toThrow(
        /`delay` must be a number of ms, .*but is true/,
      );
      expect(() => experiment({ delay: null as never })).toThrow(/`delay` must be .*null/);
      expect(() => experiment({ delay: 'gaussian:1' })).toThrow(
        /`delay` must be .*constant:MS.*'gaussian:1'/,
      );
      expect(experiment({ delay: 'constant:2' }).network.delay).toEqual({ law: 'constant', delay: 2 });
      expect(() => experiment(null as never)).toThrow(/options as an object.*null/);
      const defaults = Object.entries(experiment.parameters)
        .filter(([, spec]) => !isOptional(spec))
        .map(([parameter, spec]) => [parameter, spec.default]);
      expect(experiment()).toMatchObject({ name, parameters: Object.fromEntries(defaults) });
    },
  );

  test.each(experiments.map((one) => [one.experiment, one] as const))(
    '%s gives the same probabilities from exact() as from the `exact` property of the system that it builds',
    (_, experiment) => {
      const delayed = 'delay' in experiment.parameters ? [{ delay: 'exponential:1' }] : [];
      for (const given of [{}, ...delayed]) {
        const { exact, parameters } = experiment(given);
        const alone = experiment.exact(parameters);
        for (const [name, value] of Object.entries(exact))
          expect(alone[name]).toBeCloseTo(value as number, 12);
      }
    },
  );

  test('fire their retry timers only when no message is still in transit', () => {
    const trials = chooseByTier({ ci: 60, release: 200 });
    let waited = 0;
    for (const delay of [uniform(0, 3), uniform(1, 4)]) {
      for (const system of [
        twoGeneralsResend({ tries: 4, loss: 0.5, delay }),
        paxos({ nodes: 4, loss: 0.5, delay }),
      ]) {
        for (let trial = 0; trial < trials; trial++) {
          const { events, messages } = run(system as System, { trial });
          for (const { time } of events.filter(({ kind }) => kind === 'timer')) {
            waited++;
            const inTransit = messages.filter(
              ({ sent, arrived }) => sent < time && arrived !== null && arrived > time,
            );
            expect(inTransit).toEqual([]);
          }
        }
      }
    }
    expect(waited).toBeGreaterThan(2.5 * trials);
  });

  test('reject unbounded delays if they rely on a timeout', () => {
    for (const delay of [exponential(1), pareto({ least: 1, shape: 2 })]) {
      expect(() => twoGeneralsResend({ delay })).toThrow(
        /delay must have a bound, but it is .*constant.*uniform/,
      );
      expect(() => paxos({ delay })).toThrow(/delay must have a bound/);
      expect(() => paxosRound({ delay })).not.toThrow();
    }
  });

  test('can be looked up by name, and the error for an unknown name lists the valid names', async () => {
    const { experimentNamed } = await import('../../src/experiments/registry.js');
    for (const one of experiments) expect(experimentNamed(one.experiment)).toBe(one);
    expect(() => experimentNamed('paxoss')).toThrow(
      /'paxoss'.*two-generals, two-generals-resend, paxos-round, paxos, .*reference-paxos/,
    );
  });
});
