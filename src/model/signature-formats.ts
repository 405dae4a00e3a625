/* Recognizes the signatures of `signingWith`: a symbolic one, such as '2 signs attack', or Ed25519 in hexadecimal. */

const SYMBOLIC = /^(\d+) signs /;
const ED25519 = /^[0-9a-f]{128}$/;
const EITHER_INSIDE = /\d signs |[0-9a-f]{128}/;
const EACH_INSIDE = /(\d+) signs |[0-9a-f]{128}/g;

/** The length of '0 signs '. Most strings are shorter, and need no search. */
const MIN_LENGTH = 8;

export const isEd25519Signature = (text: string): boolean => ED25519.test(text);

export const isSignature = (text: string): boolean => SYMBOLIC.test(text) || ED25519.test(text);

/** Whether a string is a signature, or has one inside. */
export const holdsSignature = (text: string): boolean =>
  text.length >= MIN_LENGTH && EITHER_INSIDE.test(text);

/** Returns the node that a symbolic signature names, as it is written there, or undefined for any other string. */
export const findSymbolicSigner = (text: string): string | undefined => SYMBOLIC.exec(text)?.[1];

/** Lists the signers of all signatures in a string, with −1 for an Ed25519 signature that is not `known`. */
export function listSigners(text: string, known: ReadonlyMap<string, number>): number[] {
  const found = Array.from(text.matchAll(EACH_INSIDE), ([signature, named]) =>
    named === undefined ? (known.get(signature) ?? -1) : Number(named),
  );
  // Inside a longer string, a digit before a signature would pass for a part of its signer.
  if (!known.has(text)) for (const [signature, node] of known) if (text.includes(signature)) found.push(node);
  return found;
}
