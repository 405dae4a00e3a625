import { expect, test } from 'vitest';
import { createPicker } from '../../src/assignments/shared/per-student-questions.js';
import { type Move, machine, play, possibleMoves, replay, scriptedRun, system } from '../../src/index.js';

type Ping = { type: 'Ping'; round: number };

const pinger = machine<{ starts: number; heard: number[][] }, Ping>({
  state: () => ({ starts: 0, heard: [] }),
  stable: ['starts', 'heard'],
  start(me, node) {
    me.starts += 1;
    node.broadcast({ type: 'Ping', round: me.starts });
    node.setTimer('again', 5);
  },
  timer: { again: (_, node) => void node.broadcast({ type: 'Ping', round: 2 }) },
  on: { Ping: (me, { round }, from) => void me.heard.push([from, round]) },
});
const four = system({ nodes: 4, role: pinger });
const names = ['A', 'B', 'C', 'T'];
const lies = [7, 8].map((round) => ({ type: 'Ping', round }));
const faults = { lose: 3, crash: { nodes: [0, 1], atMost: 2 }, recover: 1, byzantine: { 3: lies } };

test("a game's script leaves every node as its moves do, in random games with losses, crashes and a traitor", () => {
  const lines: string[] = [];
  for (let seed = 0; seed < 30; seed += 2) {
    const pick = createPicker(`game ${seed}`);
    const moves: Move[] = [];
    while (moves.length <= seed) moves.push(pick(possibleMoves(four, moves, { faults })));
    const { script } = play(four, { names, faults, from: moves });
    expect(scriptedRun(four, script, { names, faults }).end, script.join('\n')).toEqual(
      replay(four, moves, { faults }).end,
    );
    lines.push(...script);
  }
  for (const form of [/ -x /, /^T -> /m, /before starting/, /recovers/, /starts/, /, /])
    expect(lines.join('\n')).toMatch(form);
});

test('a game with a duplicated message has no script, and says what to use instead', () => {
  const from: Move[] = [
    { move: 'start', node: 0 },
    { move: 'duplicate', from: 0, to: 1, message: { type: 'Ping', round: 1 } },
  ];
  expect(() => play(four, { faults: { duplicate: 1 }, from }).script).toThrow(/Move 2 duplicates .* replay/);
});

test.each([
  [['C crashes'], /does not allow C to crash/],
  [['A, B crashes', 'A, B recovers'], /no further restart/],
  [['A, B -x C, T: Ping'], /no further loss/],
  [['T -> A: Ping 9'], /T can send only 'Ping 7' or 'Ping 8'/],
  [['T -> A: Ping'], /Several messages/],
])('the script %j is refused under faults that do not allow it', (script, error) => {
  expect(() => scriptedRun(four, script, { names, faults })).toThrow(error);
});
