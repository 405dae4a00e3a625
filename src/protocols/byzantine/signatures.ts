import { recordSignature, type Scheme, type Signing, verifySignature } from '../../model/signature-log.js';
import { canonicalJson } from '../../model/values/value.js';
import { memoize } from '../../util/algorithms/memoize.js';
import { checkChoice } from '../../util/arguments/argument-checks.js';
import { ed25519 } from './ed25519.js';

/*
 * Node signatures. Each key is derived from the node's id so that results are reproducible. The keys are not secret
 * outside a simulation.
 */

export type { Signing };

export const signatureKinds = ['ed25519', 'symbolic'] as const;
export type SignatureKind = (typeof signatureKinds)[number];

/**
 * Returns a signature scheme for use in your own protocol. A node signs with its own id, and the receiver verifies.
 *
 * Under attack, a handler that signs for another node raises a `ProtocolError`, so verify with `isSignedBy`, not by
 * signing again. Traitors can pass on a signature inside a longer string only with that whole string, and a warning
 * says so.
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
  const scheme = findScheme(kind);
  return {
    sign: (node, text) => {
      const signature = scheme.sign(node, toText(text));
      recordSignature(node, signature);
      return signature;
    },
    isSignedBy: (node, text, signature) => verifySignature(node, toText(text), signature, scheme),
  };
}

/** Untyped code may sign other values. Different objects must not all become '[object Object]'. */
function toText(given: unknown): string {
  const hasObject = (Array.isArray(given) ? given : [given]).some(
    (part) => typeof part === 'object' && part !== null,
  );
  return hasObject ? canonicalJson(given, 'the text of a signature') : String(given);
}

export const findScheme = (kind: unknown): Scheme =>
  checkChoice('kind of signingWith', kind, signatureKinds) === 'ed25519' ? REAL : SYMBOLIC;

const SYMBOLIC: Scheme = {
  kind: 'symbolic',
  sign: (node, text) => `${node} signs ${text}`,
  isSignedBy: (node, text, signature) => signature === `${node} signs ${text}`,
};

const encodeText = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A traitor may name any signer, and one that does not fit a byte, such as 3.5 or 259, must not share the key of node 3. */
function getSecretKey(node: number): Uint8Array {
  const byte = Number(node) & 255;
  if (`${byte}` === `${node}`) return new Uint8Array(32).fill(byte + 1);
  const key = new Uint8Array(32);
  key.set(encodeText(`node ${node}`).subarray(0, 32));
  return key;
}

const toHex = (data: Uint8Array): string =>
  Array.from(data, (byte) => byte.toString(16).padStart(2, '0')).join('');
const fromHex = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16));

// Signing takes about a millisecond and the same signatures recur, so results are cached.
const getPublicKey = memoize((node: number) => ed25519.getPublicKey(getSecretKey(node)));
const verify = memoize((node: number, signature: string, text: string) =>
  ed25519.verify(fromHex(signature), encodeText(text), getPublicKey(node)),
);

const REAL: Scheme = {
  kind: 'ed25519',
  sign: memoize((node: number, text: string) => toHex(ed25519.sign(encodeText(text), getSecretKey(node)))),
  isSignedBy: (node, text, signature) =>
    typeof signature === 'string' && /^[0-9a-f]{128}$/.test(signature) && verify(node, signature, text),
};
