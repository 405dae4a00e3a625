import type { Property } from '../../engines/state-space/properties.js';
import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import type { Acceptor } from '../../protocols/paxos/paxos.js';
import type { Mistake } from '../shared/feedback.js';

const leaders = ({ nodes }: End, { parameters }: System) => nodes.slice(0, parameters.leaders as number);
const acceptors = ({ nodes }: End, { parameters }: System) => nodes.slice(parameters.leaders as number);

const decided = ({ nodes }: End) => nodes.flatMap(({ decisions }) => decisions);
const oneAtMost = (values: readonly (Value | undefined)[]) => new Set(values).size < 2;

/** Common wrong formulations of consistency. */
export const MISTAKES: readonly Mistake<Property['holds']>[] = [
  { message: 'Your property is true in every state, whatever is decided.', rule: () => true },
  { message: 'Your property is the opposite of consistency.', rule: (at) => !oneAtMost(decided(at)) },
  {
    message:
      'Your property counts undefined as a value. But decided is undefined at every node that has not decided, and acceptors never decide.',
    rule: ({ nodes }) => oneAtMost(nodes.map((node) => node.decided)),
  },
  {
    message:
      'Your property counts undefined as a value. But decided is undefined at a leader that has not decided.',
    rule: (at, system) => oneAtMost(leaders(at, system).map((leader) => leader.decided)),
  },
  {
    message:
      'Your property also requires all leaders to decide. But it is checked in every state, including the first, and a round may fail.',
    rule: (at, system) =>
      leaders(at, system).every((leader) => leader.decided !== undefined) && oneAtMost(decided(at)),
  },
  {
    message: 'Several leaders may decide, as long as they decide the same value.',
    rule: (at) => decided(at).length < 2,
  },
  {
    message: 'Your property looks at only two leaders. There may be more.',
    rule: ({ nodes }) => oneAtMost(decided({ nodes: nodes.slice(0, 2) })),
  },
  {
    message:
      'Your property looks at accepted values. Acceptors may accept different values, for example in a failed round and in a newer one. Only the decisions of the leaders count.',
    rule: (at, system) =>
      oneAtMost(
        acceptors(at, system).flatMap(({ state }) => {
          const accepted = (state as Acceptor | null)?.accepted ?? null;
          return accepted === null ? [] : [accepted.value];
        }),
      ),
  },
];
