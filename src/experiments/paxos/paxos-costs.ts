import type { Run } from '../../engines/simulate/run.js';
import type { PaxosMessage } from '../../protocols/paxos/paxos.js';

/**
 * What a run of Paxos costs, for `measure`: how many rounds were started, how many messages were sent, and the time until the first
 * decision in ms.
 *
 * @example
 * const { rounds, messages, time } = measure(paxos({ nodes: 5, loss: 0 }), paxosCosts);
 * [rounds.mean, messages.mean, time.mean]   // [1, 16, 4]
 */
export const paxosCosts = Object.freeze({
  rounds: ({ messages }: Run): number =>
    new Set(
      messages.flatMap(({ message }) => {
        const { type, round } = message as PaxosMessage;
        return type === 'Collect' ? [round] : [];
      }),
    ).size,
  messages: ({ messages }: Run): number => messages.length,
  time: ({ events }: Run): number | null => events.find(({ decided }) => decided !== undefined)?.time ?? null,
});
