/** Ed25519 has its own module so that a serialized protocol can refer to it by name. It is too large to copy. */
import { ed25519 as curve } from '@noble/curves/ed25519.js';
import { runUnwatched } from '../../util/side-effects/nondeterminism.js';

/** Operations on a secret key are blinded with random numbers, which do not affect their results, so a handler may call them. */
export const ed25519 = {
  getPublicKey: (secretKey: Uint8Array): Uint8Array => runUnwatched(() => curve.getPublicKey(secretKey)),
  sign: (message: Uint8Array, secretKey: Uint8Array): Uint8Array =>
    runUnwatched(() => curve.sign(message, secretKey)),
  verify: (signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean =>
    curve.verify(signature, message, publicKey),
};
