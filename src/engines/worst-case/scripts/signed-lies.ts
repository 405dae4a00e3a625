/*
 * Supports scripts of lies against a protocol with signatures. A script is fixed before the run, so it cannot count on a loyal node's
 * having signed anything. But a message that bears only traitors' signatures is no forgery in any run. Such messages come from
 * *rehearsals*: recorded runs in which only the would-be traitors take part.
 *
 * For example, in a signed broadcast, a rehearsal of nodes 0 and 1 has node 1 relay node 0's order with both signatures. For that message,
 * `listSigners` gives nodes 0 and 1, so a script may use it only if both are traitors.
 */
import { holdsSignature, listSigners } from '../../../model/signature-formats.js';
import { type SignatureWatcher, watchSignatures } from '../../../model/signature-log.js';
import { addTime } from '../../../model/time.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { findStrings } from '../../fuzz/timed/message-parts.js';
import type { Random } from '../../random/random.js';
import type { TransitionCache } from '../../state-space/transition-cache.js';
import type { SentMessage } from './cached-trials.js';
import type { LoyalRecording } from './record-runs.js';

/** Learns from recorded runs whose key each signature takes. */
export class SignatureIndex {
  /** Whether a node has verified a signature that it got in an encoded form. Any message could then bear one. */
  hasHidden = false;
  /** By signature, the node that has made it. */
  private readonly signers = new Map<string, number>();

  /** Whether any node has signed or verified. */
  get isUsed(): boolean {
    return this.signers.size > 0;
  }

  /** Runs `work`, and notes every signature that is made or verified meanwhile. Its steps must go through `cache`. */
  watch<Result>(cache: TransitionCache, work: () => Result): Result {
    // A node may verify what it has signed in the same step. Each computed step is a miss of the cache, so that count identifies it.
    const signedInStep = new Map<string, number>();
    const watcher: SignatureWatcher = {
      onSign: (node, signature) => {
        this.signers.set(signature, node);
        signedInStep.set(signature, cache.misses);
      },
      onVerify: (node, text, signature, scheme) => {
        if (!scheme.isSignedBy(node, text, signature)) return false;
        this.signers.set(signature, node);
        // Any other signature must have reached the node as plain text: in the message, its state or the inputs.
        const { lastEvent, lastLocal } = cache;
        const visible = [lastEvent?.event, lastLocal?.state, lastLocal?.variant.system.inputs] as Value;
        if (signedInStep.get(signature) !== cache.misses)
          this.hasHidden ||= findStrings(visible, (one) => one.includes(signature)).length === 0;
        return true;
      },
    };
    return watchSignatures(watcher, work);
  }

  /** Lists the nodes whose signatures a message bears, with −1 for a signature of unknown origin. */
  listSigners(message: Value): number[] {
    return findStrings(message, holdsSignature).flatMap((text) => listSigners(text, this.signers));
  }
}

/**
 * Draws attacks of a single message from a rehearsal, which one loyal node gets on time or later. It alone must then pass the
 * news on, so signed protocols suffer most from these.
 *
 * @param delay a message's typical delay, in ms
 * @param duration the time by which the loyal nodes decide, in ms
 */
export function drawSingleLies(
  rehearsals: readonly LoyalRecording[],
  { count, delay, duration }: { readonly count: number; readonly delay: number; readonly duration: number },
  random: Random,
): { readonly lie: SentMessage; readonly traitors: readonly number[] }[] {
  const candidates = rehearsals.flatMap(({ messages, participants }) =>
    messages.filter(({ to }) => !participants.includes(to)).map((lie) => ({ lie, traitors: participants })),
  );
  // Long chains of signatures are rare and come late, so each round gets the same share.
  const rounds = [...groupBy(candidates, ({ lie }) => Math.round(lie.sent / delay)).values()];
  return Array.from({ length: rounds.length > 0 ? count : 0 }, () => {
    const { lie, traitors } = random.pick(random.pick(rounds));
    const delaysLeft = Math.max(1, Math.ceil((duration - lie.sent) / delay));
    const wait = random.chance(0.5) ? 0 : random.below(delaysLeft);
    // Half a delay puts it between the loyal messages.
    const sent = addTime(lie.sent, (wait + 0.5) * delay);
    return { lie: { ...lie, sent }, traitors };
  });
}
