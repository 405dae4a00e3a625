/** Repairs that differ from the generator's own, written from the safety arguments of the protocols. */
import { expect, test } from 'vitest';
import {
  broadcastFamily,
  createBroadcastVariant,
} from '../../../dist/assignments/problems/families/consistent-broadcast.js';
import { createPaxosVariant, paxosFamily } from '../../../dist/assignments/problems/families/paxos.js';
import {
  commitFamily,
  createCommitVariant,
} from '../../../dist/assignments/problems/families/two-phase-commit.js';
import { generateProblem } from '../../../dist/assignments/problems/generate.js';
import {
  type ProblemFamily,
  type ProtocolVariant,
  practiceProblem,
  problemFamily,
} from '../../../dist/index.js';
import { judgeSource } from './copied-answers.js';

function fixFamily(family: ProblemFamily, variant: ProtocolVariant, fault: RegExp): ProblemFamily {
  const ideas = family.ideas.filter((idea) => fault.test(idea.fault));
  return { ...family, variant: () => variant, ideas, vocabularies: [], moves: [1, 30] };
}

const commitVariant = createCommitVariant({
  participants: 'AB',
  fragile: 'A',
  impatient: 'A',
  warns: true,
} as never);
const families = {
  retry: fixFamily(
    paxosFamily,
    createPaxosVariant({ quorums: 'majority of 3', setting: 'retries', announces: true } as never),
    /below its promise/,
  ),
  quorums: fixFamily(
    paxosFamily,
    createPaxosVariant({
      quorums: '3, then 2 of 4',
      setting: 'restarts',
      fragile: 'A',
      skips: true,
    } as never),
    /intersect/,
  ),
  commit: fixFamily(commitFamily, commitVariant, /vote does not survive/),
  broadcast: fixFamily(
    broadcastFamily,
    createBroadcastVariant({ witness: 'A', fallback: 'attack', defaults: true } as never),
    /second Initial/,
  ),
};
const problems = new Map<string, ReturnType<typeof generateProblem>>();
function getProblem(name: keyof typeof families) {
  const problem = problems.get(name) ?? generateProblem(families[name], 'fixed');
  problems.set(name, problem);
  return problem;
}

test.each<[string, string, keyof typeof families, string | RegExp, string]>([
  [
    'a retry that adds to its round',
    'right',
    'retry',
    /if \(me.round > 1\) return;\s*me.round = 3;/,
    'me.round += 2;',
  ],
  [
    'replies in their order of arrival',
    'right',
    'retry',
    /me.heard = \[...me.heard, from\].sort\(\)/g,
    'me.heard.push(from)',
  ],
  ['an acceptor that refuses its own round', 'wrong', 'retry', 'round < me.promised', 'round <= me.promised'],
  ['a leader that never retries', 'wrong', 'retry', 'if (me.round > 1) return;', 'return;'],
  [
    'a larger quorum for one leader',
    'wrong',
    'retry',
    '!isAcceptQuorum(me.heard)',
    'me.heard.length < 3 - node.id',
  ],
  ['majorities in both phases', 'right', 'quorums', 'length >= 2', 'length >= 3'],
  [
    'a participant that asks after every restart',
    'right',
    'commit',
    /if \(me.voted\) inquire.*\n.*/,
    'inquire(me, node);',
  ],
  ['a participant that stays silent after a restart', 'wrong', 'commit', /if \(me.voted\) inquire.*\n.*/, ''],
  [
    'a participant that also asks its peers',
    'wrong',
    'commit',
    "node.send(COORDINATOR, { type: 'Inquire' })",
    "node.broadcast({ type: 'Inquire' })",
  ],
  [
    'one vote per witness and value',
    'right',
    'broadcast',
    'heard.includes(from)',
    'me.votes[value].includes(from)',
  ],
  [
    'a witness that echoes its value again',
    'right',
    'broadcast',
    'S || me.backed !== null',
    'S || (me.backed ?? value) !== value',
  ],
  [
    'a receiver that ignores the known traitor',
    'wrong',
    'broadcast',
    'heard.includes(from)',
    'from === S || heard.includes(from)',
  ],
])('a repair with %s is %s', async (_, verdict, name, old, replacement) => {
  const { problem, key } = await getProblem(name);
  const source = key.repair.replace(old, replacement);
  expect(source).not.toBe(key.repair);
  const finding = await judgeSource(problem, source);
  expect(finding.verdict, finding.message).toBe(verdict);
});

test('the counterexample to an unchanged protocol is shown in practice, and withheld in homework', async () => {
  const { problem } = await getProblem('commit');
  expect(await judgeSource(problem, problem.source)).toHaveProperty('run');
  expect(Object.keys(await judgeSource(problem, problem.source, false)).sort()).toEqual([
    'message',
    'property',
    'verdict',
  ]);
});

test('a number selects a practice problem, whose break must keep to the model', async () => {
  const problem = await practiceProblem('commit', 5);
  expect((await practiceProblem('commit', 5)).source).toBe(problem.source);
  expect((await practiceProblem('commit', 6)).source).not.toBe(problem.source);
  expect(problem.checkBreak(problem.play().script).verdict).toBe('not started');
  expect(problem.checkBreak([...problem.solution().script, 'A, B crashes']).message).toMatch(/The model/);
});

test.each<[string, Partial<ProblemFamily>, RegExp]>([
  [
    'an edit that fits nothing',
    { ideas: [{ fault: 'a', effect: 'b', edits: [['absent', '']] }] },
    /exactly once/,
  ],
  [
    'a harmless edit',
    { ideas: [{ fault: 'a', effect: 'b', edits: [['15', '16']] }] },
    /does not violate agreement/,
  ],
  ['breaks of another length', { moves: [20, 30] }, /the break has \d moves/],
  [
    'a variant that is not correct',
    { variant: () => ({ ...commitVariant, values: ['commit'] }) },
    /even without a fault.*validity/,
  ],
  [
    'an impossible feature',
    { variant: () => ({ ...commitVariant, features: [{ text: 'a', script: ['A -> B: Yes'] }] }) },
    /cannot follow/,
  ],
])('a family with %s is refused', async (_, change, error) => {
  await expect(practiceProblem(problemFamily({ ...families.commit, ...change }), 1)).rejects.toThrow(error);
});

test("a classmate's variant with one more timer is no repair", async () => {
  const { source } = createCommitVariant({
    participants: 'AB',
    impatient: 'A',
    warns: true,
    volunteers: true,
  } as never);
  const { problem } = await getProblem('commit');
  expect((await judgeSource(problem, source)).message).toContain("adds the timer 'workDone'");
});
