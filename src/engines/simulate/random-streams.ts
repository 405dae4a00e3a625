import alea from 'seedrandom/lib/alea.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** The start of all random numbers: a number or a text. The same seed gives the same bytes everywhere. */
export type Seed = number | string;

/** The state of the `alea` generator: three fractions and a carry. */
export interface StreamState {
  s0: number;
  s1: number;
  s2: number;
  c: number;
}

/** Two to the power of −32. */
export const UNIT = 2.3283064365386963e-10;

/**
 * The random streams of a sample: one for each trial, by a hash of (seed, point, trial). So any trial can be replayed alone,
 * and no result depends on which thread ran a trial.
 *
 * (To seed a generator from a text for each trial would take half as long as a Paxos round. So the text is hashed once for a
 * sample, and a trial takes a few multiplications.)
 *
 * @param point which point of a sweep, from 0
 * @returns a function that sets `state` to the start of a trial's stream
 * @throws ArgumentError where the seed is neither a finite number nor a text
 */
export function trialStreams(seed: Seed, point = 0): (trial: number, state: StreamState) => void {
  if (typeof seed !== 'string' && !(typeof seed === 'number' && Number.isFinite(seed))) {
    throw new ArgumentError(`seed must be a number or a text, but is ${String(seed)}.`);
  }
  checkInteger('point', point, 0);
  const words = alea(`${seed}/${point}`);
  const [a, b, d] = [words.int32(), words.int32(), words.int32()];
  return (trial, state) => {
    const low = trial | 0;
    const high = (trial / 4294967296) | 0;
    let h = mixed(a ^ low);
    h = mixed(h ^ high ^ b);
    state.s0 = (h >>> 0) * UNIT;
    h = mixed(h + 0x9e3779b9);
    state.s1 = (h >>> 0) * UNIT;
    h = mixed((h + 0x9e3779b9) ^ d);
    state.s2 = (h >>> 0) * UNIT;
    state.c = 1;
  };
}

/** The next number of a stream, from 0 to just below 1: a step of alea. */
export function drawFrom(stream: StreamState): number {
  const x = 2091639 * stream.s0 + stream.c * UNIT;
  stream.s0 = stream.s1;
  stream.s1 = stream.s2;
  stream.c = x | 0;
  stream.s2 = x - stream.c;
  return stream.s2;
}

/** Murmur3's finaliser: every bit of the result depends on every bit of `h`, and no two inputs collide. */
function mixed(h: number): number {
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}
