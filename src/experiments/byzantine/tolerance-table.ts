import { everyRun } from '../../engines/simulate/every-run.js';
import type { Seed } from '../../engines/simulate/random-streams.js';
import { sample } from '../../engines/simulate/sample.js';
import { sampleOrigins } from '../../engines/simulate/sample-origin.js';
import type { System } from '../../model/system.js';
import {
  checkArray,
  checkChoice,
  checkInteger,
  checkOptionNames,
  formatValue,
} from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import type { bracha } from './bracha-broadcast.js';
import type { majorityVote } from './majority-vote.js';
import type { oralMessages } from './oral-messages.js';
import type { phaseKing } from './phase-king.js';
import type { signedMessages } from './signed-messages.js';
import { plainStrategies, type Strategy, strategies } from './traitor-strategies.js';

/** An experiment with traitors. */
export type WithTraitors =
  | typeof majorityVote
  | typeof oralMessages
  | typeof signedMessages
  | typeof phaseKing
  | typeof bracha;

export interface UnderAttackOptions {
  /** What the traitors do. Default: `worst`. */
  readonly strategy?: Strategy;
  /** Of `random` traitors: how many runs for each size. Default 1,000. */
  readonly trials?: number;
  /** Likewise. Default 1. */
  readonly seed?: Seed;
}

/** How a protocol does with so many nodes, of which so many are traitors. */
export interface UnderAttack {
  readonly nodes: number;
  readonly traitors: number;
  /** The share of the runs in which all that is asked for holds. */
  readonly success: number;
  /** What the traitors do. */
  readonly strategy: Strategy;
  /** Whether everything that they could say was tried: then nothing is worse for these inputs. */
  readonly searched: boolean;
}

/** The parameter that says whether node 0 is loyal, where a protocol has one. */
const FIRST = ['commander', 'king', 'sender'];

/**
 * How often a protocol succeeds although some nodes are traitors, for each size in which at least two nodes are loyal. All inputs
 * are tried, and where node 0 has a part of its own, it is loyal and then a traitor: the lesser success counts. A protocol that is
 * made for a number of traitors is made for those that there are.
 *
 * `worst` is the strategy that does the most harm of those that always do the same; and where everything that traitors can say can
 * be tried, of all that there are.
 *
 * @param protocol `majorityVote`, `oralMessages`, `signedMessages`, `phaseKing` or `bracha`
 * @param sizes the numbers of nodes, and of traitors among them
 * @throws ArgumentError for a number, an option or a strategy out of range
 * @example
 * const rows = underAttack(oralMessages, { nodes: [3, 4], traitors: [1] });
 * rows.map(({ nodes, success }) => [nodes, success])   // [[3, 0.5], [4, 1]]
 */
export function underAttack(
  protocol: WithTraitors,
  sizes: { readonly nodes: readonly number[]; readonly traitors: readonly number[] },
  options: UnderAttackOptions = {},
): UnderAttack[] {
  if (typeof protocol !== 'function' || !('traitors' in (protocol.parameters ?? {}))) {
    throw new ArgumentError(
      `underAttack takes an experiment with traitors, such as oralMessages, but was given ${formatValue(protocol)}.`,
    );
  }
  checkOptionNames('sizes of underAttack', sizes, ['nodes', 'traitors']);
  checkOptionNames('underAttack', options, ['strategy', 'trials', 'seed']);
  const wanted = checkChoice('strategy of underAttack', options.strategy ?? 'worst', strategies) as Strategy;
  const trials = checkInteger('trials of underAttack', options.trials ?? 1_000, 1);
  const { seed = 1 } = options;
  const shareOf = (plot: System): number => {
    if (wanted !== 'random') return leastOf(plot);
    const counted = sample(plot, { trials, seed });
    return Math.min(...Object.keys(plot.outcomes).map((outcome) => counted[outcome]?.rate ?? 0));
  };
  return checkArray('traitors of underAttack', sizes.traitors).flatMap((traitors) =>
    checkArray('nodes of underAttack', sizes.nodes).flatMap((nodes): UnderAttack[] => {
      const at = {
        nodes: checkInteger('nodes of underAttack', nodes, 1),
        traitors: checkInteger('traitors of underAttack', traitors, 0),
      };
      if (at.nodes - at.traitors < 2) return [];
      const plots = plotsOf(protocol, at);
      if (wanted === 'worst') return [{ ...at, ...worstOf(plots) }];
      const success = Math.min(...plots.map((plot) => shareOf(plot(wanted))));
      const row = { ...at, success, strategy: wanted, searched: false };
      if (wanted === 'random') {
        const system = (plots[0] as Plot)(wanted).name;
        sampleOrigins.set(row, { system, parameters: { ...at, strategy: wanted }, seed, trials });
      }
      return [row];
    }),
  );
}

/** The system by what its traitors do. */
type Plot = (strategy: Strategy) => System;

/** One with a loyal node 0, and one in which it is a traitor. */
function plotsOf(
  protocol: WithTraitors,
  at: { readonly nodes: number; readonly traitors: number },
): readonly Plot[] {
  const { parameters } = protocol as { readonly parameters: object };
  const build = protocol as (given: object) => System;
  const given = {
    ...at,
    ...('depth' in parameters ? { depth: at.traitors } : {}),
    ...('signatures' in parameters ? { signatures: 'symbolic' } : {}),
  };
  const first = FIRST.find((name) => name in parameters);
  if (first === undefined || at.traitors === 0) return [(strategy) => build({ ...given, strategy })];
  return ['loyal', 'traitor'].map((node) => (strategy) => build({ ...given, strategy, [first]: node }));
}

const STEADY: readonly Strategy[] = plainStrategies.filter((strategy) => strategy !== 'random');

function worstOf(plots: readonly Plot[]): Pick<UnderAttack, 'success' | 'strategy' | 'searched'> {
  let worst: { readonly strategy: Strategy; readonly success: number } = { strategy: 'silent', success: 2 };
  for (const strategy of STEADY) {
    for (const plot of plots) {
      const success = leastOf(plot(strategy));
      if (success < worst.success) worst = { strategy, success };
      // Nothing is worse than to fail always.
      if (success === 0) return { ...worst, searched: true };
    }
  }
  let searched = true;
  for (const plot of plots) {
    const success = searchedIn(plot);
    if (success === null) searched = false;
    else if (success < worst.success) worst = { strategy: 'worst', success };
    if (success === 0) return { ...worst, searched: true };
  }
  return { ...worst, searched };
}

/** Null where there are too many strategies to search. (What else can be wrong with a size was refused before.) */
function searchedIn(plot: Plot): number | null {
  try {
    return leastOf(plot('worst'));
  } catch (error) {
    if (error instanceof ArgumentError) return null;
    throw error;
  }
}

/** The share of all runs in which the outcome holds that holds the least often. */
function leastOf(plot: System): number {
  const { runs, outcomes } = everyRun(plot);
  return Math.min(...Object.values(outcomes).map(({ count }) => count)) / runs;
}
