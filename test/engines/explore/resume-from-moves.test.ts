/** Lists the possible moves after a prefix of a run, and resumes the search from there. */
// @module-tag long
import { expect, test } from 'vitest';
import { initialLocals } from '../../../src/engines/state-space/initial-local-states.js';
import { Replay } from '../../../src/engines/state-space/replay.js';
import {
  always,
  consistency,
  explore,
  type Move,
  possibleMoves,
  referencePaxos,
  referencePaxosFaults,
  replay,
  type System,
  twoGenerals,
} from '../../../src/index.js';
import { canonicalJson } from '../../../src/model/values/value.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { Draw } from '../draw.js';
import {
  type Faults,
  type Found,
  plainSearch,
  plainSteps,
  type State,
  stateNames,
} from './oracles/plain-search.js';
import { randomCase } from './random-protocols.js';

/** To run more cases: CASES=1000 npx vitest run resume-from-moves. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 12, release: 25 }));

const text = (thing: object) => canonicalJson(thing, 'it');

/** Returns the state after the moves, in the format of the reference search. */
function plainState(system: System, faults: Faults, moves: readonly Move[]): State {
  const replayed = new Replay(system, initialLocals(system));
  for (const [time, move] of moves.entries()) replayed.make(move, time);
  const { locals, messages, timers } = replayed.position();
  const { lose = 0, duplicate = 0, crash = 0, recover = 0 } = faults;
  const spent = (kind: Move['move']) => moves.filter(({ move }) => move === kind).length;
  const channel = ({ from, to }: { from: number; to: number }) => `${from} ${to}`;
  const inChannels = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);
  const sent = system.network.fifo
    ? messages.toSorted((a, b) => inChannels(channel(a), channel(b)))
    : messages;
  const texts = sent.map(({ from, to, message }) => text({ from, to, message }));
  return {
    locals,
    messages: system.network.fifo ? texts : texts.sort(),
    timers: timers.map(text).sort(),
    left: {
      lose: lose === 'any' ? lose : lose - spent('lose'),
      duplicate: duplicate - spent('duplicate'),
      crash: (typeof crash === 'object' ? crash.atMost : crash) - spent('crash'),
      recover: recover - spent('recover'),
    },
  };
}

test(`possibleMoves and a resumed search match the reference search on ${CASES} random protocols`, () => {
  const meet = requireCases('a trace after the first moves');
  const kinds = new Set<string>();
  let inTheMiddle = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties } = randomCase(seed);
    const { successors } = plainSteps(system, faults);
    const nameOf = stateNames();
    const draw = new Draw(`from ${seed}`);
    const moves: Move[] = [];
    for (let steps = draw.below(8); steps >= 0; steps--) {
      const possible = possibleMoves(system, moves, { faults });
      const reached = possible.map((move) => nameOf(plainState(system, faults, [...moves, move])));
      const expected = [...successors(plainState(system, faults, moves))].map(nameOf);
      expect({ seed, moves, reached: [...new Set(reached)].sort() }).toEqual({
        seed,
        moves,
        reached: [...new Set(expected)].sort(),
      });
      const move = possible[draw.below(Math.max(possible.length, 1))];
      if (move === undefined || steps === 0) break;
      moves.push(move);
      kinds.add(move.move);
    }
    const begun = plainState(system, faults, moves);
    const { verdicts, ...plain } = plainSearch(
      ...([system, faults, properties, Infinity, undefined, undefined, undefined, begun] as const),
    ) as Found;
    const result = explore(system, { faults, properties, from: moves });
    const { states, outside, transitions, depth } = result;
    expect({ seed, states, outside, transitions, depth }).toEqual({ seed, ...plain });
    expect(result.properties.map(({ steps }) => steps)).toEqual(verdicts.map(({ steps }) => steps));
    const shorter = explore(system, { faults, properties, from: moves, reduce: { dropDead: true } });
    expect(shorter.properties.map(({ steps }) => steps)).toEqual(verdicts.map(({ steps }) => steps));
    for (const one of result.properties) {
      if (one.moves === null) continue;
      meet('a trace after the first moves', moves.length > 0 && one.moves.length > 0);
      expect(one.moves).toHaveLength(one.steps as number);
      expect(replay(system, [...moves, ...one.moves])).toEqual(one.run);
    }
    if (moves.length > 1 && states > 20) inTheMiddle += 1;
  }
  expect(inTheMiddle).toBeGreaterThan(CASES / 8);
  expect([...kinds].sort()).toEqual(['crash', 'deliver', 'duplicate', 'lose', 'recover', 'start', 'timer']);
});

test('resuming after a prefix of a shortest counterexample leaves exactly the remaining number of steps', () => {
  const system = referencePaxos({ leaders: 2, acceptors: 3, mutant: 'forget-promise' });
  const faults = referencePaxosFaults(system);
  const reduce = { dropDead: true };
  const search = (from: readonly Move[]) =>
    explore(system, { faults, properties: [consistency], from, reduce });
  const all = search([]).properties[0]?.moves as readonly Move[];
  for (const made of [1, 7, 12, 19, 20]) {
    expect(search(all.slice(0, made)).properties[0]?.steps).toBe(all.length - made);
  }
});

test('possibleMoves lists each allowed Byzantine message unless it is already in flight', () => {
  const system = twoGenerals({ messages: 2 });
  const faults = { byzantine: { 1: [{ type: 'Letter', number: 2 }] } };
  const lies = possibleMoves(system, [], { faults }).filter(({ move }) => move === 'lie');
  expect(lies).toEqual([{ move: 'lie', from: 1, to: 0, message: { type: 'Letter', number: 2 } }]);
  // While it is in flight it is not sent again.
  expect(possibleMoves(system, lies, { faults }).filter(({ move }) => move === 'lie')).toEqual([]);
  const alone = always('nobody attacks', ({ nodes }) => nodes.every(({ decided }) => decided === undefined));
  expect(explore(system, { faults, from: lies, properties: [alone] }).properties[0]?.verdict).toMatch(/./);
});

test('rejects a move that is impossible or exceeds the fault budget, and rejects `from` with symmetry reduction', () => {
  const system = twoGenerals({ messages: 2 });
  const start = possibleMoves(system)[0] as Move;
  const letter = possibleMoves(system, [start])[0] as Extract<Move, { from: number }>;
  const { from, to, message } = letter;
  const lost: Move = { move: 'lose', from, to, message };
  expect(() => explore(system, { from: [start, lost] })).toThrow(
    /^Move 2, .*"lose".*, cannot be made: it exceeds the budget `faults.lose`, which is 0\.$/,
  );
  expect(explore(system, { from: [start, lost], faults: { lose: 1 } }).complete).toBe(true);
  expect(() => explore(system, { from: [letter] })).toThrow(/^Move 1, .*: no such message is in flight\.$/);
  expect(() => explore(system, { from: [start], reduce: { symmetry: true } })).toThrow(
    /cannot combine `from` with `reduce.symmetry`/,
  );
  const crash: Move = { move: 'crash', node: 1 };
  const some = { crash: { nodes: [0], atMost: 1 } };
  expect(() => possibleMoves(system, [crash], { faults: some })).toThrow(
    /node 1 is Byzantine or is not listed in `faults.crash.nodes`/,
  );
  const lie: Move = { move: 'lie', from: 1, to: 0, message: { type: 'Other' } };
  const faults = { byzantine: { 1: [{ type: 'Letter' }] } };
  expect(() => possibleMoves(system, [lie], { faults })).toThrow(/not listed in `faults.byzantine\[1\]`/);
});
