/* Byzantine protocols with planted bugs, and the sizes at which the correct ones must break. They use the built library. */
import type { FuzzOptions, Property, System, Timing } from 'quorumlab';
import * as bracha from './bracha.mjs';
import * as casperFfg from './casper-ffg.ts';
import * as chainedHotStuff from './chained-hotstuff.mjs';
import * as dolevStrong from './dolev-strong.mjs';
import * as fab from './fab.ts';
import * as jolteon from './jolteon.ts';
import * as majorityVote from './majority-vote.mjs';
import * as oralMessages from './oral-messages.mjs';
import * as pbft from './pbft.mjs';
import * as phaseKing from './phase-king.mjs';
import * as signedEcho from './signed-echo.mjs';
import * as simplex from './simplex.ts';
import * as synchronousSynod from './synchronous-synod.mjs';
import * as tendermint from './tendermint.mjs';
import * as zyzzyva from './zyzzyva.ts';

interface Settings {
  readonly nodes: number;
  readonly traitors: number;
  readonly bug?: string;
  readonly shape?: string;
  readonly signatures?: string;
}

export interface Model {
  readonly default: (settings: Settings) => System;
  readonly timing: Timing;
  readonly properties: readonly Property[];
  readonly bugs: { readonly [bug: string]: Settings };
  /** The fewest nodes that tolerate this many traitors, by the protocol's theorem. */
  readonly countNodes: (traitors: number) => number;
}

const define = (model: object, countNodes: Model['countNodes']) => ({ ...model, countNodes }) as Model;

export const MODELS = {
  'majority vote': define(majorityVote, (k) => 2 * k + 1),
  'oral messages': define(oralMessages, (k) => 3 * k + 1),
  'phase king': define(phaseKing, (k) => 4 * k + 1),
  'Dolev-Strong': define(dolevStrong, (k) => k + 2),
  Bracha: define(bracha, (k) => 3 * k + 1),
  Tendermint: define(tendermint, (k) => 3 * k + 1),
  PBFT: define(pbft, (k) => 3 * k + 1),
  FaB: define(fab, (k) => 3 * k + 1),
  Zyzzyva: define(zyzzyva, (k) => 3 * k + 1),
  'synchronous Synod': define(synchronousSynod, (k) => 2 * k + 1),
  // Their quorums keep them safe at any size, and they claim no liveness.
  'chained HotStuff': define(chainedHotStuff, (k) => k + 2),
  'signed echo': define(signedEcho, (k) => k + 2),
};

export type ModelName = keyof typeof MODELS;

/**
 * Adds the models that were written without knowledge of the search, for 4 nodes and one traitor. Scripted attacks prove their
 * bugs, and no test requires the search to find them.
 */
export const BENCHMARK_MODELS = {
  ...MODELS,
  Simplex: define(simplex, (k) => 3 * k + 1),
  Jolteon: define(jolteon, (k) => 3 * k + 1),
  'Casper FFG': define(casperFfg, (k) => 3 * k + 1),
};

export type BenchmarkName = keyof typeof BENCHMARK_MODELS;

/** Returns the arguments of `fuzz` for a model, by default at the size at which its bug shows. */
export function prepare(
  name: BenchmarkName,
  given: Partial<Settings>,
  more: FuzzOptions = {},
): [System, FuzzOptions] {
  const { default: build, bugs, properties, timing, countNodes } = BENCHMARK_MODELS[name];
  const traitors = given.traitors ?? bugs[given.bug ?? '']?.traitors ?? 1;
  const settings = { nodes: countNodes(traitors), ...bugs[given.bug ?? ''], ...given, traitors };
  return [build(settings), { properties, timing, faults: { byzantine: traitors }, failFast: true, ...more }];
}
