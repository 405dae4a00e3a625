/* Generated protocols in rounds, their twins as machines, and a brute force over every allowed fault that uses nothing of the library. */
import fc from 'fast-check';
import { type End, inRounds, machine, system } from '../../../src/index.js';

type Heard = readonly (number | null)[];

export const restrictedCases = fc
  .record({
    salt: fc.nat(10_000),
    nodes: fc.integer({ min: 3, max: 4 }),
    rounds: fc.integer({ min: 1, max: 2 }),
    most: fc.integer({ min: 1, max: 2 }),
    conduct: fc.constantFrom('traitors', 'crashed'),
    lists: fc.array(fc.constantFrom('loyal', 'faulty', 'any', 'any'), { minLength: 4, maxLength: 4 }),
  })
  .map(({ lists, ...rest }) => {
    const select = (list: string) => [...Array(rest.nodes).keys()].filter((id) => lists[id] === list);
    return { ...rest, loyal: select('loyal'), faulty: select('faulty') };
  })
  .filter(({ nodes, most, loyal }) => most <= nodes - Math.max(2, loyal.length));

export type RestrictedCase = typeof restrictedCases extends fc.Arbitrary<infer Case> ? Case : never;

/** Each round has a leader, whom a node follows unless enough others agree. So it matters which node fails. */
function advance({ salt, nodes }: RestrictedCase, bit: number, heard: Heard, round: number): number {
  const leader = (salt + round * (salt >> 2)) % nodes;
  const support = heard.filter((one) => one === bit).length;
  return support > nodes - ((salt >> (4 + round)) % 3) ? bit : (heard[leader] ?? ((salt >> 8) % 2) & bit);
}

/** Tells the survivors apart, so that its range depends on who they are. */
const weigh = (decisions: Heard): number =>
  decisions.reduce((sum: number, bit, id) => sum + (bit === null ? 0 : (2 * bit - 1) * 2 ** id), 0);

const countDissenters = (decisions: Heard): number =>
  Math.min(...[0, 1].map((bit) => decisions.filter((one) => one === bit).length));

const MEASURES = { weight: weigh, dissenters: countDissenters };

const readDecisions = ({ nodes }: End): Heard =>
  nodes.map((node) => (node.byzantine || node.crashed ? null : (node.decided as number)));

export function buildTwins(traits: RestrictedCase) {
  const { nodes, rounds, loyal, faulty } = traits;
  const inLockstep = inRounds({
    rounds,
    values: [0, 1],
    state: ({ input }) => ({ bit: input as number }),
    send: (me) => me.bit,
    receive(me, heard, round, node) {
      me.bit = advance(traits, me.bit, heard as Heard, round);
      if (round === rounds) node.decide(me.bit);
    },
  });
  type State = { bit: number; round: number; heard: (number | null)[] };
  const withTimers = machine<State, { type: 'Say'; bit: number }, number>({
    state: ({ input }) => ({ bit: input, round: 1, heard: Array(nodes).fill(null) }),
    start(me, node) {
      node.broadcast({ type: 'Say', bit: me.bit });
      node.setTimer('round', 2);
    },
    on: {
      Say(me, { bit }, from) {
        me.heard[from] = bit;
      },
    },
    timer: {
      round(me, node) {
        me.bit = advance(traits, me.bit, me.heard.with(node.id, me.bit), me.round);
        me.heard = Array(nodes).fill(null);
        if (me.round++ === rounds) return node.decide(me.bit);
        node.broadcast({ type: 'Say', bit: me.bit });
        node.setTimer('round', 2);
      },
    },
  });
  const measures = {
    weight: (end: End) => weigh(readDecisions(end)),
    dissenters: (end: End) => countDissenters(readDecisions(end)),
  };
  const common = { nodes, loyal, faulty, measures, inputs: Array(nodes).fill(0) };
  return {
    rounds: system({ ...common, role: inLockstep }),
    machine: system({ ...common, role: withTimers }),
  };
}

const combine = <Item>(choices: readonly (readonly Item[])[]): Item[][] =>
  choices.reduce<Item[][]>((lists, own) => lists.flatMap((list) => own.map((one) => [...list, one])), [[]]);

/** Lists the sets of faulty nodes that the rule allows. */
export function listAllowedSets({ nodes, most, loyal, faulty }: RestrictedCase): number[][] {
  const sets = combine(Array(nodes).fill([false, true])).map((bits) =>
    [...bits.keys()].filter((id) => bits[id]),
  );
  return sets.filter(
    (set) =>
      set.length <= most &&
      !set.some((id) => loyal.includes(id)) &&
      (faulty.length > most
        ? set.every((id) => faulty.includes(id))
        : faulty.every((id) => set.includes(id))),
  );
}

/** Lists what the survivors decide in every run, with null for a traitor or a node that has crashed. */
function listEnds(traits: RestrictedCase): Heard[] {
  const { nodes, rounds, conduct } = traits;
  const ids = [...Array(nodes).keys()];
  return listAllowedSets(traits).flatMap((set) => {
    const isTraitor = (id: number) => conduct === 'traitors' && set.includes(id);
    let states: Heard[] = combine(ids.map((id) => (isTraitor(id) ? [null] : [0, 1])));
    for (let round = 1; round <= rounds; round++) {
      const next = states.flatMap((bits) => {
        const mayCrash = (id: number) => conduct === 'crashed' && set.includes(id) && bits[id] !== null;
        return combine(ids.map((id) => (mayCrash(id) ? [false, true] : [false]))).flatMap((crashes) => {
          const hearings = combine(
            ids.map(
              (id): Heard => (isTraitor(id) ? [null, 0, 1] : crashes[id] ? [null, bits[id]!] : [bits[id]!]),
            ),
          );
          const listNext = (bit: number) => [
            ...new Set(hearings.map((heard) => advance(traits, bit, heard, round))),
          ];
          return combine(
            bits.map((bit, id): Heard => (bit === null || crashes[id] ? [null] : listNext(bit))),
          );
        });
      });
      states = [...new Map(next.map((bits) => [JSON.stringify(bits), bits])).values()];
    }
    return states;
  });
}

export function bruteForceRanges(traits: RestrictedCase) {
  const ends = listEnds(traits);
  const findRange = (measure: (decisions: Heard) => number) => ({
    lowest: Math.min(...ends.map(measure)),
    highest: Math.max(...ends.map(measure)),
  });
  return { weight: findRange(MEASURES.weight), dissenters: findRange(MEASURES.dissenters) };
}
