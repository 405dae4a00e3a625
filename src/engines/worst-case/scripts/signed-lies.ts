/* What a script may say in a protocol with signatures. A message that bears only traitors' signatures is no forgery in any run. */
import { holdsSignature, listSigners } from '../../../model/signature-formats.js';
import { type SignatureWatcher, watchSignatures } from '../../../model/signature-log.js';
import { addTime } from '../../../model/time.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { findStrings } from '../../fuzz/timed/message-parts.js';
import type { Random } from '../../random/random.js';
import type { TransitionCache } from '../../state-space/transition-cache.js';
import type { Speech } from './cached-trials.js';
import type { LoyalRecording } from './record-runs.js';

/** Learns from recorded runs whose key each signature takes. */
export class SignatureIndex {
  /** Whether a node has verified a signature that it got in an encoded form. Any message could then bear one. */
  hasHidden = false;
  private readonly signers = new Map<string, number>();

  /** Whether any node has signed or verified. */
  get isUsed(): boolean {
    return this.signers.size > 0;
  }

  /** Runs `work`, whose steps must go through `cache`. */
  watch<Result>(cache: TransitionCache, work: () => Result): Result {
    // A node may verify what it has signed in the same step.
    const signedInStep = new Map<string, number>();
    const watcher: SignatureWatcher = {
      onSign: (node, signature) => {
        this.signers.set(signature, node);
        signedInStep.set(signature, cache.misses);
      },
      onVerify: (node, text, signature, scheme) => {
        if (!scheme.isSignedBy(node, text, signature)) return false;
        this.signers.set(signature, node);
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
): { readonly speech: Speech; readonly traitors: readonly number[] }[] {
  const candidates = rehearsals.flatMap(({ speeches, speakers }) =>
    speeches.filter(({ to }) => !speakers.includes(to)).map((speech) => ({ speech, traitors: speakers })),
  );
  // Long chains of signatures are rare and come late, so each round gets the same share.
  const rounds = [...groupBy(candidates, ({ speech }) => Math.round(speech.sent / delay)).values()];
  return Array.from({ length: rounds.length > 0 ? count : 0 }, () => {
    const { speech, traitors } = random.pick(random.pick(rounds));
    const slotsLeft = Math.max(1, Math.ceil((duration - speech.sent) / delay));
    const wait = random.chance(0.5) ? 0 : random.below(slotsLeft);
    const sent = addTime(speech.sent, (wait + 0.5) * delay);
    return { speech: { ...speech, sent }, traitors };
  });
}
