/*
 * A quick subset. test/grading/workbook-labs.test.ts grades one solution to each stage, and `npm run bench -- labs` runs
 * every solution and every mistake.
 */
// @module-tag long
import { expect, test } from 'vitest';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import * as library from '../../../src/index.js';
import { gradeSources } from '../../grading/grade-sources.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { buildCell, evaluateCell, PAXOS_SOLUTIONS, STORE_STAGES, type Stage, WARM_UPS } from './answers.js';
import { MISTAKES } from './mistakes.js';

const { check, replay } = library;

const checkStage = (stage: Stage | 'paxosBasic' | 'paxosStore', cell: string) =>
  check[stage](evaluateCell(cell, library));

const importAll = `import { decide, paxosNode, raftNode, role, send, todo, together } from 'quorumlab';\n`;

test.each(chooseByTier({ ci: PAXOS_SOLUTIONS.slice(0, 2), release: [...PAXOS_SOLUTIONS] }))(
  'the reference solution "%s" passes the first warm-up',
  (name) => {
    expect(checkStage('warmUpBasic', buildCell(name))).toMatchObject({ verdict: 'right', of: 0 });
  },
);

test('a solution passes the warm-up on safety, whose feedback says which searches were exhaustive', () => {
  const { verdict, details } = checkStage('warmUpSafety', buildCell('classic-paxos'));
  expect(verdict).toBe('right');
  for (const extent of ['an exhaustive search', 'not exhaustive']) expect(details?.join()).toContain(extent);
});

test('the stages of the earlier edition keep their points', () => {
  const stages = ['paxosBasic', 'paxosSafety', 'paxosRecovery', 'paxosLiveness', 'paxosStore'] as const;
  const stub = evaluateCell(answerWith('todo()'), library);
  expect(stages.map((stage) => check[stage](stub).of)).toEqual([3, 5, 3, 4, 6]);
  expect(checkStage('paxosBasic', buildCell('classic-paxos')).points).toBe(3);
});

test('a correct store earns the 6 points of the earlier edition', () => {
  expect(checkStage('paxosStore', buildCell('multi-paxos-store'))).toMatchObject({
    verdict: 'right',
    points: 6,
  });
});

test('the edits that inject each test bug change the source of its reference solution', () => {
  for (const { solution, edits } of MISTAKES)
    expect(buildCell(solution, edits)).not.toBe(buildCell(solution));
});

const QUICK = [
  'waits for every acceptor',
  'takes half for a majority',
  'proposes a constant',
  'accepts without raising the promise',
  'reuses a ballot after a restart',
  'never retries',
  'always waits ten seconds',
  'reads from a stale leader',
  'applies a retried call twice',
  // Further bugs that violate the same properties.
  ...addForRelease(
    'relies on node 0',
    'counts a stale promise',
    'forgets what it accepted',
    'starts each round from a timer, and forgets its promise',
    'starts each round from a timer, and forgets its attempts',
    'forgets the promises of its slots',
    'counts a reply for an earlier slot',
  ),
];

test.each(QUICK)('a solution with the bug "%s" fails, and gets a replayable counterexample', (name) => {
  const { stage, property, solution, edits } = MISTAKES.find(
    (one) => one.name === name,
  ) as (typeof MISTAKES)[number];
  const feedback = checkStage(stage, buildCell(solution, edits));
  expect(feedback).toMatchObject({ verdict: property === 'quorum' ? 'known mistake' : 'wrong', property });
  expect(feedback.points).toBeLessThan(Math.max(1, feedback.of));
  const witness = feedback.witness as NonNullable<typeof feedback.witness>;
  expect(witness.property.holds(replay(witness.system, witness.moves).end, witness.system)).toBe(false);
  expect(() => feedback.play()).not.toThrow();
  if (property === 'linearizable')
    expect(feedback.message).toMatch(/No order of the calls .* gives '.*' for client/);
});

const answerWith = (result: string): string =>
  `${importAll}const myPaxos = role({ start: () => ({}), on: { Request: (me, { value }) => ${result}, Call: (me) => ${result.includes('todo') ? result : 'me'} } });`;

test.each([...WARM_UPS, ...STORE_STAGES])(
  '%s does not pass a stub, an idle node or a node that decides alone',
  (stage) => {
    expect(checkStage(stage, answerWith('todo()'))).toMatchObject({ verdict: 'not started', points: 0 });
    for (const result of stage.startsWith('warmUp') ? ['me', '[me, decide(value)]'] : ['me'])
      expect(checkStage(stage, answerWith(result))).toMatchObject({ verdict: 'wrong', points: 0 });
  },
);

const WRAPPED = `${importAll}
const adapter = role({ start: () => ({}), on: { Request: (me, { value }, _, { id }) => [me, send(id, { type: 'Propose', value })], Call: (me) => me } });
const myPaxos = together({ adapter, inner: paxosNode({ timeout: 10 }) });`;

test("every lab stage detects a submission that wraps the library's own Paxos or Raft", () => {
  for (const stage of WARM_UPS) expect(checkStage(stage, WRAPPED).message).toContain("library's protocols");
  for (const stage of STORE_STAGES)
    expect(checkStage(stage, WRAPPED.replace('paxosNode({ timeout: 10 })', 'raftNode()')).message).toContain(
      "library's protocols",
    );
});

test('the grader returns the same verdicts as the notebook check', async () => {
  const grader = { grade: (job: Parameters<typeof runNotebook>[0]) => runNotebook(job) };
  for (const cell of [WRAPPED, ...addForRelease(buildCell('classic-paxos'))]) {
    const { verdict, points, message } = checkStage('paxosBasic', cell);
    const grades = await gradeSources([cell, 'check.paxosBasic(myPaxos);'], {}, grader);
    // The other stages go to the teacher, because their checks are missing.
    const first = grades.filter(({ id }) => id === 'paxosBasic');
    expect(first).toMatchObject([{ verdict, points, message }]);
  }
});

const WARM_UP_CELL = `import { check } from 'quorumlab';
const endless = role({ start() { for (;;); }, on: { Request: (me) => me } });
const countMarkers = (nodes: number) => nodes * (nodes - 1);
check.warmUpBasic(endless);`;

test('the grader skips a warm-up without points, but keeps the definitions of its cell', async () => {
  const cells = [
    importAll + WARM_UP_CELL,
    'check.allRecorded((nodes: number, loss: number) => (1 - loss) ** countMarkers(nodes));',
  ];
  expect(await gradeSources(cells)).toMatchObject([{ id: 'allRecorded', verdict: 'right' }]);
});

test('the grader runs a warm-up to which the course gives points', async () => {
  const course = { program: '', points: { warmUpBasic: 2 } };
  const cells = [answerWith('me'), "import { check } from 'quorumlab';\ncheck.warmUpBasic(myPaxos);"];
  expect(await gradeSources(cells, { course })).toMatchObject([
    { id: 'warmUpBasic', verdict: 'wrong', of: 2 },
  ]);
});

test('the grader awards the partial credit of a stage', async () => {
  const grader = { grade: (job: Parameters<typeof runNotebook>[0]) => runNotebook(job) };
  const store = buildCell('per-slot-store', [
    [
      'Call(me, { command }, _, self) {',
      "Call(me, { command }, _, self) { if (command.op === 'get') return [me, reply(execute(emptyMachine, command), command)];",
    ],
  ]);
  const cells = [store, "import { check } from 'quorumlab';\ncheck.storeFailover(myStore);"];
  expect(await gradeSources(cells, {}, grader)).toMatchObject([{ verdict: 'wrong', points: 2, of: 3 }]);
});
