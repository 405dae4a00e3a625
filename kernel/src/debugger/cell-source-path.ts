/**
 * Cells have no file, so debuggers identify them by a path containing a hash of their text. Clients compute the same
 * path from the method, seed, prefix and suffix in `debugInfo`.
 */
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';

export const HASH_SEED = 0xc70f6907;
/** Differs per process, which is how JupyterLab detects a restarted kernel. */
export const PREFIX = join(tmpdir(), `quorumlab_${process.pid}`) + sep;
export const SUFFIX = '.ts';

export function cellPath(code: string): string {
  return `${PREFIX}${murmur2(Buffer.from(code), HASH_SEED)}${SUFFIX}`;
}

const M = 0x5bd1e995;

/** The 32-bit MurmurHash2, by Austin Appleby. */
function murmur2(bytes: Buffer, seed: number): number {
  const mixed = (k: number): number => {
    const product = Math.imul(k, M);
    return Math.imul(product ^ (product >>> 24), M);
  };
  const rest = bytes.length % 4;
  const whole = bytes.length - rest;
  let hash = seed ^ bytes.length;
  for (let at = 0; at < whole; at += 4) hash = Math.imul(hash, M) ^ mixed(bytes.readInt32LE(at));
  if (rest > 0) hash = Math.imul(hash ^ bytes.readUIntLE(whole, rest), M);
  hash = Math.imul(hash ^ (hash >>> 13), M);
  return (hash ^ (hash >>> 15)) >>> 0;
}
