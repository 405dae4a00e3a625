/** With the strategy 'crash', a node keeps every decision that comes before its crash. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { poseRoundProblem } from '../../../src/engines/tolerance/tolerance.js';
import {
  attackIn,
  type Context,
  compare,
  consistency,
  explain,
  inRounds,
  machine,
  play,
  roundTable,
  run,
  survivorAgreement,
  system,
  termination,
  tolerance,
  toleranceMap,
} from '../../../src/index.js';
import { playOut } from '../../../src/play/rounds/play-out.js';
import { RoundGame } from '../../../src/play/rounds/round-game.js';
import { judgeStored, restoreSteps } from '../../../src/play/rounds/stored-steps.js';
import { captureWarnings } from '../compare/protocols.js';

const CRASH = { strategy: 'crash' } as const;
const ONLY_CRASHED = "Only a crashed node differs, which the weaker property 'survivorAgreement' allows.";

describe('a coordinator whose participants relay its commit, and otherwise abort', () => {
  type Message = { type: 'Commit' } | { type: 'Note' };
  const COMMIT = { type: 'Commit' } as const;
  const participant = machine<{ hasHeard: boolean }, Message>({
    state: () => ({ hasHeard: false }),
    start: (_me, node) => node.setTimer('decide', 6),
    on: {
      Commit(me, message, _from, node) {
        if (!me.hasHeard) node.broadcast(message);
        me.hasHeard = true;
      },
      Note() {},
    },
    timer: { decide: (me, node) => node.decide(me.hasHeard ? 'commit' : 'abort') },
  });

  function crashOnce(actions: string, agreement = consistency) {
    const perform = (node: Context<Message>, action: string) => {
      if (action === 'decide') node.decide('commit');
      else if (action === 'broadcast') node.broadcast(COMMIT);
      else if (action === 'note') node.broadcast({ type: 'Note' });
      else node.send(Number(action), COMMIT);
    };
    const coordinator = machine<object, Message>({
      state: () => ({}),
      start: (_me, node) => node.setTimer('act', 1),
      on: {
        Commit(_me, _message, from, node) {
          if (from === 0) node.decide('commit');
        },
        Note() {},
      },
      timer: {
        act(_me, node) {
          for (const action of actions.split(', ')) perform(node, action);
        },
      },
    });
    captureWarnings();
    const built = system({ nodes: 3, role: (id) => (id === 0 ? coordinator : participant) as never });
    const options = { properties: [agreement, termination], trials: 5, workers: 1 };
    return compare(built, { traitors: 1, ...CRASH }, options)[0]!;
  }

  // A number stands for a send to that node. The coordinator decides when it hears itself, which is after the handler.
  test.each([
    ['decide, broadcast', 1],
    ['broadcast, decide', 0],
    ['note, decide, broadcast', 1],
    ['note, broadcast, decide', 0],
    ['1, decide, 2', 0],
    ['decide, 1, 2', 1],
    ['0, broadcast', 0],
  ])('with the actions "%s" has the unsafe rate %i', (actions, rate) => {
    expect(crashOnce(actions).unsafe.rate).toBe(rate);
  });

  test('is told to have decided unheard, and keeps that decision in the replayed run', () => {
    const row = crashOnce('decide, broadcast');
    expect(explain(row).attack).toContain('node 0 decides, and then crashes just before sending');
    expect(explain(row).attack).toContain(ONLY_CRASHED);
    expect(run(row).end.nodes.map(({ decided }) => decided)).toEqual(['commit', 'abort', 'abort']);
  });

  test('keeps its survivors in agreement', () => {
    expect(crashOnce('decide, broadcast', survivorAgreement).success.rate).toBe(1);
  });
});

/** Node 0 decides its input in round 1, and tells it in round 2. The others relay it, or else decide 0. */
const announcing = inRounds({
  rounds: 3,
  values: [0, 1],
  state: ({ id, input }) => ({ bit: id === 0 ? input : null }),
  send: (me, round) => (round === 1 ? null : me.bit),
  receive(me, heard, round, node) {
    me.bit ??= heard.find((bit) => bit !== null) ?? null;
    if (node.id === 0 ? round === 1 : round === 3) node.decide(me.bit ?? 0);
  },
});
const broadcast = system({ nodes: 3, role: announcing, inputs: [1, null, null] });
const proveBroadcast = (options = {}) =>
  tolerance(() => broadcast, { nodes: [3], traitors: [1] }, { ...CRASH, ...options });

describe('a sender that decides before it sends', () => {
  test('need not agree by default, as the caption says', () => {
    const rows = proveBroadcast();
    expect(rows[0]?.proved).toBe(true);
    expect(toleranceMap(rows).caption).toContain('A sender that crashes need not agree.');
  });

  test('violates a given `consistency`, and only the story names the weaker property', () => {
    const attack = attackIn(proveBroadcast({ properties: [consistency] }));
    expect(String(attack.story)).toContain(ONLY_CRASHED);
    for (const source of [attack, attack.play()])
      expect(roundTable(source).caption).toMatch(/This violates 'consistency'\.$/);
  });

  const position = {
    inputs: [1, null, null],
    traitors: [],
    lies: {},
    losses: [],
    crashes: [{ node: 0, round: 2, reached: [] }],
  };

  test.each([[[]], ['all']])('keeps its decision in a saved position whose crash reaches %j', (reached) => {
    const crashes = [{ node: 0, round: 2, reached }];
    const from = `rounds:${btoa(JSON.stringify({ ...position, crashes }))}`;
    const { nodes } = play(broadcast, { traitors: 1, ...CRASH, from }).run.end;
    expect(nodes.map(({ decided }) => decided)).toEqual(reached === 'all' ? [1, 1, 1] : [1, 0, 0]);
  });

  test.each([
    ['by default', {}, null],
    ['for consistency', { properties: [consistency] }, 'consistency'],
    ['for survivorAgreement', { properties: [survivorAgreement] }, null],
  ])('is judged alike with and without a kernel, %s', (_, options, violated) => {
    const game = new RoundGame(poseRoundProblem('play()', broadcast, 1, { ...CRASH, ...options }), null);
    const { steps } = game.store(position);
    const history = playOut(restoreSteps(steps, game.rules), game.rules, position);
    expect([game.view(position).grid.violated, judgeStored(steps, history)]).toEqual([violated, violated]);
  });
});
