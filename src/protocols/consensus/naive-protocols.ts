/*
 * Five naive protocols for binary consensus (slide "Fault Tolerance"; notebook 03). Each node's input is a
 * bit. Each protocol gives up one property:
 *
 *   protocol             gives up         for example
 *   alwaysZero           non-triviality   it decides 0 even if all inputs are 1
 *   ownBit               consistency      nodes with different inputs disagree
 *   waitForAll           termination      a node that misses one vote waits forever
 *   majorityByDeadline   consistency      of the votes 1, 0 and 1, a node that misses a 1 decides 0, and the others 1
 *   leaderDecides        termination      nobody decides if node 0 crashes at the start
 *
 * Two of them count votes instead of voters, so they reject networks that duplicate messages.
 */
import { type Action, decide, setTimer, toEveryone } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkNumber, invalidArgument } from '../../util/arguments/argument-checks.js';

export type Bit = 0 | 1;

/** Checks a field of a message, into which a traitor can put anything. */
export const isBit = (value: unknown): value is Bit => value === 0 || value === 1;

/** A message that carries the sender's bit. */
export interface Vote {
  readonly type: 'Vote';
  readonly bit: Bit;
}

/** The votes that a node has received, including its own. */
export interface Votes {
  readonly heard: number;
  /** The number of votes for 1. */
  readonly ones: number;
}

const COUNTING = { noDuplicates: 'it counts votes, so a duplicate would count as the vote of another node' };

/** The empty state of a stateless role. */
export type Forgetful = Record<string, never>;

/**
 * Decides 0 without sending any message.
 *
 * @example
 * run(system({ nodes: 2, role: alwaysZero, inputs: [1, 1] })).end.nodes.map(({ decided }) => decided)   // [0, 0]
 */
export const alwaysZero = role<Forgetful, never>({ start: () => [{}, decide(0)] });

/**
 * Decides the node's own input without sending any message.
 *
 * @example
 * run(system({ nodes: 2, role: ownBit, inputs: [0, 1] })).end.nodes.map(({ decided }) => decided)   // [0, 1]
 */
export const ownBit = role<Forgetful, never>({ start: (self) => [{}, decide(readInputBit(self))] });

/**
 * Sends its bit to everyone, waits for all votes, and decides the majority. A tie decides 0.
 *
 * @example
 * const three = system({ nodes: 3, role: waitForAll, inputs: [1, 0, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)                  // [1, 1, 1]
 * run(three, { lose: [1] }).end.nodes.map(({ decided }) => decided)   // [1, undefined, 1]
 */
export const waitForAll = role<Votes, Vote>({
  needs: COUNTING,
  start: (self) => [NO_VOTES, ...sendVote(self)],
  on: {
    Vote: (me, vote, _, { nodes }) => {
      const now = countVote(me, vote);
      return now.heard === nodes ? [now, decide(majorityBit(now))] : now;
    },
  },
});

/**
 * Creates a role that sends its bit to everyone and, at the deadline, decides the majority of the votes received. A tie
 * decides 0.
 *
 * @param deadline in ms
 * @throws ArgumentError unless `deadline` is a finite number of at least 0
 * @example
 * const three = system({ nodes: 3, role: majorityByDeadline(2), inputs: [1, 0, 1] });
 * run(three, { lose: [1] }).end.nodes.map(({ decided }) => decided)   // [1, 0, 1]
 */
export function majorityByDeadline(deadline: number): Role<Votes, Vote> {
  checkNumber('deadline of majorityByDeadline', deadline, 0);
  return role<Votes, Vote>({
    needs: COUNTING,
    start: (self) => [NO_VOTES, ...sendVote(self), setTimer('deadline', deadline)],
    on: { Vote: countVote },
    timer: { deadline: (me) => [me, decide(majorityBit(me))] },
  });
}

/**
 * Decides the bit of node 0, which sends it to everyone.
 *
 * @example
 * const three = system({ nodes: 3, role: leaderDecides, inputs: [1, 0, 0] });
 * run(three, { lose: [2] }).end.nodes.map(({ decided }) => decided)   // [1, 1, undefined]
 */
export const leaderDecides = role<Forgetful, Vote>({
  start: (self) => (self.id === 0 ? [{}, ...sendVote(self)] : {}),
  on: { Vote: (me, { bit }) => [me, decide(bit)] },
});

const NO_VOTES: Votes = { heard: 0, ones: 0 };

const countVote = ({ heard, ones }: Votes, { bit }: Vote): Votes => ({ heard: heard + 1, ones: ones + bit });

const majorityBit = ({ heard, ones }: Votes): Bit => (ones > heard / 2 ? 1 : 0);

const sendVote = (self: Self): Action<Vote>[] => toEveryone(self, { type: 'Vote', bit: readInputBit(self) });

/** Returns the node's input, and throws unless it is a bit. */
export function readInputBit({ input }: Self): Bit {
  if (input === 0 || input === 1) return input;
  throw invalidArgument(
    "The node's input",
    '0 or 1',
    input,
    'Give the system one input per node, such as inputs: [0, 1, 1].',
  );
}

// The standard signatures of `reduce` require a sum of bits to be a bit. These match only arrays of bits.
declare global {
  interface Array<T> {
    reduce<Sum extends number>(
      this: readonly Bit[],
      add: (sum: T, bit: T, index: number, bits: T[]) => Sum,
      initial?: T,
    ): Sum | T;
  }
  interface ReadonlyArray<T> {
    reduce<Sum extends number>(
      this: readonly Bit[],
      add: (sum: T, bit: T, index: number, bits: readonly T[]) => Sum,
      initial?: T,
    ): Sum | T;
  }
}
