/** Small protocols with a student's slips, written with `inRounds` and with `machine`, and a brute force that uses neither. */
import fc from 'fast-check';
import { inRounds, machine, system } from '../../../src/index.js';

/** How the messages spell the bits 0 and 1, and what else they may hold. */
const ALPHABETS = {
  bits: [0, 1],
  words: ['retreat', 'attack'],
  'bits and a marker': [0, 1, '?'],
};

export type Design = {
  nodes: number;
  rule: 'majority' | 'leader' | 'king';
  slip: 'none' | 'always 0' | 'ignores its input' | 'never decides';
  alphabet: keyof typeof ALPHABETS;
  hasInputs: boolean;
};

export const designs = (slips: Design['slip'][]): fc.Arbitrary<Design> =>
  fc
    .record({
      nodes: fc.constantFrom(3, 4),
      rule: fc.constantFrom('majority', 'leader', 'king'),
      slip: fc.constantFrom(...slips),
      alphabet: fc.constantFrom('bits', 'words', 'bits and a marker'),
      hasInputs: fc.boolean(),
    })
    // Without inputs, nothing could tell a marker from an input.
    .map((one) => ({ ...one, hasInputs: one.hasInputs || one.alphabet === 'bits and a marker' }));

type Said = number | string | null;
type Me = { bit: number };
type Node = { id: number; nodes: number; input: unknown; decide(value: number): void };

export function define({ rule, slip, alphabet }: Design) {
  const values = ALPHABETS[alphabet];
  const rounds = rule === 'king' ? 2 : 1;
  const isLeaderRound = (round: number) => rule === 'leader' || round === 2;
  return {
    rounds,
    values,
    state: ({ id, input }: { id: number; input: unknown }): Me => ({
      bit: slip === 'ignores its input' ? id % 2 : Number(input === 1),
    }),
    send: (me: Me, round: number, node: Node): Said =>
      isLeaderRound(round) && node.id !== 0 ? null : values[me.bit]!,
    receive(me: Me, heard: Said[], round: number, node: Node) {
      const ones = heard.filter((one) => one === values[1]).length;
      me.bit = Number(isLeaderRound(round) ? heard[0] === values[1] : ones > node.nodes / 2);
      if (round === rounds && slip !== 'never decides') node.decide(slip === 'always 0' ? 0 : me.bit);
    },
  };
}

type Definition = ReturnType<typeof define>;

function writeAsMachine({ rounds, values, state, send, receive }: Definition) {
  type State = Me & { round: number; heard: Said[] };
  type Say = { type: 'Say'; round: number; value: Said };
  const begin = (
    me: State,
    node: Parameters<NonNullable<Parameters<typeof machine<State, Say>>[0]['start']>>[1],
  ) => {
    const value = send(me, me.round, node);
    me.heard = Array(node.nodes).fill(null).with(node.id, value);
    if (value !== null) node.broadcast({ type: 'Say', round: me.round, value });
    node.setTimer('end', 2);
  };
  return machine<State, Say>({
    state: (self) => ({ ...state(self), round: 1, heard: [] }),
    start: begin,
    on: {
      Say(me, { round, value }, from) {
        if (round === me.round && values.includes(value as never)) me.heard[from] ??= value;
      },
    },
    timer: {
      end(me, node) {
        receive(me, me.heard, me.round, node);
        me.round += 1;
        if (me.round <= rounds) begin(me, node);
      },
    },
  });
}

export const STYLES = ['inRounds', 'machine'] as const;

export function createProtocol(design: Design, style: (typeof STYLES)[number], outcomes = {}) {
  const role = style === 'machine' ? writeAsMachine(define(design)) : inRounds(define(design) as never);
  const listInputs = (nodes: number) => Array.from({ length: nodes }, (_, id) => (id + 1) % 2);
  return ({ nodes }: { nodes: number }) =>
    system({ nodes, role: role as never, outcomes, ...(design.hasInputs && { inputs: listInputs(nodes) }) });
}

export const combine = <Item>(lists: readonly Item[][]): Item[][] =>
  lists.reduce<Item[][]>((heads, list) => heads.flatMap((head) => list.map((item) => [...head, item])), [[]]);

/** Yields the decisions of the loyal nodes for everything that a traitor can tell them. */
export function* listDecisions(design: Design, inputs: number[], traitor: number | null) {
  const { rounds, values, state, send, receive } = define(design);
  const ids = [...inputs.keys()];
  const loyal = ids.filter((id) => id !== traitor);
  const choices: Said[] = traitor === null ? [null] : [null, ...values];
  for (const lies of combine<Said>(Array(rounds * loyal.length).fill(choices))) {
    const decisions: (number | undefined)[] = [];
    const nodes = ids.map((id) => ({
      id,
      nodes: ids.length,
      input: inputs[id],
      decide(value: number) {
        decisions[id] = value;
      },
    }));
    const states = nodes.map(state);
    for (let round = 1; round <= rounds; round++) {
      const said = ids.map((id) => send(states[id]!, round, nodes[id]!));
      for (const id of loyal) {
        const heard = traitor === null ? said : said.with(traitor, lies.pop() as Said);
        receive(states[id]!, heard, round, nodes[id]!);
      }
    }
    yield loyal.map((id) => decisions[id]);
  }
}

/** Whether the nodes reach consensus on bits, against no traitor or any one. */
export function reachesConsensus(design: Design, traitors: number): boolean {
  const positions = [null, ...(traitors > 0 ? Array(design.nodes).keys() : [])];
  return combine<number>(Array(design.nodes).fill([0, 1])).every((inputs) =>
    positions.every((traitor) => {
      const valid = inputs.filter((_, id) => id !== traitor);
      return [...listDecisions(design, inputs, traitor)].every(
        (decisions) => new Set(decisions).size === 1 && valid.includes(decisions[0] as number),
      );
    }),
  );
}
