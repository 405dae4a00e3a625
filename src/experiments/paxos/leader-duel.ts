import { together } from '../../model/compose-roles.js';
import type { End } from '../../model/system.js';
import { type Backoff, backoffs, type PaxosNode, paxosNode } from '../../protocols/paxos/paxos-node.js';
import { proposing } from '../../protocols/paxos/proposing-client.js';
import { ArgumentError } from '../../util/errors.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';

/** Where the would-be leaders stand. */
const leadersIn = ({ nodes }: End) =>
  nodes.flatMap(({ state }) => (state as { paxos: PaxosNode } | null)?.paxos.leader ?? []);

/**
 * Would-be leaders who overtake each other (slide "Paxos Algorithm (Lamport)": another round can be started by the leader or a
 * new leader). Whoever hears of a newer round than its own begins one that is newer still: at once, or when it has backed
 * off. Nothing is lost. `decided`: one of their first rounds has succeeded, so many for each at most. The mean `rounds` are
 * those that they have begun, all together.
 *
 * Two leaders who do not back off never decide. With back-off a round fails if the other one waits for 0 ms: with probability
 * 1/4 (random), or 1/2^k where that one has begun k rounds (exponential). The two begin at the same time, so that the first
 * round of all always fails.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more leaders than nodes, or a delay without a bound
 * @example
 * const decided = (backoff: Backoff) => duel({ leaders: 2, backoff, rounds: 1 }).exact.decided;
 * backoffs.map(decided)   // [0, 0.75, 0.5]
 */
export const duel = experiment({
  name: 'duel',
  about: 'several leaders of Paxos who overtake each other: is anything decided?',
  slide: 'Paxos Algorithm (Lamport)',
  parameters: {
    leaders: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 2,
      about: 'nodes that want to lead; at most all',
    },
    nodes: { kind: 'whole', least: 1, most: 100, default: 5, about: 'nodes, the leaders included' },
    backoff: {
      kind: 'word',
      choices: backoffs,
      default: 'none',
      about: 'how long a leader waits that was overtaken',
    },
    rounds: { kind: 'whole', least: 1, most: 100, default: 5, about: 'rounds that each may begin, at most' },
  },
  system: ({ leaders, nodes, backoff, rounds }, delay) => {
    if (leaders > nodes) {
      throw new ArgumentError(
        `leaders of duel must be at most ${nodes}, as there are ${nodes} nodes, but is ${leaders}.`,
      );
    }
    const paxos = paxosNode({
      timeout: 5 * requireDelayBound(delay, 'duel') + 1,
      backoff: backoff as Backoff,
      // One more, which does not count: else nobody would be left to overtake the last one.
      rounds: rounds + 1,
    });
    const counts = (round: number) => round <= rounds * nodes;
    return {
      nodes,
      role: together({ wish: proposing(), paxos }),
      inputs: Array.from({ length: nodes }, (_, id) => (id < leaders ? `v${id}` : null)),
      network: { delay },
      outcomes: {
        decided: (end: End) =>
          leadersIn(end).some(
            ({ leading }) => leading.accepts > 0 && leading.phase === 'done' && counts(leading.round),
          ),
      },
      measures: {
        rounds: (end: End) =>
          leadersIn(end).reduce((sum, { led, leading }) => sum + led - (counts(leading.round) ? 0 : 1), 0),
      },
    };
  },
  exact: ({ leaders, backoff, rounds }, delay) => {
    if (leaders === 1) return { decided: 1 };
    if (backoff === 'none') return { decided: 0 };
    if (leaders > 2 || delay.law !== 'constant') return {};
    // The second round of all, and the third, … fail if the other leader waits for 0 ms. It has begun 1, 1, 2, 2, … rounds.
    const fails = Array.from({ length: 2 * rounds - 1 }, (_, i) =>
      backoff === 'random' ? 1 / 4 : 1 / 2 ** Math.min(10, Math.ceil((i + 1) / 2)),
    );
    return { decided: 1 - fails.reduce((all, one) => all * one, 1) };
  },
});
