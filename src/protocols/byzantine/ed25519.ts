/** The curve of the signatures, in a module of its own: a protocol that is sent elsewhere names it, as it is too large to come along. */
export { ed25519 } from '@noble/curves/ed25519.js';
