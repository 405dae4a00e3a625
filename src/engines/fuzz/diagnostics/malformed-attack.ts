/* Names the malformed message on which an attack rests, so that a missing check is not taken for a flaw of the algorithm. */
import type { Value } from '../../../model/values/value.js';
import type { Problem, TimedModel } from '../../question/problem.js';
import { Pacer } from '../pacer.js';
import type { Message } from '../timed/timed-run.js';
import { TimedRunner } from '../timed/timed-runner.js';

export interface SentMessage {
  readonly message: Value;
  readonly isLie: boolean;
}

/**
 * Names the first malformed lie of a run, as in "a traitor's Echo in which `bit` is '1'". Null if all are well-typed.
 *
 * @param sent in the order of their sending, because a loyal node may pass on what a malformed lie has told it
 */
export function findMalformedLie(problem: Problem, sent: readonly SentMessage[]): string | null {
  const timed: TimedModel = { ...(problem.timed as TimedModel), lies: 'well-typed' };
  let { types } = new TimedRunner({ ...problem, timed }, new Pacer()).profile;
  if (types === null) return null;
  for (const one of sent) {
    const message = one.message as Message;
    if (!one.isLie) types = types.widen([message]);
    const flaw = types.describeFlaw(message);
    if (flaw !== null) return `a traitor's ${message.type} in which ${flaw}`;
  }
  return null;
}

export const explainMalformedLie = (lie: string): string =>
  `The attack rests on a malformed message: ${lie}. Check each field before using it, or leave out \`malformed\` to test only the algorithm.`;
