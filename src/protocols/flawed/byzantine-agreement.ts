import { type Action, decide, send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import { phaseKingNode } from '../byzantine/phase-king.js';
import type { Bit } from '../consensus/candidates.js';
import type { Promising } from './promising-type.js';

/** What nodes tell each other: in which round they think what. */
interface Opinion {
  readonly type: 'Opinion';
  readonly round: number;
  readonly bit: Bit;
}

interface Councillor {
  readonly round: number;
  readonly bit: Bit;
  /** What the others have said in this round, by their numbers: a letter for each copy. */
  readonly heard: { readonly [node: string]: string };
}

interface Rule {
  readonly rounds: number;
  /** How often each message is sent. */
  readonly copies?: number;
  /** What to think after a round: from the own bit, and those of the others, by their numbers. */
  readonly think: (
    own: Bit,
    others: { readonly [node: string]: Bit },
    self: { readonly id: number; readonly round: number },
  ) => Bit;
}

/** Rounds in which all tell all what they think. Who contradicts himself is not heard. */
function council({ rounds, copies = 1, think }: Rule): AnyRole {
  const tell = (me: Councillor, id: number, nodes: number): readonly [Councillor, ...Action<Opinion>[]] => [
    { ...me, heard: {} },
    ...Array.from({ length: nodes * copies }, (_, i) => Math.floor(i / copies))
      .filter((to) => to !== id)
      .map((to) => send<Opinion>(to, { type: 'Opinion', round: me.round, bit: me.bit })),
    setTimer('round', 2),
  ];
  return role<Councillor, Opinion, Bit>({
    start: ({ id, nodes, input }) => tell({ round: 1, bit: input, heard: {} }, id, nodes),
    on: {
      Opinion: (me, { round, bit }, from) =>
        round === me.round ? { ...me, heard: { ...me.heard, [from]: `${me.heard[from] ?? ''}${bit}` } } : me,
    },
    timer: {
      round: (me, self) => {
        const steady = Object.entries(me.heard).filter(
          ([, said]) => said.length === copies && new Set(said).size === 1,
        );
        const others = Object.fromEntries(steady.map(([node, said]) => [node, Number(said[0]) as Bit]));
        const now = { ...me, bit: think(me.bit, others, { id: self.id, round: me.round }) };
        return me.round === rounds
          ? [now, decide(now.bit)]
          : tell({ ...now, round: me.round + 1 }, self.id, self.nodes);
      },
    },
  });
}

/** A tie is a 0. */
const most: Rule['think'] = (own, others) => {
  const bits = [own, ...Object.values(others)];
  return bits.filter((bit) => bit === 1).length > bits.length / 2 ? 1 : 0;
};

const all: Rule['think'] = (own, others) => (own === 1 && !Object.values(others).includes(0) ? 1 : 0);

/** In the first round the word of node 0 counts, for itself too; in the second one that of node 1. */
const obey: Rule['think'] = (own, others, { id, round }) =>
  id === round - 1 ? own : (others[round - 1] ?? 0);

/** Consensus for three nodes in step, of which one may be a traitor. */
export const byzantineAttempts: readonly Promising[] = [
  {
    name: 'the majority',
    idea: 'Two of three are loyal, so do what most say.',
    role: council({ rounds: 1, think: most }),
  },
  {
    name: 'vote twice',
    idea: 'Vote, and then vote on what came out.',
    role: council({ rounds: 2, think: most }),
  },
  {
    name: 'confirm nine times',
    idea: 'Vote until all must be of one mind.',
    role: council({ rounds: 9, think: most }),
  },
  {
    name: 'five copies',
    idea: 'Say everything five times, and do not hear who contradicts himself.',
    role: council({ rounds: 2, copies: 5, think: most }),
  },
  {
    name: 'unanimity',
    idea: 'Decide 1 only where nobody is against it.',
    role: council({ rounds: 1, think: all }),
  },
  {
    name: 'a king',
    idea: 'Node 0 decides, and all others obey.',
    role: council({ rounds: 1, think: obey }),
  },
  {
    name: 'a deputy',
    idea: 'Obey node 0, and then node 1, who tells everyone what he has heard.',
    role: council({ rounds: 2, think: obey }),
  },
  { name: 'two kings', idea: 'One king after the other: one of them is loyal.', role: phaseKingNode(1, 2) },
];
