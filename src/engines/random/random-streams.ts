/*
 * The seeded random numbers of the engines. A *stream* is the sequence of numbers that one trial draws. It is held as a
 * small mutable record, which the simulator resets for each trial instead of creating a new generator. `random.ts`
 * wraps it in a class.
 */

import alea from 'seedrandom/lib/alea.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** A random seed: a number or a string. The same seed gives the same results on every platform. */
export type Seed = number | string;

/** The state of the `alea` generator: three fractions and a carry. */
export interface StreamState {
  s0: number;
  s1: number;
  s2: number;
  c: number;
  /** How many numbers the trial has drawn. */
  draws: number;
}

/** Creates a stream that is not seeded yet. See {@link trialStreams}. */
export const createStream = (): StreamState => ({ s0: 0, s1: 0, s2: 0, c: 1, draws: 0 });

/** Two to the power of −32. */
const UNIT = 2.3283064365386963e-10;

/**
 * Derives one random stream per trial from a hash of (seed, point, trial). Any trial can therefore be replayed alone,
 * and no result depends on which thread ran it.
 *
 * Seeding from a string for every trial would take half as long as a Paxos round, so the string is hashed once and each
 * trial costs a few multiplications.
 *
 * @param point the index of the sweep point
 * @returns a function that sets `state` to the start of a trial's stream
 * @throws ArgumentError if the seed is neither a finite number nor a string
 */
export function trialStreams(seed: Seed, point = 0): (trial: number, state: StreamState) => void {
  if (typeof seed !== 'string' && !(typeof seed === 'number' && Number.isFinite(seed))) {
    throw new ArgumentError(`seed must be a finite number or a string, but is ${String(seed)}.`);
  }
  checkInteger('point', point, 0);
  const words = alea(`${seed}/${point}`);
  const a = words.int32();
  const b = words.int32();
  const d = words.int32();
  return (trial, state) => {
    const low = trial | 0;
    const high = (trial / 4294967296) | 0;
    let h = mix(a ^ low);
    h = mix(h ^ high ^ b);
    state.s0 = (h >>> 0) * UNIT;
    h = mix(h + 0x9e3779b9);
    state.s1 = (h >>> 0) * UNIT;
    h = mix((h + 0x9e3779b9) ^ d);
    state.s2 = (h >>> 0) * UNIT;
    state.c = 1;
    state.draws = 0;
  };
}

/** Advances a stream by one step of alea, and returns a uniform number in [0, 1). */
export function drawFrom(stream: StreamState): number {
  const x = 2091639 * stream.s0 + stream.c * UNIT;
  stream.s0 = stream.s1;
  stream.s1 = stream.s2;
  stream.c = x | 0;
  stream.s2 = x - stream.c;
  stream.draws++;
  return stream.s2;
}

/** Returns true with probability `chance`. A certain result uses no random number. */
export function drawChance(chance: number, stream: StreamState): boolean {
  return chance > 0 && (chance >= 1 || drawFrom(stream) < chance);
}

/** Murmur3's finaliser: every bit of the result depends on every bit of `h`, and no two inputs collide. */
function mix(h: number): number {
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** Draws the result of a toss. A flip is a toss that shows 1 with probability `chance`. A certain one takes no random number. */
export function drawToss(sides: number, chance: number | undefined, stream: StreamState): number {
  if (chance === 0) return 0;
  if (chance === 1) return 1;
  const random = drawFrom(stream);
  return chance === undefined ? Math.floor(random * sides) : Number(random < chance);
}
