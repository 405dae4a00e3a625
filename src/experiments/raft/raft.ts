import { uniform } from '../../model/network.js';
import type { End } from '../../model/system.js';
import { type RaftNode, raftMutants, raftNode } from '../../protocols/raft/raft.js';
import { experiment, LOSS } from '../define-experiment.js';
import { isSafe, withHistory } from './raft-safety.js';

const someLiveNode = (holds: (node: RaftNode) => boolean) => (end: End) =>
  end.nodes.some(({ state, crashed }) => !crashed && state !== null && holds(state as RaftNode));

/**
 * Raft with one command per node. By default there are five nodes, and a run lasts one second. `leader`: some live node
 * leads at the end. `committed`: some live node has committed an entry. `unsafe`: one of the paper's five safety
 * properties is violated, which only happens with a `mutant`.
 *
 * Source: D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014.
 *
 * @throws ArgumentError if a parameter is out of range
 * @example
 * const { leader: elected, unsafe } = sample(raft({ loss: 0.5 }), { trials: 200 }).outcomes;
 * elected.rate > 0.3 && elected.rate < 0.6   // true
 * unsafe.rate                                // 0
 */
export const raft = experiment({
  name: 'raft',
  about: 'Raft leader election and log replication: is a leader elected in time?',
  slide: 'none',
  parameters: {
    nodes: { kind: 'whole', least: 1, most: 100, default: 5, about: 'nodes, each with a command' },
    loss: LOSS,
    delay: { kind: 'delay', default: 'uniform:5:15', about: 'how long a message takes' },
    least: { kind: 'number', least: 0, default: 150, about: 'minimum election timeout, in ms' },
    spread: {
      kind: 'number',
      least: 0,
      default: 150,
      about: 'maximum random addition to the election timeout, in ms',
    },
    within: { kind: 'number', least: 0, default: 1000, about: 'length of a run, in ms' },
    terms: {
      kind: 'whole',
      least: 0,
      most: 1000,
      default: 0,
      about: 'the last term, or 0 for no limit; explore needs a limit',
    },
    mutant: { kind: 'word', choices: raftMutants, default: 'none', about: 'a rule to leave out' },
  },
  system: ({ nodes, loss, least, spread, within, terms, mutant }, delay) => ({
    nodes,
    role: withHistory(
      raftNode({
        election: uniform(least, least + spread),
        mutant,
        ...(terms === 0 ? {} : { terms }),
      }),
    ),
    inputs: Array.from({ length: nodes }, (_, node) => `v${node}`),
    network: { loss, delay },
    outcomes: {
      leader: someLiveNode(({ role }) => role === 'leader'),
      committed: someLiveNode(({ commitIndex }) => commitIndex > 0),
      unsafe: (end: End) => !isSafe(end),
    },
    until: within,
  }),
  unproven: ({ nodes, mutant }) =>
    mutant === 'none' || nodes === 1 ? null : { range: "mutant 'none'", expected: { unsafe: false } },
});
