import { recordSignature } from '../../model/signature-log.js';
import { checkChoice } from '../../util/argument-checks.js';
import { markAsCache } from '../../util/cache-marker.js';
import { ed25519 } from './ed25519.js';

/*
 * Signatures of nodes. Each has a key of its own, made from its number: the same on every machine, as everything here, and so no
 * secret to anyone but the nodes of a simulation.
 */

/** How a text is signed, and how one finds out whether a signature is good. */
export interface Signing {
  /** The signature of that node, which must be the one that signs. */
  readonly sign: (node: number, text: string) => string;
  readonly isSignedBy: (node: number, text: string, signature: string) => boolean;
}

export const signatureKinds = ['ed25519', 'symbolic'] as const;
export type SignatureKind = (typeof signatureKinds)[number];

/**
 * Signatures for a protocol of yours. A node signs with its own number; whoever gets a signature checks it.
 *
 * @param kind 'ed25519': 128 hexadecimal digits; or 'symbolic' for speed, which anybody could make, but none of our traitors does
 * @throws ArgumentError for another word
 * @example
 * const { sign, isSignedBy } = signingWith('ed25519');
 * const signature = sign(0, 'attack');
 * [isSignedBy(0, 'attack', signature), isSignedBy(0, 'retreat', signature), isSignedBy(1, 'attack', signature)]   // [true, false, false]
 */
export function signingWith(kind: SignatureKind): Signing {
  const { sign, isSignedBy } =
    checkChoice('the kind of signingWith', kind, signatureKinds) === 'ed25519' ? REAL : SYMBOLIC;
  return {
    sign: (node, text) => {
      const signature = sign(node, text);
      recordSignature(node, signature);
      return signature;
    },
    isSignedBy,
  };
}

const SYMBOLIC: Signing = {
  sign: (node, text) => `${node} signs ${text}`,
  isSignedBy: (node, text, signature) => signature === `${node} signs ${text}`,
};

const secretKey = (node: number): Uint8Array => new Uint8Array(32).fill(node + 1);
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A signature takes a millisecond, and the same ones come again and again: each is worked out once. */
const signatures = markAsCache(new Map<string, string>());
const verdicts = markAsCache(new Map<string, boolean>());
const publicKeys = markAsCache(new Map<number, Uint8Array>());
const MOST_REMEMBERED = 100_000;

const REAL: Signing = {
  sign: (node, text) =>
    remembered(signatures, `${node} ${text}`, () =>
      Array.from(ed25519.sign(bytes(text), secretKey(node)), (byte) =>
        byte.toString(16).padStart(2, '0'),
      ).join(''),
    ),
  isSignedBy: (node, text, signature) => {
    if (!/^[0-9a-f]{128}$/.test(signature)) return false;
    const publicKey = remembered(publicKeys, node, () => ed25519.getPublicKey(secretKey(node)));
    return remembered(verdicts, `${node} ${signature} ${text}`, () =>
      ed25519.verify(
        Uint8Array.from(signature.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16)),
        bytes(text),
        publicKey,
      ),
    );
  },
};

function remembered<Key, Value>(known: Map<Key, Value>, key: Key, work: () => Value): Value {
  const found = known.get(key) ?? work();
  if (known.size >= MOST_REMEMBERED) known.clear();
  known.set(key, found);
  return found;
}
