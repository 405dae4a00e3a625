/** Repairs that differ from the generator's own, written from the safety arguments of the protocols. */
// @module-tag long
import { expect, test } from 'vitest';
import type { AnyAssignment } from '../../../dist/assignments/authoring/definition.js';
import {
  broadcastFamily,
  createBroadcastVariant,
} from '../../../dist/assignments/problems/families/consistent-broadcast.js';
import {
  createPaxosVariant,
  type PaxosChoices,
  paxosFamily,
} from '../../../dist/assignments/problems/families/paxos.js';
import {
  commitFamily,
  createCommitVariant,
} from '../../../dist/assignments/problems/families/two-phase-commit.js';
import { generateProblem } from '../../../dist/assignments/problems/generate.js';
import { defineHomework } from '../../../dist/assignments/problems/homework.js';
import { loadRoles } from '../../../dist/assignments/problems/problem.js';
import { formatDifference } from '../../../dist/assignments/problems/problem-text.js';
import {
  type ProblemFamily,
  type ProtocolVariant,
  practiceProblem,
  problemFamily,
} from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { judgeSource } from './copied-answers.js';

function fixFamily(family: ProblemFamily, variant: ProtocolVariant, fault: RegExp): ProblemFamily {
  const ideas = family.ideas.filter((idea) => fault.test(idea.fault));
  return { ...family, variant: () => variant, ideas, vocabularies: [], moves: [1, 30] };
}

const createCommit = (choices: object) =>
  createCommitVariant({ participants: 'AB', fragile: 'A', impatient: 'A', ...choices } as never);
const commitVariant = createCommit({ warns: true });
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
  peers: fixFamily(commitFamily, createCommit({ cooperates: true }), /advises another/),
  majority: fixFamily(commitFamily, createCommit({ participants: 'ABC', warns: true }), /on a majority/),
  votesTwice: fixFamily(commitFamily, createCommit({ resends: true }), /one vote twice/),
  echoesTwice: fixFamily(broadcastFamily, createBroadcastVariant({} as never), /one witness twice/),
  reportsTwice: fixFamily(
    paxosFamily,
    createPaxosVariant({ quorums: 'majority of 3', setting: 'resends' } as never),
    /one acceptor twice/,
  ),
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

type RepairCase = [string, string, keyof typeof families, string | RegExp, string];

// The release tier has the repairs with the largest searches. Each of their verdicts also has a smaller case.
test.each<RepairCase>([
  ...addForRelease<RepairCase>([
    'a retry that adds to its round',
    'right',
    'retry',
    /if \(me.round > 1\) return;\s*me.round = 3;/,
    'me.round += 2;',
  ]),
  [
    'replies in their order of arrival',
    'right',
    'retry',
    /me.heard = \[...me.heard, from\].sort\(\)/g,
    'me.heard.push(from)',
  ],
  ['an acceptor that refuses its own round', 'wrong', 'retry', 'round < me.promised', 'round <= me.promised'],
  ['a leader that never retries', 'not checked', 'retry', 'if (me.round > 1) return;', 'return;'],
  [
    'a larger quorum for one leader',
    'not checked',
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
  [
    'a participant that stays silent after a restart',
    'not checked',
    'commit',
    /if \(me.voted\) inquire.*\n.*/,
    '',
  ],
  [
    'a participant that also asks its peers',
    'not checked',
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
  ...addForRelease<RepairCase>([
    'a witness that echoes its value again',
    'not checked',
    'broadcast',
    'S || me.backed !== null',
    'S || (me.backed ?? value) !== value',
  ]),
])('a repair with %s is %s', async (_, verdict, name, old, replacement) => {
  const { problem, key } = await getProblem(name);
  const source = key.repair.replace(old, replacement);
  expect(source).not.toBe(key.repair);
  const finding = await judgeSource(problem, source);
  expect(finding.verdict, finding.message).toBe(verdict);
});

const WITHDRAWAL = "if (!me.voted) finish(me, node, 'abort');";

test.each<[string, keyof typeof families, [old: string, edited: string][]]>([
  ['accepts only the promised round', 'retry', [['round < me.promised', 'round !== me.promised']]],
  [
    'sends its No as soon as it advises another to abort',
    'peers',
    [[WITHDRAWAL, `${WITHDRAWAL} if (!me.voted) node.send(COORDINATOR, { type: 'No' });`]],
  ],
  [
    'advises another to abort, and only remembers to vote No',
    'peers',
    [
      ['voted: false,', 'voted: false, refused: false,'],
      ["['voted',", "['refused', 'voted',"],
      ["if (me.decision === 'abort') {", "if (me.decision === 'abort' || me.refused) {"],
      [
        WITHDRAWAL,
        "if (!me.voted) { me.refused = true; node.send(from, { type: 'Decision', value: 'abort' }); return; }",
      ],
    ],
  ],
  [
    'ignores the known traitor',
    'broadcast',
    [['heard.includes(from)', 'from === S || heard.includes(from)']],
  ],
])('a safe repair that %s goes to the marker, and is not said to lack a feature', async (_, name, edits) => {
  const { problem, key } = await getProblem(name);
  const source = edits.reduce((text, edit) => text.replace(...edit), key.repair);
  const { verdict, message } = await judgeSource(problem, source, false);
  expect(verdict, message).toBe('not checked');
  expect(message).toMatch(/^Agreement holds/);
  expect(problem.features.filter((text) => message.includes(text))).toEqual([]);
});

test.each([
  ['from === A', 'B'],
  ['me.votes.length >= 2 && me.votes.includes(A)', 'B'],
  ['me.votes.includes(A) && me.votes.includes(B)', 'C'],
])('a coordinator that commits if %s is wrong, because it does not wait for %s', async (condition, voter) => {
  const { problem, key } = await getProblem('majority');
  const source = key.repair.replace('me.votes.length === PARTICIPANTS.length', condition);
  expect(await judgeSource(problem, source)).toMatchObject({
    verdict: 'wrong',
    message: expect.stringContaining(`commit without the vote of ${voter}`),
  });
});

test.each<[keyof typeof families, string, string, string]>([
  [
    'votesTwice',
    'right',
    'me.votes.length === PARTICIPANTS.length',
    'PARTICIPANTS.every((p) => me.votes.includes(p))',
  ],
  ['reportsTwice', 'right', 'isInfoQuorum(me.heard)', 'isInfoQuorum([...new Set(me.heard)])'],
  ['echoesTwice', 'not checked', 'return nodes.length', 'return new Set(nodes).size'],
])(
  'counting the distinct voters of a list that keeps repetitions, in %s, is %s',
  async (name, verdict, old, edited) => {
    const { problem } = await getProblem(name);
    const finding = await judgeSource(problem, problem.source.replace(old, edited));
    expect(finding.verdict, finding.message).toBe(verdict);
    expect(finding.message).toMatch(
      verdict === 'right' ? /exhaustive search/ : /^The search cannot finish.*each voter only once/,
    );
  },
);

const ADOPTING = /const highestRound.*?\n {6}\}/s;
const WRONG_ADOPTIONS = [
  'if (accepted !== null && (me.highest === null || accepted.round < me.highest.round)) me.highest = accepted;',
  'if (accepted !== null) me.highest = accepted;',
  'me.highest ??= accepted;',
];

type AdoptionCase = [PaxosChoices['quorums'], PaxosChoices['setting'], RegExp, boolean];

test.each<AdoptionCase>([
  ['majority of 3', 'restarts', /each report/, false],
  ['majority of 3', 'retries', /by its arrival/, false],
  ['3, then 2 of 4', 'restarts', /each report/, true],
  ...addForRelease<AdoptionCase>(
    ['majority of 3', 'resends', /below its promise/, false],
    ['majority of 4', 'resends', /each report/, true],
    ['2, then 3 of 4', 'resends', /each report/, true],
    ['weighted', 'restarts', /each report/, true],
    ['grid', 'restarts', /each report/, true],
  ),
])(
  'a Paxos leader that adopts the lowest round, or the last or first report, does not pass with %s, %s and the fault %s',
  async (quorums, setting, fault, skips) => {
    const variant = createPaxosVariant({
      quorums,
      setting,
      skips,
      announces: !skips,
      rejects: false,
      fragile: 'A',
    });
    const { problem, key } = await generateProblem(fixFamily(paxosFamily, variant, fault), 'fixed');
    for (const rule of WRONG_ADOPTIONS) {
      const { verdict, message } = await judgeSource(problem, key.repair.replace(ADOPTING, rule));
      expect(verdict, rule).toBe(setting === 'retries' ? 'wrong' : 'not checked');
      if (setting !== 'retries')
        expect(message).toMatch(/leader 3.*must carry '?coffee.*yours carries '?tea/);
    }
  },
);

test.each([false, true])(
  'a fault in adopting a report is not planted where one acceptance is a quorum, so that every rule is right (skips: %s)',
  async (skips) => {
    const variant = createPaxosVariant({
      quorums: 'all, then 1 of 3',
      setting: 'restarts',
      fragile: 'A',
      skips,
    } as never);
    const family = { ...fixFamily(paxosFamily, variant, /each report/), moves: paxosFamily.moves };
    await expect(generateProblem(family, '')).rejects.toThrow(/No variant suits/);
  },
);

test.each(['node.id === 0 ? 1 : 2', '10 * node.id + 5', '[[1], [2]][node.id][0]'])(
  'a Paxos repair whose rounds are %s is right, whether or not it suits a third leader',
  async (round) => {
    const { problem, key } = await getProblem('reportsTwice');
    const finding = await judgeSource(problem, key.repair.replace('node.id + 1', round));
    expect(finding.verdict, finding.message).toBe('right');
  },
);

test('a log in the state does not hide the fault of an unchanged protocol', async () => {
  const { problem } = await getProblem('commit');
  const source = problem.source
    .replace('voted: false,', 'voted: false, log: [],')
    .replace('Prepare(me, message, from, node) {', "$& me.log.push('got', 'Prepare', 'from', from, 'now');");
  expect(await judgeSource(problem, source)).toMatchObject({ verdict: 'wrong', property: 'agreement' });
});

test('the run that leads to a failed assertion is withheld too', async () => {
  const { problem } = await getProblem('commit');
  const source = problem.source.replace(
    'function finish(me: Participant, node: Node, value: Choice) {',
    "$& if ((me.decision ?? value) !== value) throw new Error('reversed');",
  );
  expect(await judgeSource(problem, source)).toMatchObject({
    verdict: 'wrong shape',
    run: expect.anything(),
  });
  const withheld = await judgeSource(problem, source, false);
  expect(withheld.message).toMatch(/reversed.*could answer part \(a\)/s);
  expect(withheld).not.toHaveProperty('run');
});

test('a repair that counts every repetition of a traitor is told to ignore them', async () => {
  const { problem, key } = await getProblem('echoesTwice');
  const source = key.repair
    .replace('finished: false', 'finished: false, seen: 0')
    .replace('const heard', 'me.seen++; const heard');
  expect(await judgeSource(problem, source)).toMatchObject({
    verdict: 'not checked',
    message: expect.stringContaining('Ignore a repeated message'),
  });
});

test('a diff shows each change with its context, and ignores indentation and line endings', () => {
  const before = [...'abcdefghijkl'];
  const after = ['A', ...'bcdefghijkl', 'm'].map((line) => `${line === 'f' ? '  ' : ''}${line}`);
  expect(
    formatDifference(before.join('\n'), after.join('\r\n'))
      .split('\n')
      .map((line) => line.trim()),
  ).toEqual(['- a', '+ A', ...'bcd…jkl', '+ m']);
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

test("a homework's notebook shows the counterexample once the check of the break has passed", async () => {
  const { problem, key } = await getProblem('commit');
  const [checkBreak, checkRepair] = defineHomework('revealed', problem) as AnyAssignment[];
  checkBreak?.(key.script.slice(0, -1));
  expect(checkRepair?.(loadRoles(problem))).not.toHaveProperty('run');
  checkBreak?.(key.script);
  expect(checkRepair?.(loadRoles(problem))).toHaveProperty('run');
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
    'a voter that is no node',
    { variant: () => ({ ...commitVariant, unanimity: { value: 'commit', voters: ['Z'] } }) },
    /name of a node/,
  ],
  [
    'an impossible feature',
    { variant: () => ({ ...commitVariant, features: [{ text: 'a', script: ['A -> B: Yes'] }] }) },
    /cannot follow/,
  ],
])('a family with %s is refused', async (_, change, error) => {
  await expect(practiceProblem(problemFamily({ ...families.commit, ...change }), 1)).rejects.toThrow(error);
});

test("a classmate's variant with one more timer does not pass", async () => {
  const { source } = createCommitVariant({
    participants: 'AB',
    impatient: 'A',
    warns: true,
    volunteers: true,
  } as never);
  const { problem } = await getProblem('commit');
  expect((await judgeSource(problem, source)).message).toContain("adds the timer 'workDone'");
});
