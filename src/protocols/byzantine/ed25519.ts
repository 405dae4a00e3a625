/** Ed25519 has its own module so that a serialized protocol can refer to it by name. It is too large to copy. */
export { ed25519 } from '@noble/curves/ed25519.js';
