import { recordSignature } from '../../model/signature-log.js';
import { checkChoice } from '../../util/argument-checks.js';
import { markAsCache } from '../../util/cache-marker.js';
import { ed25519 } from './ed25519.js';

/*
 * Node signatures. Each key is derived from the node's id so that results are reproducible. The keys are not secret
 * outside a simulation.
 */

/** A signature scheme. */
export interface Signing {
  /** Signs `text` with the key of `node`, which must be the calling node. */
  readonly sign: (node: number, text: string) => string;
  readonly isSignedBy: (node: number, text: string, signature: string) => boolean;
}

export const signatureKinds = ['ed25519', 'symbolic'] as const;
export type SignatureKind = (typeof signatureKinds)[number];

/**
 * Returns a signature scheme for use in your own protocol. A node signs with its own id, and the receiver verifies.
 *
 * @param kind 'ed25519' for real signatures of 128 hexadecimal digits, or 'symbolic' for fast ones. Symbolic signatures
 *   are forgeable, but the library's traitors never forge them.
 * @throws ArgumentError for any other `kind`
 * @example
 * const { sign, isSignedBy } = signingWith('ed25519');
 * const signature = sign(0, 'attack');
 * [isSignedBy(0, 'attack', signature), isSignedBy(0, 'retreat', signature), isSignedBy(1, 'attack', signature)]   // [true, false, false]
 */
export function signingWith(kind: SignatureKind): Signing {
  const { sign, isSignedBy } =
    checkChoice('kind of signingWith', kind, signatureKinds) === 'ed25519' ? REAL : SYMBOLIC;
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

/** Signing takes about a millisecond and the same signatures recur, so results are cached. */
const signatures = markAsCache(new Map<string, string>());
const verdicts = markAsCache(new Map<string, boolean>());
const publicKeys = markAsCache(new Map<number, Uint8Array>());
const MAX_CACHE_SIZE = 100_000;

const REAL: Signing = {
  sign: (node, text) =>
    cached(signatures, `${node} ${text}`, () =>
      Array.from(ed25519.sign(bytes(text), secretKey(node)), (byte) =>
        byte.toString(16).padStart(2, '0'),
      ).join(''),
    ),
  isSignedBy: (node, text, signature) => {
    if (!/^[0-9a-f]{128}$/.test(signature)) return false;
    const publicKey = cached(publicKeys, node, () => ed25519.getPublicKey(secretKey(node)));
    return cached(verdicts, `${node} ${signature} ${text}`, () =>
      ed25519.verify(
        Uint8Array.from(signature.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16)),
        bytes(text),
        publicKey,
      ),
    );
  },
};

function cached<Key, Value>(cache: Map<Key, Value>, key: Key, compute: () => Value): Value {
  const found = cache.get(key) ?? compute();
  if (cache.size >= MAX_CACHE_SIZE) cache.clear();
  cache.set(key, found);
  return found;
}
