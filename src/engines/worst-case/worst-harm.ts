/*
 * Searches for the scenario that makes the most runs unsafe. The one that leaves the fewest successes need not: under loss, silence
 * may stall more runs than any lie can corrupt.
 *
 * A local search needs a harmful run to start from. So a short search looks for one first, and a protocol that is never unsafe
 * costs little more. Only if there is one are the stages of `worst-case.ts` repeated, with setups that have `seeksHarm`.
 */
import { distinct } from '../../util/algorithms/collections.js';
import { omitEmptyScript, type Scenario, type Work } from '../trials/scenario.js';
import type { Setup } from '../trials/set-up.js';
import type { Totals } from '../trials/totals.js';
import {
  type Candidates,
  type FewestSuccesses,
  type LineSearch,
  measureCandidates,
  shortlist,
} from './candidates.js';
import type { Measured } from './competition.js';
import { exceeds } from './harm.js';
import { needsSearch } from './line.js';
import { type LosslessResult, searchLossless, withProperties } from './lossless-search.js';

export interface WorstHarm {
  /** By the index of a point. It has only the points at which a scenario makes more runs unsafe than that of the row. */
  readonly harms: ReadonlyMap<number, Measured>;
  /** Whether the exact search has shown that no run without loss is unsafe. */
  readonly isProvedSafe: boolean;
}

/** A second random search without loss gets this share of the steps of the first. */
const LOSSLESS_SHARE = 0.2;

/** Beside the result of the local search, this many of the scenarios that were seen to be unsafe are candidates. */
const WITNESSES = 4;

/** @param known the harmful scenarios for fewer traitors, to which it adds */
export function* findWorstHarm(
  given: LineSearch,
  found: FewestSuccesses,
  known: Scenario[],
): Work<WorstHarm> {
  const harms = new Map<number, Measured>();
  const { criterion, settings } = given.lossless;
  if (!needsSearch(given) || criterion.safety.length === 0) return { harms, isProvedSafe: false };

  const line = seekHarm(given);
  const { attacks, isProvedSafe } = yield* searchSafety(line, found.lossless);
  const points = found.cases.flatMap(({ totals }, point) =>
    mayHideHarm(totals, line.lossless) ? point : [],
  );
  if (points.length === 0) return { harms, isProvedSafe };

  const hasWitness = (): boolean => attacks.length + known.length + line.unsafe.entries.length > 0;
  if (!hasWitness() && found.scripts) yield* found.scripts.sampleForHarm();
  if (!hasWitness()) return { harms, isProvedSafe };

  const scripts = found.scripts && (yield* found.scripts.searchHarm(line));
  const witnesses = line.unsafe.list();
  const needsShortlist = !scripts || scripts.needsPlans;
  const best = needsShortlist
    ? yield* shortlist(line, split(witnesses))
    : split(witnesses.slice(0, WITNESSES));
  // An attack that is the worst for success at one point may be the most harmful at another.
  const neighbours = found.cases.flatMap(({ scenario, totals }) =>
    totals.verdicts.unsafe > 0 ? scenario : [],
  );
  const shared = [...best.fixed, ...best.plans, ...attacks, ...known, ...neighbours];
  const listCandidates = (point: number): Candidates =>
    split([...(scripts?.scripts.slice(point, point + 1).map(omitEmptyScript) ?? []), ...shared]);

  const measured = yield* measureCandidates(line, listCandidates, points);
  for (const [i, harm] of measured.entries()) {
    const point = points[i] as number;
    const { totals } = found.cases[point] as Measured;
    if (exceeds(harm.totals.verdicts.unsafe, totals.verdicts.unsafe, settings.trials)) harms.set(point, harm);
  }
  known.unshift(...distinct([...harms.values()].map(({ scenario }) => scenario)));
  return { harms, isProvedSafe };
}

function seekHarm(line: LineSearch): LineSearch {
  const change = (setup: Setup): Setup => ({ ...setup, seeksHarm: true });
  return {
    ...line,
    lossless: change(line.lossless),
    setups: new Map([...line.setups].map(([loss, setup]) => [loss, change(setup)])),
    recipe: { ...line.recipe, seeksHarm: true },
  };
}

/** Finds the attacks on safety without loss. The first lossless search has already, unless outcomes define success or harm. */
function* searchSafety(
  { lossless, traitors }: LineSearch,
  first: LosslessResult | undefined,
): Work<{ readonly attacks: Scenario[]; readonly isProvedSafe: boolean }> {
  if (first === undefined) return { attacks: [], isProvedSafe: false };
  const { criterion } = lossless;
  const properties = criterion.safety;
  const isCovered = properties.every((property) => criterion.properties.includes(property));
  const result = isCovered
    ? first
    : yield* searchLossless(withProperties(lossless, properties), traitors, LOSSLESS_SHARE);
  const isHarm = (violates: string | undefined): boolean => properties.some(({ name }) => name === violates);
  const { exact, attacks, violates } = result;
  return {
    attacks: [
      ...(exact?.attack && isHarm(violates) ? [exact.attack] : []),
      ...attacks.filter((one) => isHarm(one.violates)),
    ],
    isProvedSafe: exact?.proves === 'all' || (isCovered && exact?.proves === 'invariants'),
  };
}

/**
 * Whether another scenario could make noticeably more runs unsafe than the one with these totals, which has the fewest successes. An
 * unsafe run normally fails, so its failures bound the unsafe runs of any other. With a system's own outcomes, an unsafe run may
 * succeed, and there is no such bound.
 */
function mayHideHarm({ verdicts }: Totals, { criterion, settings: { trials } }: Setup): boolean {
  const maySucceed = criterion.safety.some((one) => !criterion.properties.includes(one));
  return exceeds(maySucceed ? trials : trials - verdicts.success, verdicts.unsafe, trials);
}

function split(scenarios: readonly Scenario[]): Candidates {
  const all = [...new Map(scenarios.map((one) => [JSON.stringify(one), one])).values()];
  return { fixed: all.filter((one) => !('plan' in one)), plans: all.filter((one) => 'plan' in one) };
}
