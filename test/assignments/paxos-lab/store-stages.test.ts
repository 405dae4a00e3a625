/* What separates the graded stages, and what earns nothing in any of them. */
// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../dist/index.js';
import { displaySymbol } from '../../../dist/jupyter/display.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { chooseByTier } from '../../support/release-tier.js';
import { buildCell, type Edit, evaluateCell, STORE_STAGES } from './answers.js';
import { COMPACTING_DESIGNS } from './compacting-designs.js';
import { type Command, emptyMachine, execute, type Machine, toReply } from './solutions/state-machine.js';

const { check, raftNode, replay, role, run, sample, setTimer, storeCluster, together } = library;
type AnyRole = library.AnyRole;
type Call = { type: 'Call'; command: Command };

const build = (edits: readonly Edit[] = []): AnyRole =>
  evaluateCell(buildCell('snapshot-store', edits), library);
const { singleServer } = await evaluateCells('lab-1', ['singleServer']);
const { logAcceptor, logLeader, fillGaps } = await evaluateCells('07c', [
  'logAcceptor',
  'logLeader',
  'fillGaps',
]);

/** Connects the log of notebook 07c to the clients and to a correct state machine. A server leads once it has a call. */
function connectPrintedLog(): AnyRole {
  const printed = logLeader(null, fillGaps);
  const leader: AnyRole = {
    ...printed,
    start: (self) => printed.start({ ...self, input: [] }),
    on: {
      ...printed.on,
      Call: (me: { waiting: string[]; reports: object }, { command }: Call) => [
        { ...me, waiting: [...me.waiting, JSON.stringify(command, Object.keys(command).sort())] },
        setTimer(Object.keys(me.reports).length < 2 ? 'lead' : 'command', 0),
      ],
    },
  };
  type Replica = { chosen: Record<number, string>; next: number; store: Machine };
  type Message = { type: 'Success'; slot: number; value: string } | ReturnType<typeof toReply>;
  const replica = library.machine<Replica, Message>({
    state: () => ({ chosen: {}, next: 1, store: emptyMachine }),
    on: {
      Success(me, { slot, value }, _, node) {
        for (me.chosen[slot] = value; me.next in me.chosen; me.next++) {
          if (me.chosen[me.next] === 'no-op') continue;
          const command: Command = JSON.parse(me.chosen[me.next]!);
          me.store = execute(me.store, command);
          node.send(command.client, toReply(me.store, command));
        }
      },
    },
  });
  return together({ acceptor: logAcceptor, leader, replica });
}

test.each([
  ["the lab's single server", singleServer(true)],
  ['the log that notebook 07c prints', connectPrintedLog()],
])('%s serves clients while nothing fails, but earns no points', (_, store) => {
  expect(run(storeCluster(store)).outcomes.success).toBe(true);
  // The stages after the first all start with the same checks, which these stores fail.
  for (const stage of STORE_STAGES.slice(0, chooseByTier({ ci: 2, release: Infinity })))
    expect(check[stage](store)).toMatchObject({ verdict: 'wrong', points: 0 });
});

test.each(STORE_STAGES)('a correct store passes the stage %s', (stage) => {
  expect(check[stage](build()).verdict).toBe('right');
});

test("a correct store with all the names of the library's Raft is left to the teacher", () => {
  const [raft, own]: [AnyRole, AnyRole] = [raftNode(), build()];
  const similar: AnyRole = {
    ...own,
    start(self) {
      const [state, ...actions] = [own.start(self)].flat();
      return [{ ...raft.start(self)[0], ...state }, ...actions];
    },
    on: { ...raft.on, ...own.on },
  };
  expect(check.storeFailover(similar)).toMatchObject({
    verdict: 'not checked',
    points: 0,
    message: expect.stringContaining("library's Raft"),
  });
});

test('a store without stable storage passes the first stage, and fails the stage on restarts', () => {
  const store = build([["stable: ['promised', 'accepted', 'snapshot'],", '']]);
  expect(check.storeFailover(store)).toMatchObject({ verdict: 'right', points: 3 });
  expect(check.storeRecovery(store)).toMatchObject({ points: 0, property: 'linearizable' });
});

test.each([
  ['keeps the acceptors of old slots', 'bounded state', /largest field is `instances`/],
  ['installs an older snapshot', 'linearizable', /server \d crashed/],
])('a store that %s fails the stage on compaction, with a replayable run', (mistake, property, message) => {
  const { solution, edits, mistakes } = COMPACTING_DESIGNS[1]!;
  const cell = buildCell(solution, [...edits, ...mistakes[mistake]!]);
  const feedback = check.storeCompaction(evaluateCell(cell, library));
  expect(feedback).toMatchObject({ verdict: 'wrong', property, message: expect.stringMatching(message) });
  if (property === 'bounded state') expect(feedback.points).toBe(0);
  const { system, moves, property: violated } = feedback.witness!;
  expect(violated.holds(replay(system, moves).end, system)).toBe(false);
  expect(() => feedback.play()).not.toThrow();
});

const READS_LOCALLY: Edit = [
  'const { store } = me.executed;',
  `const { store } = me.executed;
  if (command.op === 'get') return node.send(command.client, toReply(execute(store, command), command));`,
];

test('a store that answers a get from its own copy keeps the credit for its writes in every stage', {
  tags: ['release'],
}, () => {
  const store = build([READS_LOCALLY]);
  const results = STORE_STAGES.map((stage) => check[stage](store));
  expect(results.map(({ verdict }) => verdict)).toEqual(STORE_STAGES.map(() => 'wrong'));
  expect(results.map(({ points }) => points)).toEqual([2, 4, 2, 4]);
  expect(results[2]!.message).toContain("partial credit for 'durable writes'");
});

test('a store whose gets are still todo() earns the same credit, and the feedback names the handler', () => {
  const [line] = READS_LOCALLY;
  const cell = buildCell('snapshot-store', [[line, `${line} if (command.op === 'get') todo();`]]);
  const store = evaluateCell(cell.replace('import { ', 'import { todo, '), library);
  expect(check.storeFailover(store)).toMatchObject({
    verdict: 'wrong',
    points: 2,
    message: expect.stringContaining("Not answered yet: the handler 'on Call'."),
  });
});

test('a stale read is shown with two calls, one per line, and with the states of the servers only', async () => {
  const feedback = check.storeFailover(build([READS_LOCALLY]));
  expect(feedback.message.split('\n').slice(1)).toEqual([
    expect.stringMatching(/^1 to 2 +client 3: put\(k, 'a'\) returns 'a'$/),
    expect.stringMatching(/^3 to 4 +client 3: get\(k\) returns ''$/),
  ]);
  const text = String((await feedback[displaySymbol]())['text/plain']);
  expect(text).toMatch(/^node +final state\nserver 0 .*\nserver 1 .*\nserver 2 .*$(?!\n)/m);
});

test('a store that keeps a run busy without letting time pass is not checked', () => {
  const busy = role<object, Call>({
    start: () => [{}, setTimer('spin', 0)],
    on: { Call: (me) => me },
    timer: { spin: (me) => [me, setTimer('spin', 0)] },
  });
  expect(check.storeFailover(busy).verdict).toBe('not checked');
});

test('storeCluster tells wrong results from missing ones', () => {
  const rate = (store: AnyRole) =>
    sample(storeCluster(store, { network: { loss: 0.2 }, until: 60_000 }), { trials: 20 });
  // The single server executes a call again if its reply is lost.
  const { answered, linearizable, success } = rate(singleServer(true));
  expect([answered.rate, success.rate]).toEqual([1, linearizable.rate]);
  expect(linearizable.rate).toBeLessThan(1);
  expect(rate(build()).success.rate).toBe(1);
  const crash = [0, 1].map((node) => ({ node, at: 0 }));
  const { outcomes } = run(storeCluster(build(), { faults: { crash } }));
  expect(outcomes).toEqual({ answered: false, linearizable: true, success: false });
});

test("in the lab's model experiment, forwarding saves messages at every loss rate", async () => {
  const { costRows } = await evaluateCells('lab-1', ['costRows']);
  for (const { forwarding, control } of costRows) expect(forwarding.mean).toBeLessThan(control.mean);
});
