import type { Run } from '../../engines/simulate/run.js';
import type { Signers } from '../../model/signature-log.js';
import type { Value } from '../../model/value.js';
import type { SentMessage } from './synchronous-network.js';

/**
 * The signatures in a message, at any depth. What only looks like one is none: anybody can write it.
 *
 * @example
 * signaturesIn({ type: 'Order', bit: 1, by: ['0 signs 1'] }, new Map([['0 signs 1', 0]]))   // ['0 signs 1']
 */
export function findSignatures(message: Value, signers: Signers): string[] {
  if (typeof message === 'string') return signers.has(message) ? [message] : [];
  if (typeof message !== 'object' || message === null) return [];
  return Object.values(message).flatMap((part) => findSignatures(part as Value, signers));
}

/** What traitors cannot say in a run: it holds the signature of a loyal node that none of them has seen by then. */
export function findForgeries(
  { byzantine, messages }: Run,
  speeches: readonly SentMessage[],
  signers: Signers,
): SentMessage[] {
  if (signers.size === 0) return [];
  const seen = new Map<string, number>();
  for (const { to, from, arrived, message } of messages) {
    if (arrived === null || byzantine.includes(from) || !byzantine.includes(to)) continue;
    for (const signature of findSignatures(message, signers)) {
      if (!seen.has(signature)) seen.set(signature, arrived);
    }
  }
  return speeches.filter(({ message, time }) =>
    findSignatures(message, signers).some(
      (signature) =>
        !byzantine.includes(signers.get(signature) as number) && (seen.get(signature) ?? Infinity) > time,
    ),
  );
}
