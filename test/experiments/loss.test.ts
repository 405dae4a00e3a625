// @module-tag long
import { expect, test } from 'vitest';
import { withoutNotices } from '../../src/engines/built-ins/unproven-results.js';
import * as library from '../../src/index.js';
import { quorumlab } from '../cli/run-cli.js';

const { benOr, bracha, commit, duel, experiments, floodSet, majorityVote, phaseKing, sample } = library;
const loss = 0.05;

test.each([
  // The snapshot loses only markers.
  ...experiments.filter(({ experiment }) => experiment !== 'snapshot').map((build) => build({ loss })),
  benOr({ nodes: 3, crashed: 1, loss, delay: 'exponential:1' }),
  benOr({ nodes: 2, crashed: 0, loss }),
  bracha({ sender: 'traitor', strategy: 'split', loss }),
  commit({ protocol: 'paxos', loss }),
  duel({ leaders: 1, rounds: 1, loss }),
  floodSet({ rounds: 1, crashed: 0, loss, delay: 'exponential:1' }),
  majorityVote({ strategy: 'silent', loss }),
  library.replicas({ ordered: 'yes', loss }),
] as library.System[])('$name loses messages, and its closed form allows for that: %#', (system) => {
  const { traffic, outcomes } = withoutNotices(() => sample(system, { trials: 2000, confidence: 0.9999 }));
  expect(Math.abs(traffic.lost / traffic.sent - loss)).toBeLessThan(0.01);
  for (const [name, exact] of Object.entries(system.exact)) {
    expect(exact, name).toBeGreaterThanOrEqual(outcomes[name]?.low as number);
    expect(exact, name).toBeLessThanOrEqual(outcomes[name]?.high as number);
  }
});

test('every experiment takes loss', () => {
  for (const build of experiments) expect(build({ loss }).parameters.loss).toBe(loss);
});

test('loss leaves the proven range of a protocol that assumes reliable channels', () => {
  for (const build of [benOr, bracha, floodSet, library.mutualExclusion, phaseKing, library.signedMessages]) {
    expect(build.unproven({ loss: 0 })).toBeUndefined();
    expect(build.unproven({ loss })?.range).toBe('no loss');
  }
});

test('the search for the worst strategy refuses loss, which it cannot enumerate', () => {
  for (const build of [bracha, majorityVote, phaseKing, library.signedMessages])
    expect(() => build({ nodes: 3, strategy: 'worst', loss })).toThrow(/without loss.*compare/);
});

test("Ben-Or's closed form and mean take values without loss, and the mean is absent with it", () => {
  const values = { nodes: 3, crashed: 0, depth: 0 };
  const counted = sample(benOr(values), { trials: 10 });
  expect(benOr.exact(values).terminated).toBe(1);
  expect(benOr.means(values, counted)).toEqual({ rounds: 1 });
  expect(benOr.means({ ...values, loss }, counted)).toEqual({});
});

test('results and files name an optional loss only if it is given', async () => {
  expect(benOr().parameters).toEqual({ nodes: 5, crashed: 0, depth: 2 });
  const command = ['sweep', 'ben-or', '--trials', '5'];
  expect((await quorumlab(command)).stdout).toMatch(/^nodes,crashed,depth,outcome,/);
  expect((await quorumlab([...command, '--loss', '0'])).stdout).toMatch(/^nodes,crashed,depth,loss,outcome,/);
});
