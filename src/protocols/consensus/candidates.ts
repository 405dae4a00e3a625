import { type Action, decide, setTimer, toEveryone } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkNumber, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/*
 * Five small candidates for consensus (slide "Fault Tolerance"): each node has a bit, its input, and they are to agree
 * on one. Each candidate is one sentence, and each gives something up. Two of them count votes, not
 * voters: a network that duplicates messages is refused.
 */

export type Bit = 0 | 1;

/** What nodes tell each other: a bit. */
export interface Vote {
  readonly type: 'Vote';
  readonly bit: Bit;
}

/** The votes that a node has heard, its own among them. */
export interface Votes {
  readonly heard: number;
  /** How many of them were for 1. */
  readonly ones: number;
}

const COUNTING = { noDuplicates: 'it counts votes, and a copy passes for the vote of another node' };

/** A node that has nothing to remember. */
export type Forgetful = Record<string, never>;

/**
 * "Always 0." Nobody has to say a word.
 *
 * @example
 * run(system({ nodes: 2, role: alwaysZero, inputs: [1, 1] })).end.nodes.map(({ decided }) => decided)   // [0, 0]
 */
export const alwaysZero = role<Forgetful, never>({ start: () => [{}, decide(0)] });

/**
 * "Everyone decides its own bit."
 *
 * @example
 * run(system({ nodes: 2, role: ownBit, inputs: [0, 1] })).end.nodes.map(({ decided }) => decided)   // [0, 1]
 */
export const ownBit = role<Forgetful, never>({ start: (self) => [{}, decide(readInputBit(self))] });

/**
 * "Tell everyone your bit. When you have heard from all, decide what most of them say." A tie is a 0.
 *
 * @example
 * const three = system({ nodes: 3, role: waitForAll, inputs: [1, 0, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)                  // [1, 1, 1]
 * run(three, { lose: [1] }).end.nodes.map(({ decided }) => decided)   // [1, undefined, 1]
 */
export const waitForAll = role<Votes, Vote>({
  needs: COUNTING,
  start: (self) => [NOTHING_HEARD, ...tellBit(self)],
  on: {
    Vote: (me, vote, _, { nodes }) => {
      const now = counted(me, vote);
      return now.heard === nodes ? [now, decide(mostOf(now))] : now;
    },
  },
});

/**
 * "Tell everyone your bit. When time is up, decide what most of those say whom you have heard." A tie is a 0.
 *
 * @param deadline in ms
 * @throws ArgumentError where that is no number of at least 0
 * @example
 * const three = system({ nodes: 3, role: majorityByDeadline(2), inputs: [1, 0, 1] });
 * run(three, { lose: [1] }).end.nodes.map(({ decided }) => decided)   // [1, 0, 1]
 */
export function majorityByDeadline(deadline: number): Role<Votes, Vote> {
  checkNumber('deadline of majorityByDeadline', deadline, 0);
  return role<Votes, Vote>({
    needs: COUNTING,
    start: (self) => [NOTHING_HEARD, ...tellBit(self), setTimer('deadline', deadline)],
    on: { Vote: counted },
    timer: { deadline: (me) => [me, decide(mostOf(me))] },
  });
}

/**
 * "Node 0 tells everyone its bit. Whoever hears it decides it."
 *
 * @example
 * const three = system({ nodes: 3, role: leaderDecides, inputs: [1, 0, 0] });
 * run(three, { lose: [2] }).end.nodes.map(({ decided }) => decided)   // [1, 1, undefined]
 */
export const leaderDecides = role<Forgetful, Vote>({
  start: (self) => (self.id === 0 ? [{}, ...tellBit(self)] : {}),
  on: { Vote: (me, { bit }) => [me, decide(bit)] },
});

const NOTHING_HEARD: Votes = { heard: 0, ones: 0 };

const counted = ({ heard, ones }: Votes, { bit }: Vote): Votes => ({ heard: heard + 1, ones: ones + bit });

const mostOf = ({ heard, ones }: Votes): Bit => (ones > heard / 2 ? 1 : 0);

const tellBit = (self: Self): Action<Vote>[] => toEveryone(self, { type: 'Vote', bit: readInputBit(self) });

/** @throws ArgumentError for a node whose input is no bit */
export function readInputBit({ input }: Self): Bit {
  if (input === 0 || input === 1) return input;
  throw new ArgumentError(
    `its input must be a bit, 0 or 1, but is ${formatValue(input)}; give the system one a node, such as inputs: [0, 1, 1]`,
  );
}
