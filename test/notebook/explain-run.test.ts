import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { replay } from '../../src/engines/state-space/replay.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../src/experiments/two-generals.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { broadcast, cancelTimer, decide, send, setTimer, toss } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import type { Value } from '../../src/model/values/value.js';
import { explain } from '../../src/notebook/explain-run.js';

const names = ['General A', 'General B'];
const Hello = { type: 'Hello' } as const;

describe('explain() on a Two Generals run that loses the second message', () => {
  const explanation = explain(run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] }), { names });

  test("writes one sentence per event, with the protocol's message and field names", () => {
    expect(explanation.lines).toEqual([
      'General A starts and sends Propose(number 1) to General B.',
      'General B starts.',
      'General B receives Propose(number 1) from General A, sets arrived to 1, replies with Acknowledge(number 2), and decides attack.',
      'The message Acknowledge(number 2) from General B to General A is lost.',
    ]);
    expect(explanation.closing).toEqual([]);
  });

  test('numbers the sentences when converted to a string', () => {
    expect(String(explanation).split('\n')).toHaveLength(4);
    expect(String(explanation)).toMatch(/^1\. General A starts.*\n2\. General B starts\.\n3\. /);
  });
});

test('a counterexample has as many sentences as explore() counts steps', () => {
  const both = always('both or none', ({ nodes: [a, b] }) => a?.decided === b?.decided);
  const [verdict] = explore(twoGenerals({ messages: 4 }), {
    faults: { lose: 'any' },
    properties: [both],
  }).properties;
  const explanation = explain(verdict?.run as never);
  expect(explanation.lines).toHaveLength(verdict?.steps as number);
  expect(explanation.lines.at(-1)).toMatch(/decides attack\. This step violates 'both or none'\.$/);
  expect(explanation.closing).toEqual([
    'Still in transit at the end: Acknowledge(number 4) from node 1 to node 0.',
  ]);
});

test('a loss is reported at the step of the loss, not of the send', () => {
  const envelope = { from: 0, to: 1, message: { type: 'Hello' } } as const;
  const hello = role<{ n: number }, { type: 'Hello' }>({
    start: () => [{ n: 0 }, broadcast({ type: 'Hello' })],
    on: { Hello: (me) => me },
  });
  const lost = replay(system({ nodes: 2, role: hello }), [
    { move: 'start', node: 0 },
    { move: 'start', node: 1 },
    { move: 'lose', ...envelope },
    { move: 'deliver', from: 1, to: 0, message: { type: 'Hello' } },
  ]);
  expect(explain(lost).lines).toEqual([
    'Node 0 starts and sends Hello to node 1.',
    'Node 1 starts and sends Hello to node 0.',
    'The message Hello from node 0 to node 1 is lost.',
    'Node 0 receives Hello from node 1 and ignores it.',
  ]);
});

test('a broadcast is described once, with its receivers', () => {
  const explanation = String(explain(run(paxosRound({ nodes: 4, loss: 0 }), { lose: [1, 3] })));
  expect(explanation).toMatch(/^1\. Node 0 starts and sends Collect\(round 1\) to nodes 1, 2 and 3\.$/m);
  expect(explanation).toMatch(
    /^2\. The messages Collect\(round 1\) from node 0 to nodes 1 and 3 are lost\.$/m,
  );
  const many = String(explain(run(paxosRound({ nodes: 20, loss: 0 })), { most: 1 }));
  expect(many).toMatch(/sends Collect\(round 1\) to all other nodes\.\n… and \d+ more sentences\.$/);
});

test('a change to a nested state field is described with its dotted path', () => {
  expect(String(explain(run(paxosRound({ nodes: 3, loss: 0 }))))).toMatch(
    /Node 0 receives Collect\(round 1\) from itself and sets acceptor\.promised to 1\./,
  );
});

test('a removed state field is described as deleted', () => {
  const keeper = role<{ kept?: number; n: number }, { type: 'Go' }>({
    start: (self) => (self.id === 0 ? [{ n: 0 }, broadcast({ type: 'Go' })] : { kept: 3, n: 0 }),
    on: { Go: () => ({ n: 1 }) },
  });
  expect(explain(run(system({ nodes: 2, role: keeper }))).lines.at(-1)).toBe(
    'Node 1 receives Go from node 0, sets n to 1, and deletes kept.',
  );
});

test('describes timers, coin tosses, crashes and recoveries', () => {
  expect(String(explain(run(twoGeneralsResend({ tries: 2, loss: 1 })), { names }))).toMatch(
    /General A handles timeout resend, .*sends Propose to General B\./,
  );
  const coin = role<{ face: number | null }, { type: 'None' }>({
    start: () => [{ face: null }, toss('coin', 1)],
    toss: { coin: (_, face) => ({ face }) },
    recover: () => ({ face: null }),
  });
  const crashing = system({
    nodes: 1,
    role: coin,
    faults: { crash: [{ node: 0, at: 2, recoverAfter: 3 }] },
  });
  expect(explain(run(crashing)).lines).toEqual([
    'Node 0 starts.',
    'Node 0 tosses coin (result 0) and sets face to 0.',
    'Node 0 crashes.',
    'Node 0 recovers and sets face to none.',
  ]);
});

test('a message counts as ignored only if it changes neither state nor timers', () => {
  type Word = { readonly type: 'Wind' | 'Hush' | 'Hum' };
  const clock = role<object, Word>({
    start: ({ id }) =>
      id === 0 ? [{}, ...(['Wind', 'Hum', 'Hush'] as const).map((type) => broadcast({ type }))] : {},
    on: {
      Wind: (me) => [me, setTimer('ring', 1), setTimer('cuckoo', 9)],
      Hush: (me) => [me, cancelTimer('cuckoo')],
      Hum: (me) => me,
    },
    timer: { ring: (me) => me, cuckoo: (me) => me },
  });
  expect(explain(run(system({ nodes: 2, role: clock, network: { fifo: true } }))).lines.slice(2)).toEqual([
    'Node 1 receives Wind from node 0 and sets timers ring and cuckoo.',
    'Node 1 receives Hum from node 0 and ignores it.',
    'Node 1 receives Hush from node 0 and cancels timer cuckoo.',
    'Node 1 handles timeout ring.',
  ]);
});

test('a message to a crashed node is described as dropped', () => {
  const shout = role<{ n: number }, { type: 'Shout' }>({
    start: (self) => (self.id === 0 ? [{ n: 0 }, broadcast({ type: 'Shout' })] : { n: 0 }),
    on: { Shout: (me) => [me, decide('heard')] },
  });
  const crashed = system({ nodes: 2, role: shout, faults: { crash: [{ node: 1, at: 0.5 }] } });
  expect(explain(run(crashed)).lines.at(-1)).toBe(
    'The message Shout from node 0 to node 1 is dropped, because its receiver is down.',
  );
});

test('a long state value is truncated with an ellipsis', () => {
  const wordy = role<{ text: string }, { type: 'Say'; text: string }>({
    start: (self) =>
      self.id === 0 ? [{ text: '' }, broadcast({ type: 'Say', text: 'x'.repeat(500) })] : { text: '' },
    on: { Say: (_, { text }) => ({ text }) },
  });
  const explanation = explain(run(system({ nodes: 2, role: wordy })), { label: () => 'a letter' });
  expect(explanation.lines.at(-1)).toMatch(/^Node 1 receives a letter from node 0 and sets text to x+…\.$/);
  expect(explanation.lines.at(-1)?.length).toBeLessThan(120);
});

test('the `label` option replaces the description of a message', () => {
  const label = (message: Value) => `letter ${(message as { number: number }).number}`;
  const explanation = explain(run(twoGenerals({ messages: 1, loss: 0 })), { names, label });
  expect(explanation.lines[0]).toBe('General A starts, sends letter 1 to General B, and decides attack.');
});

test('the explanation of a run cut off by the event limit ends with the messages still in transit', () => {
  const generals = twoGenerals({ messages: 9, loss: 0 });
  expect(explain(run(generals, { limits: { events: 3 } })).closing).toEqual([
    'Still in transit at the end: Acknowledge(number 2) from node 1 to node 0.',
  ]);
});

test('the explanation of a run stopped by `until` ends with the stop time', () => {
  const { lines, closing } = explain(run(twoGenerals({ messages: 9, loss: 0 }), { until: 1.5 }));
  expect(lines).toHaveLength(3);
  expect(closing).toEqual([
    'Still in transit at the end: Acknowledge(number 2) from node 1 to node 0.',
    'The run was stopped at 1.5 ms.',
  ]);
});

test('an explanation is displayed in a cell as a numbered list, with HTML in names escaped', () => {
  const explanation = explain(run(twoGenerals({ messages: 1, loss: 0 })), { names: ['<b>A</b>', 'B'] });
  const bundle = explanation[displaySymbol]() as Record<string, string>;
  expect(bundle['text/html']).toMatch(/^<div [^>]*><ol><li>.*<\/ol><\/div>$/s);
  expect(bundle['text/html']?.match(/<li>/g)).toHaveLength(explanation.lines.length);
  expect(bundle['text/html']).not.toContain('<b>');
  expect(bundle['text/plain']).toBe(String(explanation));
});

test('identical messages to one node are counted instead of repeated', () => {
  const twice = role<null, { type: 'Hello' }>({
    start: ({ id }) => [null, ...(id === 1 ? [send(0, Hello), send(0, Hello), send(2, Hello)] : [])],
    on: { Hello: (me) => me },
  });
  const explanation = explain(run(system({ nodes: 3, role: twice }), { lose: [1, 2, 3] }));
  expect(explanation.lines).toContain(
    'The messages Hello from node 1 to node 0 (2 times) and node 2 are lost.',
  );
});
