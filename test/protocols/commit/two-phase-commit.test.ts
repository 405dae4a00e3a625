import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { run } from '../../../src/engines/simulate/run.js';
import type { ExploreFaults } from '../../../src/engines/state-space/fault-rules.js';
import { always, consistency, decides, termination } from '../../../src/engines/state-space/properties.js';
import { type Delay, exponential, uniform } from '../../../src/model/network.js';
import { system } from '../../../src/model/system.js';
import { commitByPaxos } from '../../../src/protocols/commit/commit-by-paxos.js';
import { type CommitVote, coordinator, participant } from '../../../src/protocols/commit/two-phase-commit.js';

const PATIENCE = 10;
const [asks, votes] = [coordinator({ timeout: PATIENCE }), participant({ timeout: PATIENCE })];
const byPaxos = commitByPaxos({ timeout: PATIENCE });

const protocols = {
  'two-phase commit': (id: number) => (id === 0 ? asks : votes),
  'commit by Paxos': () => byPaxos,
};

/** Nobody commits unless all have said yes. */
const respectful = (inputs: readonly (CommitVote | null)[]) =>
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
  test('all commit where all say yes in time, and else all abort', () => {
    fc.assert(
      fc.property(ballots, fc.nat(), (votes, seed) => {
        // Seven messages, one after the other, take less than any timeout.
        const nodes = system({
          nodes: votes.length + 1,
          role,
          inputs: [null, ...votes],
          network: { delay: uniform(0, 1) },
        });
        const wanted = votes.includes('no') ? 'abort' : 'commit';
        for (const { decided } of run(nodes, { seed }).end.nodes) expect(decided).toBe(wanted);
      }),
    );
  });

  test('whoever crashes, and whatever the delays: all do the same, and all do something once all are back', () => {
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

  test('a coordinator whom nobody can contradict decides', () => {
    expect(run(system({ nodes: 1, role })).end.nodes[0]?.decided).toBeDefined();
  });

  test('refuses a vote that is none', () => {
    const nodes = system({ nodes: 2, role, inputs: [null, 'maybe'] });
    expect(() => run(nodes)).toThrow(/\(vote\) of participant 1 must be one of yes, no, but is 'maybe'/);
  });

  test('refuses an option that is none', () => {
    const make = { 'two-phase commit': participant, 'commit by Paxos': commitByPaxos }[name] as (
      options: unknown,
    ) => unknown;
    expect(() => make({ timeout: -1 })).toThrow(
      /`timeout` of \w+(\(\))? must be a number of at least 0, but is -1/,
    );
    expect(() => make({ patiense: 1 })).toThrow(/no option 'patiense': it takes timeout/);
  });
});

describe('two-phase commit, explored', () => {
  const found = (inputs: (CommitVote | null)[], faults: ExploreFaults, who = votes) =>
    explore(system({ nodes: inputs.length, role: (id) => (id === 0 ? asks : who), inputs }), {
      properties: [consistency, respectful(inputs), decides('abort'), decides('commit')],
      faults,
    });
  const verdicts = ({ properties }: ReturnType<typeof found>) => properties.map(({ verdict }) => verdict);

  test.each<[string, ExploreFaults]>([
    ['in any order', {}],
    ['with any loss', { lose: 'any' }],
    ['with duplicates', { duplicate: 2 }],
    ['with two crashes, and both come back', { crash: 2, recover: 2 }],
  ])('never do two nodes do different things, %s', (_, faults) => {
    const all = found([null, 'yes', 'yes'], faults);
    expect(all.complete).toBe(true);
    expect(verdicts(all)).toEqual(['holds', 'holds', 'found', 'found']);
    expect(verdicts(found([null, 'yes', 'no'], faults))).toEqual(['holds', 'holds', 'found', 'never']);
  });

  test('it ends while nobody crashes; one crash can block it', () => {
    const ends = (faults: ExploreFaults) =>
      explore(system({ nodes: 3, role: protocols['two-phase commit'] }), {
        properties: [termination],
        faults,
      }).properties[0];
    expect(ends({})?.verdict).toBe('holds');
    const blocked = ends({ crash: 1 });
    expect(blocked?.verdict).toBe('violated');
    // Whoever is blocked has said yes.
    const waiting = blocked?.run?.end.nodes.filter(
      ({ crashed, decided }) => !crashed && decided === undefined,
    );
    expect(waiting?.length).toBeGreaterThan(0);
    for (const { state } of waiting ?? []) expect(state).toMatchObject({ vote: 'yes' });
  });

  test('an impatient participant, who aborts although it has said yes, breaks it', () => {
    const impatient = participant({ timeout: PATIENCE, onTimeout: () => 'abort' });
    const broken = found([null, 'yes'], {}, impatient);
    expect(broken.properties[0]).toMatchObject({ verdict: 'violated' });
    // Two starts, Prepare, the timeout, and the Yes that was under way: without one of them nobody decides, or both the same.
    expect(broken.properties[0]?.run?.events).toHaveLength(5);
    expect(broken.properties[0]?.run?.end.nodes.map(({ decided }) => decided)).toEqual(['commit', 'abort']);
  });
});

test('what a node does by itself has to be one of three things', () => {
  const sleepy = participant({ timeout: 1, onTimeout: () => 'sleep' as never });
  expect(() => run(system({ nodes: 2, role: sleepy }))).toThrow(
    /result of onTimeout\('Prepare'\) must be one of abort, commit, wait, but is 'sleep'/,
  );
});

describe('commit by Paxos', () => {
  test('explored, of two nodes with a round each, and two crashes: never do they do different things', () => {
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

  test('is not blocked by a coordinator that crashes, at any moment, while more than half are up', () => {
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

  test('of a coordinator and one participant neither is a majority', () => {
    const nodes = system({
      nodes: 2,
      role: commitByPaxos({ timeout: PATIENCE, rounds: 5 }),
      faults: { crash: [{ node: 0, afterEvents: 1 }] },
    });
    expect(run(nodes).end.nodes[1]?.decided).toBeUndefined();
  });
});
