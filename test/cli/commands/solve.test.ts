// @module-tag long
import { describe, expect, it } from 'vitest';
import { solutionToJson } from '../../../src/cli/commands/solve.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { cancelTimer, decide, send, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { called } from '../run-cli.js';

interface Printed {
  readonly outcomes: {
    readonly [name: string]: { readonly coefficients: readonly string[]; readonly value: number };
  };
  readonly states: number;
  readonly seconds: number;
}

async function runAsJson(...args: string[]): Promise<Printed> {
  const { code, stdout, stderr } = await called(['solve', ...args, '--json']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout) as Printed;
}

/** Resends until it is acknowledged. The outcome is whether that took an odd number of tries. */
const resending = () => {
  type Word = { type: 'Propose' } | { type: 'Acknowledge' };
  const tries = (odd: boolean) =>
    [{ odd }, send<Word>(1, { type: 'Propose' }), setTimer('again', 3)] as const;
  const sender = role<{ odd: boolean }, Word>({
    start: () => tries(true),
    on: { Acknowledge: (me) => [me, decide('done'), cancelTimer('again')] },
    timer: { again: ({ odd }) => tries(!odd) },
  });
  const receiver = role<object, Word>({
    start: () => ({}),
    on: { Propose: (me, _, from) => [me, send(from, { type: 'Acknowledge' })] },
  });
  return system({
    nodes: 2,
    role: (id) => (id === 0 ? sender : receiver),
    outcomes: { odd: ({ nodes: [first] }) => (first?.state as { odd?: boolean } | undefined)?.odd === true },
  });
};

describe('the JSON solution for a protocol that retries forever', () => {
  const { odd } = solve(resending()).outcomes;

  it('is a ratio of two polynomials', () => {
    // a (1 + (1 − a)² + …) = 1 / (2 − a) with a = (1 − p)²
    expect(solutionToJson(odd, true, 0.5)).toEqual({
      numerator: ['1'],
      denominator: ['1', '2', '-1'],
      value: 4 / 7,
    });
  });

  it('has a null value at loss rate 1', () => {
    expect(solutionToJson(odd, true, 1)).toEqual({
      numerator: ['1'],
      denominator: ['1', '2', '-1'],
      value: null,
    });
  });

  it('is a lower and an upper bound if the solver reached a limit', () => {
    const cut = solve(resending(), { limits: { draws: 3 } }).outcomes.odd;
    // The first try, and the first message of the second.
    expect(solutionToJson(cut, false, 0.5)).toEqual({ low: 0.25, high: 1 });
  });
});

describe('quorumlab solve', () => {
  it("prints one JSON object, with each polynomial's coefficients in ascending order of degree", async () => {
    const { seconds, states, ...rest } = await runAsJson('two-generals', '--messages', '2', '--loss', '0.25');
    // Both attack if neither message is lost: (1 - p)². One attacks alone if the second is lost, and neither if
    // the first is.
    expect(rest).toEqual({
      experiment: 'two-generals',
      parameters: { messages: 2, loss: 0.25 },
      outcomes: {
        both: { coefficients: ['1', '-2', '1'], value: 0.5625 },
        alone: { coefficients: ['0', '1', '-1'], value: 0.1875 },
        neither: { coefficients: ['0', '1'], value: 0.25 },
      },
    });
    expect(states).toBeGreaterThan(0);
    expect(seconds).toBeGreaterThanOrEqual(0);
  });

  it('computes the same success probability for a Paxos round as the closed-form formula', async () => {
    const { outcomes } = await runAsJson('paxos-round', '--nodes', '5', '--loss', '0.2');
    // P(Binomial(4, q²) ≥ 2)², q = 0.8: a majority of five with the leader itself, heard twice.
    const heard = 0.8 ** 2;
    const lost = 1 - 0.8 ** 2;
    const enough = 6 * heard ** 2 * lost ** 2 + 4 * heard ** 3 * lost + heard ** 4;
    expect(outcomes.success?.value).toBeCloseTo(enough ** 2, 14);
    expect(outcomes.success?.coefficients).toHaveLength(17);
  });

  it('prints a human-readable table', async () => {
    const { code, stdout } = await called(['solve', 'two-generals', '--messages', '1', '--loss', '0.5']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^two-generals: messages 1, loss 0\.5\n/);
    expect(stdout).toMatch(/^both +0\.500000 +1$/m);
    expect(stdout).toMatch(/states in \d+\.\d\d s; use --json for the coefficients\n$/);
  });

  it('prints bounds and exits with 3 when --max-states truncates the solver', async () => {
    const { code, stdout, stderr } = await called([
      'solve',
      'paxos',
      '--rounds',
      '3',
      '--max-states',
      '100',
      '--json',
    ]);
    expect(code).toBe(3);
    expect(stderr).toMatch(
      /^quorumlab: The solver reached its limit of [\d,]+ states, so the results are bounds/,
    );
    const { success } = (JSON.parse(stdout) as { outcomes: Record<string, { low: number; high: number }> })
      .outcomes;
    expect(success?.low).toBeLessThan(success?.high ?? 0);
  });

  it.each([
    [['nonsense'], /nonsense/],
    [['paxos-round', '--loss', '2'], /`loss` of paxos-round must be/],
    [['paxos-round', '--max-states', '0'], /states/],
    [['paxos-round', '--trials', '5'], /--trials/],
  ])('refuses %j without a stack trace', async (args, expectedMessage) => {
    const { code, stdout, stderr } = await called(['solve', ...args]);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(expectedMessage);
    expect(stderr).not.toMatch(/ at .*\.[jt]s/);
  });

  it('solves for the crash probability if the experiment has no message loss', async () => {
    const { outcomes } = await runAsJson('commit', '--crash', '0.25');
    expect(outcomes).toEqual({
      atomic: { coefficients: ['1'], value: 1 },
      blocked: { coefficients: ['0', '1'], value: 0.25 },
      committed: { coefficients: ['1', '-1'], value: 0.75 },
    });
    const { stdout } = await called(['solve', 'commit', '--crash', '0.1']);
    expect(stdout).toMatch(/degree in the chance of a crash$/m);
    expect(stdout).toMatch(/^blocked +0\.100000 +1$/m);
  });

  it("prints only a value, with no polynomial, if `loss` is not the network's loss rate", async () => {
    // Three channels; each loses a marker with 1/2.
    const { outcomes } = await runAsJson('snapshot', '--topology', 'ring', '--loss', '0.5');
    expect(outcomes.finished).toEqual({ value: 0.125 });
  });
});
