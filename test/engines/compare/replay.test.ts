// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  bracha,
  type ComparisonResult,
  commit,
  compare,
  decisionsIn,
  explain,
  machine,
  oralMessages,
  paxos,
  phaseKing,
  type Run,
  raft,
  run,
  signedMessages,
  spaceTime,
  system,
  twoGenerals,
} from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { announce, captureWarnings, textbookBenOr, voter } from './protocols.js';

const TRIALS = 12;
const replayAll = (row: ComparisonResult) =>
  Array.from({ length: TRIALS }, (_, trial) => run(row, { trial }));
const countLoyalMessages = ({ messages, byzantine }: Run) =>
  messages.filter(({ from }) => !byzantine.includes(from)).length;
const haveAllDecided = ({ end }: Run) =>
  end.nodes.every((node) => node.byzantine || node.crashed || node.decided !== undefined);

describe('the replayed trials of a row add up to its results', () => {
  const vote = ({ nodes }: { nodes: number }) => system({ nodes, role: voter, inputs: Array(nodes).fill(1) });
  test.each([
    ['a machine', announce(), { nodes: 4, crashed: [0, 1], loss: [0.1, 0.4] }],
    [
      'a machine with traitors',
      vote,
      {
        nodes: chooseByTier({ ci: 3, release: 5 }),
        traitors: [0, 1],
        strategy: ['strongest', 'silent', 'random'],
        loss: [0, 0.2],
      },
    ],
    ['the phase king', phaseKing, { nodes: 5, traitors: 1, down: [0, 1], loss: 0.1 }],
    ['two-phase commit', commit, { nodes: 4, loss: 0.2, crash: 0.3 }],
  ])('%s', (_, protocol, grid) => {
    captureWarnings();
    const rows = compare(protocol, grid, {
      trials: TRIALS,
      seed: 3,
      plans: chooseByTier({ ci: 3, release: 8 }),
      limits: { steps: 2_000 },
    });
    for (const row of rows) {
      const runs = replayAll(row);
      // Judged from the recorded ends, and not from the verdicts that the replay carries.
      const disagreeing = runs.filter(({ end }) => decisionsIn(end).length > 1);
      expect(disagreeing.every(({ outcomes }) => outcomes.unsafe)).toBe(true);
      expect(runs.filter(({ outcomes }) => outcomes.success).every(haveAllDecided)).toBe(true);
      expect(runs.filter(({ outcomes }) => outcomes.success).length).toBe(row.success.count);
      expect(runs.filter(({ outcomes }) => outcomes.unsafe).length).toBe(row.unsafe.count);
      expect(runs.reduce((sum, one) => sum + countLoyalMessages(one), 0) / TRIALS).toBeCloseTo(
        row.messages.mean,
        9,
      );
    }
    expect(rows.some(({ success }) => success.count > 0 && success.count < TRIALS)).toBe(true);
  });
});

test('a row replays an unsafe trial if it has one, or else a failed one, also after filtering and copying', () => {
  const rows = compare({ twoGenerals }, { messages: 3, loss: [0, 0.5] }, { trials: 50 });
  const [lossy] = rows.filter(({ loss }) => loss > 0).map((row) => ({ ...row, note: 1 }));
  expect(run(lossy!).end.nodes.filter(({ decided }) => decided === 'attack')).toHaveLength(1);
  expect(run(rows[0]!)).toMatchObject({ trial: 0, outcomes: { success: true, both: true } });

  const failed = run(compare(paxos, { loss: 0.3 })[0]!);
  expect(failed.end.nodes[0]!.decided).toBeUndefined();
  expect(failed.outcomes).toEqual({ success: false, unsafe: false, undecided: true });
});

test.each([
  ['oral messages', oralMessages, { nodes: 3, depth: 1 }],
  ['signed messages', signedMessages, { nodes: 3, depth: 0 }],
  ["Bracha's broadcast", bracha, { nodes: 3, depth: 0 }],
])('the attack on %s is replayed with its lies', (_, protocol, grid) => {
  const [row] = compare(protocol, { ...grid, traitors: 1 }, { trials: 20 });
  const replayed = run(row!);
  const [traitor] = replayed.byzantine;
  const story = explain(row!);
  expect(row!.success.rate).toBe(0);
  expect(story.opening).toContain(`Node ${traitor} is a traitor`);
  const lies = replayed.messages.filter(({ from }) => from === traitor);
  expect(story.highlighted.filter((i) => story.lines[i]!.includes('a traitor, sends')).length > 0).toBe(
    lies.length > 0,
  );
  expect(spaceTime(row!).data).toEqual(spaceTime(replayed).data);
});

test('lies and losses are highlighted, and nothing else', () => {
  const [row] = compare(oralMessages, { nodes: 4, traitors: 1, loss: 0.2 }, { trials: 20, plans: 8 });
  const replayed = run(row!);
  const [traitor] = replayed.byzantine;
  const numbers = replayed.messages
    .filter(({ lost, from, to }) => (lost && to !== traitor) || from === traitor)
    .map(({ number }) => number);
  expect(replayed.messages.some(({ lost }) => lost)).toBe(true);
  expect(spaceTime(row!).data).toEqual(spaceTime(replayed, { highlight: numbers }).data);
  expect(spaceTime(row!).data).not.toEqual(spaceTime(replayed, { highlight: [] }).data);

  const { lines, highlighted } = explain(row!);
  const isFaulty = (line: string) =>
    new RegExp(
      `(?<!to node ${traitor} is )lost\\.$|a traitor, sends|receives .* from node ${traitor}\\b`,
    ).test(line);
  expect(highlighted).toEqual(lines.flatMap((line, i) => (isFaulty(line) ? i : [])));
});

test('a run that was ended early, or at its deadline, says when', () => {
  const early = run(compare(textbookBenOr(), {}, { trials: 2 })[0]!);
  expect([early.finished, early.stoppedAt, haveAllDecided(early)]).toEqual([
    true,
    early.events.at(-1)!.time,
    true,
  ]);
  expect(run(compare(raft, { within: 400 }, { trials: 2 })[0]!).stoppedAt).toBe(400);
});

test('what cannot be replayed is refused', () => {
  const rows = compare(paxos, { loss: 0.5 }, { trials: 10 });
  expect(() => run(rows as never)).toThrow(/one row of compare\(\), but was given a list/);
  expect(() => explain(JSON.parse(JSON.stringify(rows[0])))).toThrow(/loaded from a file/);
  expect(() => run(rows[0]!, { trial: 10 })).toThrow(/from 0 to 9/);
  expect(() => run(rows[0]!, { seed: 2 })).toThrow(/seed/);
});

test('a replay is refused once the protocol has changed behind its row', () => {
  captureWarnings();
  const settings = { decides: false };
  const role = machine({
    state: () => ({}),
    start: (_, node) => (settings.decides ? node.decide(1) : undefined),
  });
  const [row] = compare(system({ nodes: 2, role }), {});
  settings.decides = true;
  expect(() => run(row!)).toThrow(/no longer ends as it did/);
});
