// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { always, consistency, decides, termination } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import type { ExploreFaults } from '../../../src/engines/state-space/fault-rules.js';
import { type Delay, exponential, uniform } from '../../../src/model/network.js';
import { system } from '../../../src/model/system.js';
import { commitByPaxos } from '../../../src/protocols/commit/commit-by-paxos.js';
import { type CommitVote, coordinator, participant } from '../../../src/protocols/commit/two-phase-commit.js';
import { requireCases } from '../../support/require-cases.js';

const PATIENCE = 10;
const asks = coordinator({ timeout: PATIENCE });
const votes = participant({ timeout: PATIENCE });
const byPaxos = commitByPaxos({ timeout: PATIENCE });

const protocols = {
  'two-phase commit': (id: number) => (id === 0 ? asks : votes),
  'commit by Paxos': () => byPaxos,
};

/** No node commits unless all voted yes. */
const noVoteIsRespected = (inputs: readonly (CommitVote | null)[]) =>
  always(
    'a no is respected',
    ({ nodes }) => !inputs.includes('no') || nodes.every(({ decided }) => decided !== 'commit'),
  );

const ballots = fc.array(fc.constantFrom<CommitVote>('yes', 'yes', 'yes', 'no'), {
  minLength: 1,
  maxLength: 5,
});
const delays = fc.constantFrom<Delay>(uniform(0, 1), uniform(0, 12), exponential(2));

describe.each(Object.entries(protocols))('%s', (name, role) => {
  test('commits if all participants vote yes in time, and aborts otherwise', () => {
    const meet = requireCases('a commit', 'an abort');
    fc.assert(
      fc.property(ballots, fc.nat(), (votes, seed) => {
        // Seven consecutive messages take less time than any timeout.
        const nodes = system({
          nodes: votes.length + 1,
          role,
          inputs: [null, ...votes],
          network: { delay: uniform(0, 1) },
        });
        const wanted = votes.includes('no') ? 'abort' : 'commit';
        meet('a commit', wanted === 'commit');
        meet('an abort', wanted === 'abort');
        for (const { decided } of run(nodes, { seed }).end.nodes) expect(decided).toBe(wanted);
      }),
    );
  });

  test('reaches the same decision on all nodes once they have recovered, for any crashes and delays', () => {
    const crashes = fc.array(
      fc.record({ at: fc.integer({ min: 0, max: 40 }), recoverAfter: fc.integer({ min: 0, max: 60 }) }),
      { maxLength: 6 },
    );
    const seen = new Set<unknown>();
    fc.assert(
      fc.property(ballots, crashes, delays, fc.nat(), (votes, crashes, delay, seed) => {
        const size = votes.length + 1;
        const { end } = run(
          system({
            nodes: size,
            role,
            inputs: [null, ...votes],
            network: { delay },
            faults: { crash: crashes.slice(0, size).map((crash, node) => ({ node, ...crash })) },
          }),
          { seed },
        );
        const decided = new Set(end.nodes.flatMap(({ decisions }) => decisions));
        expect(decided.size).toBe(1);
        expect(end.nodes.every(({ decided }) => decided !== undefined)).toBe(true);
        if (votes.includes('no')) expect(decided).toEqual(new Set(['abort']));
        for (const one of decided) seen.add(one);
      }),
      { numRuns: 150 },
    );
    expect(seen.size).toBe(2);
  });

  test('decides when there are no participants', () => {
    expect(run(system({ nodes: 1, role })).end.nodes[0]?.decided).toBeDefined();
  });

  test('rejects an invalid vote', () => {
    const nodes = system({ nodes: 2, role, inputs: [null, 'maybe'] });
    expect(() => run(nodes)).toThrow(/\(vote\) of participant 1 must be one of yes, no, but is 'maybe'/);
  });

  test('rejects an invalid or unknown option', () => {
    const make = { 'two-phase commit': participant, 'commit by Paxos': commitByPaxos }[name] as (
      options: unknown,
    ) => unknown;
    expect(() => make({ timeout: -1 })).toThrow(
      /`timeout` of \w+(\(\))? must be a number of at least 0, but is -1/,
    );
    expect(() => make({ patiense: 1 })).toThrow(/no option 'patiense': it takes timeout/);
  });
});

describe('two-phase commit', () => {
  const found = (inputs: (CommitVote | null)[], faults: ExploreFaults, who = votes) =>
    explore(system({ nodes: inputs.length, role: (id) => (id === 0 ? asks : who), inputs }), {
      properties: [consistency, noVoteIsRespected(inputs), decides('abort'), decides('commit')],
      faults,
    });
  const verdicts = ({ properties }: ReturnType<typeof found>) => properties.map(({ verdict }) => verdict);

  test.each<[string, ExploreFaults]>([
    ['with any message order', {}],
    ['with any loss', { lose: 'any' }],
    ['with duplicates', { duplicate: 2 }],
    ['with two crashes and recoveries', { crash: 2, recover: 2 }],
  ])('never reaches conflicting decisions %s', (_, faults) => {
    const all = found([null, 'yes', 'yes'], faults);
    expect(all.complete).toBe(true);
    expect(verdicts(all)).toEqual(['holds', 'holds', 'found', 'found']);
    expect(verdicts(found([null, 'yes', 'no'], faults))).toEqual(['holds', 'holds', 'found', 'never']);
  });

  test('terminates without crashes, but one crash can block it', () => {
    const ends = (faults: ExploreFaults) =>
      explore(system({ nodes: 3, role: protocols['two-phase commit'] }), {
        properties: [termination],
        faults,
      }).properties[0];
    expect(ends({})?.verdict).toBe('holds');
    const blocked = ends({ crash: 1 });
    expect(blocked?.verdict).toBe('violated');
    // Every blocked participant has voted yes.
    const waiting = blocked?.run?.end.nodes.filter(
      ({ crashed, decided }) => !crashed && decided === undefined,
    );
    expect(waiting?.length).toBeGreaterThan(0);
    for (const { state } of waiting ?? []) expect(state).toMatchObject({ vote: 'yes' });
  });

  test('loses atomicity if a participant aborts on a timeout after voting yes', () => {
    const impatient = participant({ timeout: PATIENCE, onTimeout: () => 'abort' });
    const broken = found([null, 'yes'], {}, impatient);
    expect(broken.properties[0]).toMatchObject({ verdict: 'violated' });
    // The shortest counterexample is two starts, Prepare, the timeout, and the Yes that was in transit.
    expect(broken.properties[0]?.run?.events).toHaveLength(5);
    expect(broken.properties[0]?.run?.end.nodes.map(({ decided }) => decided)).toEqual(['commit', 'abort']);
  });
});

test('rejects an onTimeout result other than abort, commit or wait', () => {
  const sleepy = participant({ timeout: 1, onTimeout: () => 'sleep' as never });
  expect(() => run(system({ nodes: 2, role: sleepy }))).toThrow(
    /result of onTimeout\('Prepare'\) must be one of abort, commit, wait, but is 'sleep'/,
  );
});

describe('commit by Paxos', () => {
  test('never reaches conflicting decisions with two nodes, one round per node and up to two crashes', () => {
    const role = commitByPaxos({ timeout: PATIENCE, rounds: 1 });
    for (const [vote, committed] of [
      ['yes', 'found'],
      ['no', 'never'],
    ]) {
      const all = explore(system({ nodes: 2, role, inputs: [null, vote] }), {
        properties: [consistency, decides('abort'), decides('commit')],
        faults: { crash: 2, recover: 2 },
      });
      expect(all.complete).toBe(true);
      expect(all.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found', committed]);
    }
  });

  test('is not blocked by a coordinator crash at any moment while a majority is up', () => {
    for (const participants of [2, 3, 4]) {
      for (let afterEvents = 0; afterEvents < 15; afterEvents++) {
        const nodes = system({
          nodes: participants + 1,
          role: byPaxos,
          faults: { crash: [{ node: 0, afterEvents }] },
        });
        const decided = run(nodes)
          .end.nodes.slice(1)
          .map((one) => one.decided);
        expect(new Set(decided).size).toBe(1);
        expect(decided[0]).toMatch(/^(commit|abort)$/);
      }
    }
  });

  test('blocks if the coordinator crashes and there is only one participant', () => {
    const nodes = system({
      nodes: 2,
      role: commitByPaxos({ timeout: PATIENCE, rounds: 5 }),
      faults: { crash: [{ node: 0, afterEvents: 1 }] },
    });
    expect(run(nodes).end.nodes[1]?.decided).toBeUndefined();
  });
});
