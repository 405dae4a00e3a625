import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** The values that a node knows of, ascending. */
export interface KnownMessage {
  readonly type: 'Known';
  readonly values: readonly number[];
}

export interface FloodSetNode {
  /** From 1. */
  readonly round: number;
  /** The values that it knows of, ascending. */
  readonly known: readonly number[];
}

export interface FloodSetOptions {
  /** How many rounds there are: f + 1, where f nodes may crash. */
  readonly rounds: number;
  /** How long a round lasts, in ms: longer than any message takes. */
  readonly step: number;
}

/**
 * FloodSet, a consensus for synchronous systems, which operate in steps (slide "Consensus in Asynchronous Systems"). In
 * each round everyone tells everyone all the values that it knows of. After the last it decides the least of them.
 *
 * With f + 1 rounds it is right whichever f nodes crash: there is a round in which none does, and after that all know the
 * same. This needs steps that are long enough; a node goes on when its time is up, whatever is still under way.
 *
 * Source: N. A. Lynch, "Distributed Algorithms" (1996), chapter 6.
 *
 * @param options `rounds`: how many there are; `step`: how long each lasts, in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const three = system({ nodes: 3, role: floodSetNode({ rounds: 2, step: 2 }), inputs: [1, 0, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)                     // [0, 0, 0]
 * run(three, { lose: [3, 4] }).end.nodes.map(({ decided }) => decided)   // [0, 0, 0]: told again in round 2
 */
export function floodSetNode(options: FloodSetOptions): Role<FloodSetNode, KnownMessage> {
  checkOptionNames('floodSetNode', options, ['rounds', 'step']);
  const rounds = checkInteger('rounds of floodSetNode', options.rounds, 1);
  const step = checkNumber('step of floodSetNode', options.step, 0);

  const beginRound = (me: FloodSetNode): Step<FloodSetNode, KnownMessage> => [
    me,
    broadcast({ type: 'Known', values: me.known }),
    setTimer('end of round', step),
  ];
  return role<FloodSetNode, KnownMessage>({
    start: (self) => beginRound({ round: 1, known: [inputOf(self)] }),
    on: { Known: (me, { values }) => ({ ...me, known: union(me.known, values) }) },
    timer: {
      'end of round': (me) =>
        me.round < rounds ? beginRound({ ...me, round: me.round + 1 }) : [me, decide(Math.min(...me.known))],
    },
  });
}

const union = (some: readonly number[], more: readonly number[]): number[] =>
  [...new Set([...some, ...more])].sort((a, b) => a - b);

function inputOf({ input }: Self): number {
  if (typeof input === 'number') return input;
  throw new ArgumentError(
    `its input must be a number, but is ${formatValue(input)}; give the system one a node, such as inputs: [0, 1, 1]`,
  );
}
