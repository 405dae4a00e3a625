import { uniform } from '../../model/network.js';
import type { End } from '../../model/system.js';
import { type RaftNode, raftMutants, raft as replicating } from '../../protocols/raft/raft.js';
import { experiment, LOSS } from '../define-experiment.js';
import { isSafe, withHistory } from './raft-safety.js';

const some = (holds: (node: RaftNode) => boolean) => (end: End) =>
  end.nodes.some(({ state, crashed }) => !crashed && state !== null && holds(state as RaftNode));

/**
 * Raft with five nodes that have a command each: has it a `leader` within a second, and has that `committed` its command? Where
 * one of the five properties of its paper is lost, it is `unsafe`: that never happens, but where a rule is left out.
 *
 * Source: D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014.
 *
 * @throws ArgumentError, when called, for a parameter out of range
 * @example
 * const { leader, unsafe } = sample(raft({ loss: 0.5 }), { trials: 1000 }).outcomes;
 * leader.rate > 0.3 && leader.rate < 0.6   // true
 * unsafe.rate                              // 0
 */
export const raft = experiment({
  name: 'raft',
  about: 'nodes elect a leader, whose log all get: is there one in time?',
  slide: 'none',
  parameters: {
    nodes: { kind: 'whole', least: 1, most: 100, default: 5, about: 'nodes, each with a command' },
    loss: LOSS,
    delay: { kind: 'delay', default: 'uniform:5:15', about: 'how long a message takes' },
    least: { kind: 'number', least: 0, default: 150, about: 'the shortest time without a leader, in ms' },
    spread: { kind: 'number', least: 0, default: 150, about: 'how much longer it may be: chance decides' },
    within: { kind: 'number', least: 0, default: 1000, about: 'when the run is judged, in ms' },
    terms: {
      kind: 'whole',
      least: 0,
      most: 1000,
      default: 0,
      about: 'the last term: explore needs one; 0 is none',
    },
    mutant: { kind: 'word', choices: raftMutants, default: 'none', about: 'a rule to leave out' },
  },
  system: ({ nodes, loss, least, spread, within, terms, mutant }, delay) => ({
    nodes,
    role: withHistory(
      replicating({
        election: uniform(least, least + spread),
        mutant,
        ...(terms === 0 ? {} : { terms }),
      }),
    ),
    inputs: Array.from({ length: nodes }, (_, node) => `v${node}`),
    network: { loss, delay },
    outcomes: {
      leader: some(({ role }) => role === 'leader'),
      committed: some(({ commitIndex }) => commitIndex > 0),
      unsafe: (end: End) => !isSafe(end),
    },
    until: within,
  }),
});
