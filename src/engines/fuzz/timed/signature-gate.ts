/*
 * Keeps traitors from forging. They may send a string with a signature in it only if they have received that string, or
 * made it with their own keys. `traitors.ts` passes each altered message with signatures through `repair`, and then
 * through `censor`.
 *
 * Suppose that a signed vote for 0 has been changed into a vote for 1. `repair` replaces its signature with the
 * placeholder '§0§', and calls the receiver's handler, which asks `isSignedBy(3, 'vote 1', '§0§')`. Now the gate knows
 * which signature is wanted. It fills that in if node 3 is a traitor, or if the traitors have received it. Otherwise
 * the old signature stays.
 */

import { holdsSignature, isSignature } from '../../../model/signature-formats.js';
import { watchSignatures } from '../../../model/signature-log.js';
import type { Value } from '../../../model/values/value.js';
import { findStrings, rewrite } from './message-parts.js';
import type { Message } from './timed-run.js';

/** What a traitor sends in place of a signature that it does not have. */
const NO_SIGNATURE = 'forged';

const PLACEHOLDER = /§(\d+)§/g;

export class SignatureGate {
  private readonly traitors: readonly number[];
  private readonly known = new Set<string>();
  /** Most protocols have no signatures, so messages are searched only when a lie has one. */
  private unread: Message[] = [];

  constructor(traitors: readonly number[]) {
    this.traitors = traitors;
  }

  /** Notes a message that a traitor has received, or that a twin has made from such messages. */
  learn(message: Message): void {
    this.unread.push(message);
  }

  private readMessages(): void {
    for (const text of findStrings(this.unread, holdsSignature)) this.known.add(text);
    this.unread = [];
  }

  /** Blanks what the traitors cannot know. Returns null if that is not possible, because it is a key. */
  censor(message: Message): Message | null {
    this.readMessages();
    const isForged = (text: string): boolean => holdsSignature(text) && !this.known.has(text);
    if (findStrings(message, isForged).length === 0) return message;
    const blanked = rewrite(message, (part) =>
      typeof part === 'string' && isForged(part) ? NO_SIGNATURE : undefined,
    );
    return findStrings(blanked, isForged).length === 0 ? (blanked as Message) : null;
  }

  /**
   * Makes the signatures of an altered message fit again, as far as the traitors can. The receiver's handler is tried on a
   * copy with placeholders, which reveals the signer and the text that it expects for each.
   *
   * @param tryHandler calls that handler, and discards its result
   */
  repair(message: Message, tryHandler: (message: Value) => void): Message {
    this.readMessages();
    const slots: string[] = [];
    const probe = rewrite(message, (part) =>
      typeof part === 'string' && isSignature(part) ? `§${slots.push(part) - 1}§` : undefined,
    );
    const fill = (text: string): string =>
      text.replace(PLACEHOLDER, (all, slot) => slots[Number(slot)] ?? all);
    const settled = new Set<number>();
    watchSignatures(
      {
        onSign: () => {},
        onVerify: (node, given, signature, scheme) => {
          const slot = /^§\d+§$/.test(signature) ? Number(signature.slice(1, -1)) : -1;
          if (slot < 0) return scheme.isSignedBy(node, given, signature);
          const expected = scheme.sign(node, fill(given));
          // A text can quote a signature, and signing it must not reveal one that the traitors lack.
          const mayBeSigned = slots.every((one, i) => !given.includes(`§${i}§`) || this.known.has(one));
          if (this.traitors.includes(node) && mayBeSigned) this.known.add(expected);
          if (!settled.has(slot) && this.known.has(expected)) slots[slot] = expected;
          if (slots[slot] !== expected) return false;
          settled.add(slot);
          return true;
        },
      },
      () => tryHandler(probe),
    );
    return rewrite(probe, (part) => (typeof part === 'string' ? fill(part) : undefined)) as Message;
  }
}
