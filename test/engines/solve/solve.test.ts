import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { paxos, paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import { broadcast, cancelTimer, decide, send, setTimer, toss } from '../../../src/model/actions.js';
import { exponential, pareto, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import { ArgumentError, ProtocolError } from '../../../src/util/arguments/errors.js';
import { ticking, untilAcknowledged, untilHeads, type Word } from './cyclic-protocols.js';

describe('a solution', () => {
  const { success } = solve(paxosRound({ nodes: 3 })).outcomes;

  test('evaluates to an exact fraction and a float at a given loss rate', () => {
    // (1 − (1 − q²)²)² at q = 4/5: (1 − (9/25)²)² = (544/625)².
    expect(success.at(0.2)).toEqual({ numerator: 295936n, denominator: 390625n, value: 0.75759616 });
    expect(success.at(0).value).toBe(1);
    expect(success.at(1)).toEqual({ numerator: 0n, denominator: 1n, value: 0 });
  });

  test('has a degree and a derivative', () => {
    expect(success.degree).toBe(8);
    // −8p² + …: flat at 0, and at p = 1/2 by hand: with u = 1 − q² = 3/4, d/dp (1 − u²)² = −4u (1 − u²) u′, u′ = 2q = 1.
    expect(success.derivative().at(0).value).toBe(0);
    expect(success.derivative().at(0.5).value).toBe(-4 * 0.75 * (1 - 0.75 ** 2));
    expect(success.derivative().degree).toBe(7);
  });

  test('has fractional coefficients if the outcome depends on a toss', () => {
    const coin = role<object, Word>({
      start: ({ id }) => (id === 0 ? [{}, toss('die', 3)] : {}),
      toss: { die: (me, face) => (face === 0 ? me : [me, broadcast({ type: 'Propose' })]) },
      on: { Propose: (me) => [me, decide('heard')] },
    });
    const { heard } = solve(
      system({ nodes: 2, role: coin, outcomes: { heard: ({ nodes }) => nodes[1]?.decided === 'heard' } }),
    ).outcomes;
    expect(heard.coefficients).toEqual(['2/3', '-2/3']);
  });

  test("uses the `outcomes` option instead of the system's own outcomes", () => {
    const { outcomes } = solve(twoGenerals({ messages: 2 }), {
      outcomes: { bAttacks: ({ nodes }: End) => nodes[1]?.decided === 'attack' },
    });
    expect(Object.keys(outcomes)).toEqual(['bAttacks']);
    expect(outcomes.bAttacks.coefficients).toEqual(['1', '-1']);
  });
});

describe('per-link loss rates', () => {
  /**
   * The bounded retransmission protocol: each of the chunks is sent at most three times, until it is acknowledged.
   */
  const bounded = (chunks: number, loss: readonly (readonly number[])[]) => {
    type Sender = { chunk: number; tries: number };
    const next = ({ chunk, tries }: Sender) =>
      [{ chunk, tries: tries + 1 }, send<Word>(1, { type: 'Propose' }), setTimer('again', 3)] as const;
    const sender = role<Sender, Word>({
      start: () => next({ chunk: 1, tries: 0 }),
      on: {
        Acknowledge: ({ chunk }) =>
          chunk === chunks
            ? [{ chunk, tries: 0 }, decide('sent'), cancelTimer('again')]
            : next({ chunk: chunk + 1, tries: 0 }),
      },
      timer: { again: (me) => (me.tries < 3 ? next(me) : me) },
    });
    const receiver = role<object, Word>({
      start: () => ({}),
      on: { Propose: (me, _, from) => [me, send(from, { type: 'Acknowledge' })] },
    });
    return system({
      nodes: 2,
      role: (id) => (id === 0 ? sender : receiver),
      network: { loss },
      outcomes: { failed: ({ nodes }) => nodes[0]?.decided === undefined },
    });
  };
  const BRP = [
    [0, 0.02],
    [0.01, 0],
  ];

  test("are constants by default, which reproduces PRISM's result for the bounded retransmission protocol", () => {
    // PRISM's benchmark suite, brp, N = 16, MAX = 2: "the sender does not report a successful transmission".
    const { failed } = solve(bounded(16, BRP)).outcomes;
    expect(failed.degree).toBe(0);
    expect(Math.abs(failed.at(0).value / 4.2333344377341788e-4 - 1)).toBeLessThan(1e-14);
  });

  test('become unknowns when listed in `unknowns`', () => {
    // One chunk fails if all three attempts fail. Each succeeds with probability (1 − p) · 0.99.
    const { failed } = solve(bounded(1, BRP), { unknowns: ['loss 0.02'] }).outcomes;
    const attempt = [1 - 0.99, 0.99];
    for (const p of [0, 0.02, 0.3, 1]) {
      expect(failed.at(p).value).toBeCloseTo(((attempt[0] as number) + (attempt[1] as number) * p) ** 3, 14);
    }
    expect(failed.coefficients).toEqual(['1/1000000', '297/1000000', '29403/1000000', '970299/1000000']);
  });

  test('are listed in the error if `unknowns` names a rate that no link has', () => {
    expect(() => solve(bounded(1, BRP), { unknowns: ['loss 0.3'] })).toThrow(
      new ArgumentError(
        "Cannot solve for 'loss 0.3': no link has that loss rate. The rates are: 0.01, 0.02.",
      ),
    );
    expect(() => solve(twoGenerals({ messages: 1, loss: 0.2 }), { unknowns: ['loss 0.3'] })).toThrow(
      /The rates are: 0\.2\.$/,
    );
  });
});

describe('when solve is given limits', () => {
  test('the bounds on the success probability of unlimited resending tightly enclose 1', () => {
    const { outcomes, complete, stopped } = solve(untilAcknowledged(), { limits: { draws: 60 } });
    expect([complete, stopped]).toEqual([false, 'draws']);
    const { lower, upper } = outcomes.done;
    for (const p of [0, 0.1, 0.5, 0.9]) {
      expect(lower.at(p).value).toBeLessThanOrEqual(1);
      expect(upper.at(p).value).toBe(1);
    }
    // 60 random choices allow at least 30 attempts, and one success is enough.
    expect(1 - lower.at(0.5).value).toBeLessThanOrEqual(0.75 ** 30);
  });

  test('the bounds at the state limit enclose the closed form at every loss rate', () => {
    for (const states of [10, 100, 300]) {
      const {
        outcomes,
        stopped,
        states: visited,
      } = solve(paxos({ nodes: 3, rounds: 3 }), { limits: { states } });
      expect(stopped).toBe('states');
      expect(visited).toBeLessThanOrEqual(states + 1);
      for (const loss of [0, 0.05, 0.2, 0.5, 0.8, 1]) {
        const exact = paxos({ nodes: 3, rounds: 3, loss }).exact.success as number;
        expect(outcomes.success.lower.at(loss).value).toBeLessThanOrEqual(exact + 1e-12);
        expect(outcomes.success.upper.at(loss).value).toBeGreaterThanOrEqual(exact - 1e-12);
      }
    }
  });

  test('reading the exact value of an incomplete solution throws an error', () => {
    const { success } = solve(paxosRound(), { limits: { states: 3 } }).outcomes;
    for (const ask of [
      () => success.at(0.2),
      () => success.coefficients,
      () => success.degree,
      () => success.derivative(),
    ]) {
      expect(ask).toThrow(
        /^solve stopped at the state limit \(limits\.states is 3\), .* Use its \.lower and \.upper bounds/,
      );
    }
  });

  test('an unbounded series of coin tosses is cut off at `limits.draws`', () => {
    const { outcomes, stopped } = solve(untilHeads, { limits: { draws: 10 } });
    expect(stopped).toBe('draws');
    // Ten tosses were followed, and not the eleventh.
    expect(outcomes.heads.lower.at(0).value).toBe(1 - 1 / 1024);
    expect(outcomes.heads.upper.at(0).value).toBe(1);
  });

  test('a timer that fires forever makes solve stop at the state limit, with the probability bounds 0 and 1', () => {
    const { outcomes, stopped } = solve(ticking, { limits: { draws: 10, states: 5000 } });
    expect(stopped).toBe('states');
    expect(outcomes.over?.lower.at(0.5).value).toBe(0);
    expect(outcomes.over?.upper.at(0.5).value).toBe(1);
  });

  test('both bounds equal the exact polynomial if no limit is reached', () => {
    const { both } = solve(twoGenerals({ messages: 2 })).outcomes;
    expect([both.lower.coefficients, both.upper.coefficients]).toEqual([
      both.coefficients,
      both.coefficients,
    ]);
  });
});

describe('sample agrees with solve', () => {
  /** Checks the counts against exact binomial bounds, which fail with probability 10⁻³. */
  const agrees = (one: System, loss: number, seed: string) => {
    const trials = 10_000;
    const found = sample(one, { trials, seed });
    for (const [name, { at }] of Object.entries(solve(one).outcomes)) {
      const { count } = found[name] as { count: number };
      const { value } = at(loss);
      expect(cdf(count, trials, value), `${name}: ${count} are too few`).toBeGreaterThan(5e-4);
      expect(
        count === 0 ? 1 : 1 - cdf(count - 1, trials, value),
        `${name}: ${count} are too many`,
      ).toBeGreaterThan(5e-4);
    }
  };

  test.each([0, 0.1, 0.35, 0.8])('at a loss rate of %f', (loss) => {
    agrees(paxosRound({ nodes: 5, loss }) as System, loss, `round ${loss}`);
    agrees(paxos({ nodes: 4, rounds: 2, loss }) as System, loss, `paxos ${loss}`);
    agrees(twoGeneralsResend({ tries: 3, loss }) as System, loss, `resend ${loss}`);
  });

  test.each([0.1, 0.5, 0.9])('at a duplication rate of %f', (duplication) => {
    for (const loss of [0.2, 0.6]) {
      const one = referencePaxos({ leaders: 1, acceptors: 3, loss });
      agrees(
        { ...one, network: { ...one.network, duplication } } as System,
        loss,
        `twice ${duplication} ${loss}`,
      );
    }
  });
});

test('one message with duplication rate 1/4 arrives with probability 1 − 3p/4 − p²/4', () => {
  const one = twoGenerals({ messages: 1 });
  const { both } = solve({ ...one, network: { ...one.network, duplication: 0.25 } }).outcomes;
  // 1 − p for one copy, 1 − p² for two: 3/4 (1 − p) + 1/4 (1 − p²).
  expect(both.coefficients).toEqual(['1', '-3/4', '-1/4']);
});

describe('solve refuses', () => {
  test.each([
    [uniform(1, 2), 'uniform'],
    [exponential(1), 'exponential'],
    [pareto({ least: 1, shape: 2 }), 'Pareto'],
  ])('random message delays, and suggests constant ones', (delay, what) => {
    expect(() => solve(paxosRound({ nodes: 3, delay }))).toThrow(
      new ArgumentError(
        `solve needs constant message delays, but this system has ${what} delays. ` +
          'Set delay: constant(ms), or use sample instead.',
      ),
    );
  });

  test('a handler that throws, and names the node and the handler', () => {
    const broken = role<object, Word>({
      start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Propose' })] : {}),
      on: {
        Propose: () => {
          throw new Error('oh');
        },
      },
    });
    const one = system({ nodes: 3, role: broken, outcomes: { any: () => true } });
    expect(() => solve(one)).toThrow(ProtocolError);
    expect(() => solve(one)).toThrow('Node 1, on Propose: threw Error: oh');
  });

  test('a system without outcomes, and an outcome that does not return a boolean', () => {
    const one = system({ nodes: 1, role: role<object, never>({ start: () => ({}) }) });
    expect(() => solve(one)).toThrow(/^solve needs an outcome/);
    expect(() => solve(one, { outcomes: { odd: () => 1 as never } })).toThrow(
      /^The outcome 'odd' must return true or false, but returned 1\.$/,
    );
  });

  test('a toss with more than 10,000 sides', () => {
    const gambler = role<object, never>({
      start: () => [{}, toss('wheel', 20_000)],
      toss: { wheel: (me) => me },
    });
    expect(() => solve(system({ nodes: 1, role: gambler, outcomes: { any: () => true } }))).toThrow(
      'node 0 tosses wheel with 20,000 sides. Use at most 10,000 sides',
    );
  });
});
