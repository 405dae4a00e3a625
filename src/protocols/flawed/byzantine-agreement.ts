import { type Action, decide, send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import { phaseKingNode } from '../byzantine/phase-king.js';
import { type Bit, isBit } from '../consensus/naive-protocols.js';

/** A node's current bit in a round. */
interface Opinion {
  readonly type: 'Opinion';
  readonly round: number;
  readonly bit: Bit;
}

interface VoterState {
  readonly round: number;
  readonly bit: Bit;
  /** The bits received in this round, by sender, with one character per copy. */
  readonly heard: { readonly [node: string]: string };
}

interface Rule {
  readonly rounds: number;
  /** How often each message is sent. */
  readonly copies?: number;
  /** Computes the next bit from the node's own bit and the others' bits, by sender. */
  readonly update: (
    own: Bit,
    others: { readonly [node: string]: Bit },
    self: { readonly id: number; readonly round: number },
  ) => Bit;
}

/** Creates a role that broadcasts its bit in each round, and ignores senders whose copies conflict. */
function createVoter({ rounds, copies = 1, update }: Rule): AnyRole {
  const beginRound = (
    me: VoterState,
    id: number,
    nodes: number,
  ): readonly [VoterState, ...Action<Opinion>[]] => [
    { ...me, heard: {} },
    ...Array.from({ length: nodes * copies }, (_, i) => Math.floor(i / copies))
      .filter((to) => to !== id)
      .map((to) => send<Opinion>(to, { type: 'Opinion', round: me.round, bit: me.bit })),
    setTimer('round', 2),
  ];
  return role<VoterState, Opinion, Bit>({
    start: ({ id, nodes, input }) => beginRound({ round: 1, bit: input, heard: {} }, id, nodes),
    on: {
      Opinion: (me, { round, bit }, from) =>
        round === me.round && isBit(bit)
          ? { ...me, heard: { ...me.heard, [from]: `${me.heard[from] ?? ''}${bit}` } }
          : me,
    },
    timer: {
      round: (me, self) => {
        const consistent = Object.entries(me.heard).filter(
          ([, said]) => said.length === copies && new Set(said).size === 1,
        );
        const others = Object.fromEntries(consistent.map(([node, said]) => [node, Number(said[0]) as Bit]));
        const now = { ...me, bit: update(me.bit, others, { id: self.id, round: me.round }) };
        return me.round === rounds
          ? [now, decide(now.bit)]
          : beginRound({ ...now, round: me.round + 1 }, self.id, self.nodes);
      },
    },
  });
}

/** A tie is a 0. */
const takeMajority: Rule['update'] = (own, others) => {
  const bits = [own, ...Object.values(others)];
  return bits.filter((bit) => bit === 1).length > bits.length / 2 ? 1 : 0;
};

const requireUnanimity: Rule['update'] = (own, others) =>
  own === 1 && !Object.values(others).includes(0) ? 1 : 0;

/** Follow node 0 in the first round, and node 1 in the second. */
const obey: Rule['update'] = (own, others, { id, round }) =>
  id === round - 1 ? own : (others[round - 1] ?? 0);

/** Flawed consensus protocols for three synchronous nodes, one of which may be a traitor. */
export const byzantineAttempts = [
  {
    name: 'the majority',
    idea: 'Two of three are loyal, so do what most say.',
    role: createVoter({ rounds: 1, update: takeMajority }),
  },
  {
    name: 'vote twice',
    idea: 'Vote, and then vote on what came out.',
    role: createVoter({ rounds: 2, update: takeMajority }),
  },
  {
    name: 'confirm nine times',
    idea: 'Vote until all must be of one mind.',
    role: createVoter({ rounds: 9, update: takeMajority }),
  },
  {
    name: 'five copies',
    idea: 'Say everything five times, and ignore anyone who contradicts himself.',
    role: createVoter({ rounds: 2, copies: 5, update: takeMajority }),
  },
  {
    name: 'unanimity',
    idea: 'Decide 1 only if nobody is against it.',
    role: createVoter({ rounds: 1, update: requireUnanimity }),
  },
  {
    name: 'a king',
    idea: 'Node 0 decides, and all others obey.',
    role: createVoter({ rounds: 1, update: obey }),
  },
  {
    name: 'a deputy',
    idea: 'Obey node 0, and then node 1, who tells everyone what he has heard.',
    role: createVoter({ rounds: 2, update: obey }),
  },
  { name: 'two kings', idea: 'One king after the other: one of them is loyal.', role: phaseKingNode(1, 2) },
];
