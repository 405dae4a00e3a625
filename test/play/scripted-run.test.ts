import { expect, test } from 'vitest';
import { decisions, eventList, explain, type Run, spaceTime } from '../../src/index.js';
import { machine } from '../../src/model/machine/machine.js';
import { system } from '../../src/model/system.js';
import { scriptedRun } from '../../src/play/scripted-run.js';

type Ping = { type: 'Ping'; round: number };

/** Node A pings the others when it starts, and again at its timeout. */
const pinger = machine<{ heard: number[] }, Ping>({
  state: () => ({ heard: [] }),
  start(_, node) {
    if (node.id !== 0) return;
    node.broadcast({ type: 'Ping', round: 1 });
    node.setTimer('again', 5);
  },
  timer: { again: (_, node) => void node.broadcast({ type: 'Ping', round: 2 }) },
  on: { Ping: (me, { round }) => void me.heard.push(round) },
});
const three = system({ nodes: 3, role: pinger });
const perform = (...script: string[]) => scriptedRun(three, script, { names: ['A', 'B', 'C'] });
const listHeard = (...script: string[]) =>
  perform(...script).end.nodes.map(({ state }) => (state as { heard: number[] }).heard);

test('scriptedRun() delivers only the messages in the script, in the order of the script', () => {
  expect(listHeard('A times out', 'A -> B, C: Ping 2', 'A -> B: Ping')).toEqual([[], [2, 1], [2]]);
});

test('a script can drop messages, and crash and restart nodes', () => {
  const { messages, events } = perform('A starts', 'A -x B: Ping', 'C crashes', 'C recovers', 'A -> C: Ping');
  expect(messages.map(({ lost }) => lost)).toEqual([true, false]);
  expect(events.map(({ kind }) => kind)).toEqual(['start', 'crash', 'recover', 'message']);
});

test('accepts default node names, such as "node 0", in a script', () => {
  expect(scriptedRun(three, ['node 0->node 2:Ping']).events.at(-1)).toMatchObject({ node: 2, from: 0 });
});

test.each([
  [['A -> B: Ping', 'A -> B: Ping'], /^Line 2 .* No Ping is in transit from A to B.* Nothing is in transit/],
  [['A -> B: Pong'], /Only 'Ping 1' is in transit/],
  [['A times out', 'A -> B: Ping'], /Write 'Ping 1' or 'Ping 2'/],
  [['A -> D: Ping'], /no node 'D'\. The nodes are A, B and C/],
  [['A pings B'], /Write 'A -> B: Type'/],
  [['B times out'], /No timer of B/],
  [['A times out: later'], /running timers, 'again'/],
  [['A -> B: Ping', 'A starts'], /already started A/],
  [['B recovers'], /has not crashed/],
])('scriptedRun() refuses the invalid script %j, and explains why', (script, error) => {
  expect(() => perform(...script)).toThrow(error);
});

test.each<[string, (run: Run, options?: { names: string[] }) => unknown]>([
  ['spaceTime', (run, options) => spaceTime(run, options).layout],
  ['explain', (run, options) => explain(run, options).lines],
  ['eventList', (run, options) => String(eventList(run, options))],
  ['decisions', (run, options) => decisions(run, options?.names)],
])("%s uses the script's names, unless it is given others", (_, describe) => {
  const run = scriptedRun(three, ['Athens -> Sparta: Ping'], { names: ['Athens', 'Sparta', 'Thebes'] });
  expect(JSON.stringify(describe(run))).toContain('Sparta');
  const renamed = JSON.stringify(describe(run, { names: ['Oslo', 'Rome', 'Bern'] }));
  expect([renamed.includes('Rome'), renamed.includes('Sparta')]).toEqual([true, false]);
  expect(JSON.stringify(describe(scriptedRun(three, ['node 0 -> node 1: Ping'])))).toMatch(/node 1/i);
});
