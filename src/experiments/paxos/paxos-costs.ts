import type { Run } from '../../engines/simulate/run.js';
import type { PaxosMessage } from '../../protocols/paxos/paxos.js';

/**
 * Cost measures of a Paxos run, for `measure`: the number of rounds started, the number of messages sent, and the time
 * to the first decision in ms.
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
