import { together } from '../../model/compose-roles.js';
import type { End } from '../../model/system.js';
import { backoffs, type PaxosNode, paxosNode } from '../../protocols/paxos/paxos-node.js';
import { proposing } from '../../protocols/paxos/proposing-client.js';
import { experiment, OPTIONAL_LOSS } from '../define-experiment.js';
import { checkNodeCount, requireDelayBound } from '../parameter-checks.js';
import { DUEL } from '../specifications.js';

/** Returns the leader state of every started node. */
const listLeaders = ({ nodes }: End) =>
  nodes.flatMap(({ state }) => (state as { paxos: PaxosNode } | null)?.paxos.leader ?? []);

/**
 * Duelling Paxos leaders (slide "Paxos Algorithm (Lamport)"). A leader that sees a higher round starts an even higher
 * one, immediately or after backing off. The outcome `decided` holds if one of the first `rounds`
 * rounds of any leader succeeds. The measure `rounds` counts the rounds started by all leaders.
 *
 * Without `loss` or back-off, two leaders never decide. With back-off, a round fails if the other leader waits 0 ms, which has
 * probability 1/4 (random), or 1/2^k after that leader's k-th round (exponential). The leaders start simultaneously, so
 * the very first round always fails.
 *
 * @throws ArgumentError if a parameter is out of range, `leaders` exceeds `nodes`, or the delay is unbounded
 * @example
 * const decided = (backoff: Backoff) => duel({ leaders: 2, backoff, rounds: 1 }).exact.decided;
 * backoffs.map(decided)   // [0, 0.75, 0.5]
 */
export const duel = experiment({
  name: 'duel',
  about: 'several leaders of Paxos who overtake each other: is anything decided?',
  slide: 'Paxos Algorithm (Lamport)',
  specification: DUEL,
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
      about: 'how long an overtaken leader waits',
    },
    rounds: { kind: 'whole', least: 1, most: 100, default: 5, about: 'rounds that each may begin, at most' },
    loss: OPTIONAL_LOSS,
  },
  system: ({ leaders, nodes, backoff, rounds, loss }, delay) => {
    checkNodeCount('leaders of duel', leaders, nodes);
    const paxos = paxosNode({
      timeout: 5 * requireDelayBound(delay, 'duel') + 1,
      backoff,
      // One extra, uncounted round, so that the last counted round can still be pre-empted.
      rounds: rounds + 1,
    });
    const counts = (round: number) => round <= rounds * nodes;
    return {
      nodes,
      role: together({ wish: proposing(), paxos }),
      inputs: Array.from({ length: nodes }, (_, id) => (id < leaders ? `v${id}` : null)),
      network: { loss, delay },
      outcomes: {
        decided: (end: End) =>
          listLeaders(end).some(
            ({ leading }) => leading.accepts > 0 && leading.phase === 'done' && counts(leading.round),
          ),
      },
      measures: {
        rounds: (end: End) =>
          listLeaders(end).reduce((sum, { led, leading }) => sum + led - (counts(leading.round) ? 0 : 1), 0),
      },
    };
  },
  exact: ({ leaders, backoff, rounds, loss }, delay) => {
    if (loss > 0) return {};
    if (leaders === 1) return { decided: 1 };
    if (backoff === 'none') return { decided: 0 };
    if (leaders > 2 || delay.law !== 'constant') return {};
    // Each later round fails if the other leader, which has started 1, 1, 2, 2, … rounds, waits 0 ms.
    const fails = Array.from({ length: 2 * rounds - 1 }, (_, i) =>
      backoff === 'random' ? 1 / 4 : 1 / 2 ** Math.min(10, Math.ceil((i + 1) / 2)),
    );
    return { decided: 1 - fails.reduce((all, one) => all * one, 1) };
  },
});
