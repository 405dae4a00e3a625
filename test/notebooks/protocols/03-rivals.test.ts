/** The alternatives that notebook 03 and the sitting discuss, each beside the chapter's own design. */
import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  type Context,
  constant,
  decisionsIn,
  explore,
  judge,
  machine,
  type Run,
  run,
  scriptedRun,
  stopping,
  system,
  totality,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';
import { addResending } from './add-resending.js';

const { waitForAll, relaying, sendTwice, withDeputy } = await evaluateCells('03', [
  'waitForAll',
  'relaying',
  'sendTwice',
  'withDeputy',
]);

type Vote = { type: 'Vote'; bit: number };
type Knowledge = { bit: number | null };

function adopt(me: Knowledge, bit: number, node: Pick<Context<Vote, number>, 'decide'>): void {
  if (me.bit !== null) return;
  me.bit = bit;
  node.decide(bit);
}

test('resending makes up for a lost vote, but not for a node that crashes before it votes', () => {
  const once = system({ nodes: 3, role: waitForAll, inputs: [0, 1, 0] });
  const resending = { nodes: 3, role: addResending(waitForAll), inputs: [0, 1, 0] };
  const listDecisions = ({ end }: Run) => end.nodes.map(({ decided }) => decided);
  expect(listDecisions(run(once, { lose: [1] }))).toEqual([0, undefined, 0]);
  expect(listDecisions(run(system(resending), { lose: [1] }))).toEqual([0, 0, 0]);

  // B and C never stop resending to A, so the run is cut short.
  const crashing = system({ ...resending, faults: { crash: [{ node: 0, at: 0 }] } });
  expect(listDecisions(run(crashing, { limits: { events: 200 } }))).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

describe('relaying only after a timeout', () => {
  const relayingLate = machine<
    Knowledge & { acks: number },
    Vote | { type: 'Ack' } | { type: 'Done' },
    number
  >({
    state: () => ({ bit: null, acks: 0 }),
    start(me, node) {
      if (node.id !== 0) return;
      adopt(me, node.input, node);
      node.broadcast({ type: 'Vote', bit: node.input });
    },
    on: {
      Vote(me, { bit }, from, node) {
        if (from === 0) node.send(0, { type: 'Ack' });
        if (me.bit === null) node.setTimer('relay', 5);
        adopt(me, bit, node);
      },
      Ack(me, _ack, _from, node) {
        me.acks += 1;
        if (me.acks === node.nodes - 1) node.broadcast({ type: 'Done' });
      },
      Done: (_me, _done, _from, node) => node.cancelTimer('relay'),
    },
    timer: { relay: (me, node) => node.broadcast({ type: 'Vote', bit: me.bit! }) },
  });
  const connect = (role: AnyRole, nodes: number) => system({ nodes, role, inputs: Array(nodes).fill(1) });

  test("passes the chapter's search like relaying at once, which sending twice fails", () => {
    const faults = { crash: { nodes: [0], atMost: 1 } };
    const verdicts = [relayingLate, relaying, sendTwice].map(
      (role) => explore(connect(role, 3), { properties: [totality], faults }).properties[0]?.verdict,
    );
    expect(verdicts).toEqual(['holds', 'holds', 'violated']);
  });

  test.each([4, 7])('saves messages among %i nodes if nothing fails', (nodes) => {
    const counts = [relayingLate, relaying].map((role) => run(connect(role, nodes)).messages.length);
    expect(counts).toEqual([3 * (nodes - 1), nodes * (nodes - 1)]);
  });
});

test('the deputy terminates after a crash between steps, but not after one in the middle of a broadcast', () => {
  expect(judge({ withDeputy }, { claims: ['termination'] })).toContainEqual(
    expect.objectContaining({ fault: 'one crash', verdict: 'violated' }),
  );
  function crashAfter(messagesSent: number) {
    const role = (id: number) => (id === 0 ? stopping(withDeputy, { after: messagesSent }) : withDeputy);
    const faults = { crash: [{ node: 0, afterEvents: 1 }] };
    const { end, messages } = run(system({ nodes: 3, role, inputs: [1, 0, 0], faults }));
    expect(messages.filter(({ lost }) => lost)).toEqual([]);
    return end.nodes.slice(1).map(({ decided }) => decided);
  }
  expect([0, 1, 2].map(crashAfter)).toEqual([
    [0, 0],
    [1, undefined],
    [1, 1],
  ]);
});

describe('a deputy that asks C first', () => {
  const asking = machine<Knowledge, Vote | { type: 'Ask' } | ({ type: 'Answer' } & Knowledge), number>({
    state: () => ({ bit: null }),
    start(me, node) {
      if (node.id === 1) node.setTimer('silence', 3);
      if (node.id !== 0) return;
      adopt(me, node.input, node);
      node.broadcast({ type: 'Vote', bit: node.input });
    },
    timer: { silence: (_me, node) => node.send(2, { type: 'Ask' }) },
    on: {
      Vote: (me, { bit }, _from, node) => adopt(me, bit, node),
      Ask: (me, _ask, from, node) => node.send(from, { type: 'Answer', bit: me.bit }),
      Answer(me, { bit }, _from, node) {
        adopt(me, bit ?? node.input, node);
        node.broadcast({ type: 'Vote', bit: me.bit! });
      },
    },
  });
  const inputs = [1, 0, 0];

  test("agrees with A if all messages are equally slow, unlike the chapter's deputy", () => {
    const decisions = [asking, withDeputy].map((role) =>
      decisionsIn(run(system({ nodes: 3, role, inputs, network: { delay: constant(5) } })).end),
    );
    expect(decisions.map(({ length }) => length)).toEqual([1, 2]);
  });

  test("disagrees with A if A's message to C is still on its way when C answers", () => {
    const script = ['A, B, C starts', 'B times out', 'B -> C: Ask', 'C -> B: Answer'];
    const { end } = scriptedRun(system({ nodes: 3, role: asking, inputs }), script, { names: [...'ABC'] });
    expect(end.nodes.map(({ decided }) => decided)).toEqual([1, 0, undefined]);
  });
});
