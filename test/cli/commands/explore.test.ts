// @module-tag long
import { describe, expect, it } from 'vitest';
import { called, quorumlab } from '../run-cli.js';

/*
 * Other model checkers found the same counts. The mutants' step counts are upper bounds derived from the protocol: each
 * start, eight messages per round, and a crash and a recovery for forget-promise. For the smallest sizes,
 * test/engines/explore/oracles/plain-search.test.ts shows that no path is shorter.
 */

interface Printed {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly complete: boolean;
  readonly properties: readonly {
    readonly name: string;
    readonly verdict: string;
    readonly steps: unknown;
  }[];
  readonly seconds: number;
}

async function runExplore(line: string, exit: number) {
  const { code, stdout, stderr } = await called(['explore', ...line.split(' ')]);
  expect(code).toBe(exit);
  if (exit === 0) expect(stderr).toBe('');
  return { stdout, stderr };
}

async function runAsJson(line: string, exit = 0): Promise<Printed> {
  return JSON.parse((await runExplore(`${line} --json`, exit)).stdout) as Printed;
}

describe('quorumlab explore --json', () => {
  it('prints the counts and verdicts as one object', async () => {
    const { seconds, depth, ...rest } = await runAsJson(
      'reference-paxos --leaders 1 --acceptors 3 --lose any',
    );
    expect(rest).toEqual({
      model: 'reference-paxos',
      // The loss rate does not apply to exploration.
      parameters: { leaders: 1, acceptors: 3, mutant: 'none' },
      states: 1117,
      transitions: 4243,
      complete: true,
      properties: [{ name: 'consistency', verdict: 'holds', steps: null }],
    });
    // One start, and three messages of each type: Collect, Last, Begin and Accept.
    expect(depth).toBe(1 + 4 * 3 - 1);
    expect(seconds).toBeGreaterThanOrEqual(0);
  });

  it.each([
    ['--leaders 1', { states: 210 }],
    ['', { states: 101_408, transitions: 518_682 }],
    ['--acceptors 2 --lose any', { states: 2053 }],
    ['--lose any', { states: 895_971, transitions: 7_159_994 }],
  ])('reference-paxos %s matches the known state counts', async (flags, counts) => {
    expect(await runAsJson(`reference-paxos ${flags}`.trim())).toMatchObject({ ...counts, complete: true });
  });

  it('--drop-dead explores the same number of states with and without message loss', async () => {
    const lost = await runAsJson('reference-paxos --lose any --drop-dead');
    const kept = await runAsJson('reference-paxos --drop-dead');
    expect([lost.states, lost.transitions]).toEqual([kept.states, kept.transitions]);
    // A second model has the same count: test/engines/explore/mutants.test.ts.
    expect(lost.states).toBe(3789);
  });

  it('--symmetry merges states that differ only by a permutation of the acceptors', async () => {
    const { states, properties } = await runAsJson('reference-paxos --symmetry');
    // Enumerating all renamings gives the same number of orbits: test/engines/explore/symmetry/symmetry.test.ts.
    expect(states).toBe(17_916);
    expect(properties).toEqual([{ name: 'consistency', verdict: 'holds', steps: null }]);
  });

  it('--partial-order visits fewer states and reaches the same verdicts', async () => {
    const sound = await runAsJson('reference-paxos --partial-order');
    expect(sound.states).toBeLessThan(101_408);
    expect(sound.properties).toEqual([{ name: 'consistency', verdict: 'holds', steps: null }]);
    const { properties } = await runAsJson(
      'reference-paxos --mutant half-quorum --acceptors 2 --partial-order',
    );
    expect(properties).toMatchObject([{ name: 'consistency', verdict: 'violated' }]);
    expect(properties[0]?.steps).toBeGreaterThanOrEqual(10);
  });

  it('--workers 2 changes only the elapsed time', async () => {
    const { seconds: _, ...one } = await runAsJson('reference-paxos');
    const { seconds: __, ...two } = await runAsJson('reference-paxos --workers 2');
    expect(two).toEqual(one);
    expect(two).toMatchObject({ states: 101_408, transitions: 518_682, complete: true });
  });

  it.each([
    'literal-accept --drop-dead --symmetry',
    'literal-accept --drop-dead --symmetry --lose any',
    'literal-accept --drop-dead --symmetry --workers 2',
  ])('--mutant %s still finds the 18-move counterexample', async (flags) => {
    const { properties } = await runAsJson(`reference-paxos --mutant ${flags}`);
    expect(properties).toEqual([{ name: 'consistency', verdict: 'violated', steps: 18 }]);
  });

  it('prints the same JSON keys with and without state-space reductions', async () => {
    const plain = await runAsJson('reference-paxos --leaders 1');
    const reduced = await runAsJson(
      'reference-paxos --leaders 1 --drop-dead --symmetry --partial-order --workers 2',
    );
    expect(Object.keys(reduced)).toEqual(Object.keys(plain));
  });

  it.each([
    ['literal-accept', 18],
    ['half-quorum --acceptors 2', 10],
    ['forget-promise', 20],
  ])('--mutant %s violates consistency after %d moves', async (mutant, steps) => {
    const { complete, properties } = await runAsJson(`reference-paxos --mutant ${mutant}`);
    expect(complete).toBe(false);
    expect(properties).toEqual([{ name: 'consistency', verdict: 'violated', steps }]);
  });

  it.each([
    // Half of three, rounded up, is more than half.
    'half-quorum --acceptors 3',
    // It takes a third round to find two old values.
    'first-last --leaders 2',
    // Without a crash, no promise is forgotten.
    'forget-promise --crash 0 --recover 0',
  ])('--mutant %s satisfies consistency in every state', async (mutant) => {
    const { complete, properties } = await runAsJson(`reference-paxos --mutant ${mutant}`);
    expect(complete).toBe(true);
    expect(properties).toEqual([{ name: 'consistency', verdict: 'holds', steps: null }]);
  });

  it("checks an experiment's outcomes as reachability properties", async () => {
    const { properties } = await runAsJson(
      'two-generals --messages 2 --property neither,both,alone,validity',
    );
    expect(properties).toEqual([
      { name: 'neither', verdict: 'found', steps: 0 },
      { name: 'both', verdict: 'found', steps: 3 },
      { name: 'alone', verdict: 'found', steps: 2 },
      // They decide to attack, which is not one of their inputs.
      { name: 'validity', verdict: 'violated', steps: 2 },
    ]);
  });

  it('reports a `cycle` field for termination, but not for safety properties', async () => {
    const { properties } = await runAsJson(
      'two-generals --messages 1 --lose any --property termination,consistency',
    );
    expect(properties).toEqual([
      // The one message is lost, and the other general waits.
      { name: 'termination', verdict: 'violated', steps: 2, cycle: 0 },
      { name: 'consistency', verdict: 'holds', steps: null },
    ]);
    const safe = await runAsJson('two-generals --messages 1 --property termination');
    expect(safe.properties).toEqual([{ name: 'termination', verdict: 'holds', steps: null, cycle: null }]);
  });

  it('--crash and --recover enlarge the state space', async () => {
    const { properties } = await runAsJson('paxos-round --nodes 3 --crash 1 --property success');
    expect(properties[0]?.verdict).toBe('found');
    const all = await runAsJson('two-generals --crash 2');
    const some = await runAsJson('two-generals --crash 1');
    expect(some.states).toBeLessThan(all.states);
    const withRecovery = await runAsJson('two-generals --crash 1 --recover 1');
    expect(withRecovery.states).toBeGreaterThan(some.states);
  });

  it('--crash sets the maximum number of crashes, even if the experiment has its own parameter named `crash`', async () => {
    const blocked = 'commit --participants 2 --property consistency,termination';
    const { properties, ...rest } = await runAsJson(`${blocked} --crash 1`);
    expect(rest).toMatchObject({ model: 'commit', parameters: { participants: 2, protocol: 'two-phase' } });
    expect(rest).not.toHaveProperty('parameters.crash');
    expect(properties.map(({ verdict }) => verdict)).toEqual(['holds', 'violated']);
    expect((await runAsJson(blocked)).properties.map(({ verdict }) => verdict)).toEqual(['holds', 'holds']);
  });

  it('--duplicate adds the states with duplicated messages', async () => {
    const { states } = await runAsJson('two-generals --messages 1 --duplicate 1');
    // The states: initial; one or two copies in flight; one or none left after a delivery.
    expect(states).toBe(1 + 2 + 3);
  });
});

describe('quorumlab explore', () => {
  it('prints the verdict and the counterexample, move by move', async () => {
    const { stdout } = await runExplore('reference-paxos --mutant half-quorum --acceptors 2 --lose any', 0);
    const lines = stdout.trimEnd().split('\n');
    expect(lines[0]).toBe(
      'reference-paxos: leaders 2, acceptors 2, mutant half-quorum, any message may be lost',
    );
    expect(lines[2]).toMatch(/^[\d,]+ states, [\d,]+ transitions, depth 10, in [\d.]+ s$/);
    expect(lines[3]).toBe('The search ended early because every property had a verdict.');
    expect(lines[5]).toBe('consistency is violated; a shortest path has 10 moves:');
    const moves = lines.slice(6);
    expect(moves.map((line) => line.slice(0, 6))).toEqual(
      Array.from({ length: 10 }, (_, i) => `  ${String(i + 1).padStart(2)}. `),
    );
    const text = moves.join('\n');
    expect(text).toMatch(/\. node 0 starts\n/);
    expect(text).toMatch(/\. node \d receives Collect\(round 1\) from node 0\n/);
    expect(text).toMatch(/\. node 0 receives Accept\(round 1, value 1\) from node \d, and decides 1/);
    expect(text).toMatch(/\. node 1 receives Accept\(round 2, value 2\) from node \d, and decides 2/);
  });

  it('reports that every state was visited', async () => {
    const { stdout } = await runExplore(
      'reference-paxos --leaders 1 --property validity,success,consistency',
      0,
    );
    expect(stdout).toMatch(/\n210 states, [\d,]+ transitions, .*\nEvery state was visited\.\n/);
    expect(stdout).toMatch(/\nvalidity holds in every state\.\n/);
    expect(stdout).toMatch(/\nsuccess is reachable; a shortest path has 9 moves:\n/);
    expect(stdout).toMatch(/\nconsistency holds in every state\.\n$/);
  });

  it('prints one line for each reduction applied', async () => {
    const { stdout } = await runExplore('reference-paxos --leaders 1 --lose any --drop-dead --symmetry', 0);
    expect(stdout).toMatch(
      new RegExp(
        [
          '\nEvery state was visited\\.',
          'Skipped by reductions, which cannot change a verdict:',
          '  losses: a lost message is equivalent to one that never arrives',
          '  events that a node will always ignore: [\\d,]+ of [\\d,]+ pairs of .*',
          '  symmetry: nodes 1, 2, 3 are interchangeable',
          '\nconsistency holds in every state\\.\n$',
        ].join('\n'),
      ),
    );
    expect((await runExplore('reference-paxos --leaders 1', 0)).stdout).not.toContain('Skipped by');
  });

  it('does not claim a shortest path with --partial-order', async () => {
    const { stdout } = await runExplore(
      'reference-paxos --mutant half-quorum --acceptors 2 --partial-order',
      0,
    );
    expect(stdout).toMatch(/\nconsistency is violated; one path has \d+ moves:\n/);
  });

  it.each([
    ['two-generals --symmetry', 'two-generals declares no interchangeable nodes. Remove --symmetry.'],
    [
      'reference-paxos --acceptors 1 --symmetry',
      'reference-paxos declares no interchangeable nodes. Remove --symmetry.',
    ],
    [
      'reference-paxos --symmetry --property consistency,termination',
      'termination is a liveness property, which cannot be checked with symmetry reduction. Remove --symmetry.',
    ],
    ['reference-paxos --workers 0', '`workers` must be a whole number from 1 to 64, but is 0.'],
    ['reference-paxos --workers 1.5', '`workers` must be a whole number from 1 to 64, but is 1.5.'],
    ['reference-paxos --workers x', "--workers must be a number, but is 'x'."],
  ])('refuses %s with a one-line error', async (line, expectedMessage) => {
    expect(await runExplore(line, 2)).toEqual({ stdout: '', stderr: `quorumlab: ${expectedMessage}\n` });
  });

  it('prints the allowed faults and the nodes that may crash', async () => {
    const line = 'reference-paxos --mutant forget-promise --acceptors 1 --lose 2 --duplicate 1';
    expect((await runExplore(line, 0)).stdout).toMatch(
      /^.*, 2 messages may be lost, 1 message may be duplicated, 1 crash of node 2, 1 node may recover\n/,
    );
  });

  it.each([
    ['--max-states 1000', /reached its limit of 1,\d\d\d states before visiting every state/],
    ['--max-depth 3', /reached its depth limit of 3 moves before visiting every state/],
  ])(
    'reports inconclusive (`open`) verdicts and exits with 3 when %s truncates the search',
    async (limit, expectedMessage) => {
      const { stdout, stderr } = await runExplore(
        `reference-paxos ${limit} --property consistency,success`,
        3,
      );
      expect(stdout).toMatch(expectedMessage);
      expect(stdout).toContain('consistency is open: it holds in every state that was visited.\n');
      expect(stdout).toContain('success is open: it holds in none of the states that were visited.\n');
      expect(stderr).toMatch(expectedMessage);
      const { complete, properties } = await runAsJson(`reference-paxos ${limit}`, 3);
      expect(complete).toBe(false);
      expect(properties).toEqual([{ name: 'consistency', verdict: 'open', steps: null }]);
    },
  );

  it('reports termination as inconclusive (`open`) if the liveness search reaches its limit', async () => {
    const { stdout, stderr } = await runExplore(
      'reference-paxos --leaders 1 --drop-dead --max-states 80 --property termination',
      3,
    );
    expect(stdout).toMatch(/\nEvery state was visited\.\n/);
    expect(stdout).toMatch(/\ntermination is open: .* reached its limit\.\n$/);
    expect(stderr).toMatch(/The search for a counterexample reached its limit/);
  });

  it('exits with 0 if every verdict is reached within the limit', async () => {
    const { stdout } = await runExplore(
      'reference-paxos --mutant half-quorum --acceptors 2 --max-depth 10',
      0,
    );
    expect(stdout).toContain('consistency is violated');
  });

  it.each(['', ' --workers 2', ' --json'])('prints partial results after Ctrl-C%s', async (flags) => {
    // Signals when the SIGINT handler is installed.
    const signalWhenReady =
      "process.on('newListener', (event) => event === 'SIGINT' && process.stderr.write('!'))";
    const { code, stdout, stderr } = await quorumlab(
      `explore reference-paxos --leaders 4 --acceptors 4 --max-states 30000000${flags}`.split(' '),
      {
        env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(signalWhenReady)}` },
        onStart: (child) => {
          child.stderr?.on('data', (text: string) => {
            if (text.includes('!')) child.kill('SIGINT');
          });
        },
      },
    );
    expect(code).toBe(130);
    expect(stderr).toMatch(/quorumlab: The search was interrupted before visiting every state\n$/);
    if (flags !== ' --json') {
      expect(stdout).toMatch(
        /\n[\d,]+ states?, .*\nThe search was interrupted .*\n\nconsistency is open\.\n$/,
      );
    } else {
      const { states, complete, properties } = JSON.parse(stdout) as Printed;
      expect(states).toBeGreaterThan(0);
      expect({ complete, verdict: properties[0]?.verdict }).toEqual({ complete: false, verdict: 'open' });
    }
  });
});

describe('warnings and coverage', () => {
  it('explore includes a warning in both its text and its JSON output', async () => {
    const line = 'reference-paxos --leaders 1 --recover 1';
    expect((await runExplore(line, 0)).stdout).toMatch(
      /holds in every state\.\n\nWarning: `faults.recover` has no effect/,
    );
    expect(await runAsJson(line)).toHaveProperty(
      'warning',
      expect.stringContaining('recover` has no effect'),
    );
  });

  it('--coverage lists which handlers ran and which never ran', async () => {
    const line = 'reference-paxos --leaders 1 --coverage';
    expect((await runExplore(line, 0)).stdout).toMatch(
      /Handlers that ran: start; .*on Begin.*\nHandlers that never ran: recover\n/,
    );
    expect(await runAsJson(line)).toHaveProperty('coverage.neverRan', ['recover']);
  });
});
