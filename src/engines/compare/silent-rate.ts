/* Measures what a row's traitors would achieve by silence, to set beside their attack. */
import { type Estimate, wilson } from '../../stats/confidence-interval.js';
import { drain } from '../../util/drain-generator.js';
import { markAsCache } from '../../util/memoize.js';
import { runMuted } from '../../util/mute-console.js';
import { isUserError } from '../shrink/goals.js';
import { compete, FINAL } from './rate-tasks.js';
import type { RowDetails } from './rows.js';
import { searchScripts } from './scripts/script-search.js';
import type { Totals } from './totals.js';
import { type Scenario, TrialRunner } from './trials.js';
import { hasManyCasts } from './worst-case.js';

/** Keyed by a row's totals. Few rows are asked, so `compare` does not measure it in advance. */
const known = markAsCache(new WeakMap<Totals, Estimate>());

/** Returns the success rate with silent traitors at their worst positions, and with the worst inputs. */
export function measureSilence(row: RowDetails): Estimate {
  const { setup, stream, silences, totals } = row;
  const { trials, confidence } = setup.settings;
  const measure = (): Estimate => {
    const runner = new TrialRunner(setup, stream, () => {});
    const [worst] = drain(compete(runner, [...silences, ...searchSilence(row)], FINAL.cast));
    return wilson(drain(runner.measure(worst as Scenario, trials)).verdicts.success, trials, confidence);
  };
  const estimate = known.get(totals) ?? runMuted(measure);
  known.set(totals, estimate);
  return estimate;
}

/** Searches as `strategy: 'silent'` does, but only at this row's loss. */
function searchSilence({ setup, silences, totals }: RowDetails): Scenario[] {
  if (!hasManyCasts(setup) || totals.cast === null) return [];
  const loss = setup.system.network.loss as number;
  const search = searchScripts({
    lossless: setup,
    setups: new Map([[loss, setup]]),
    sharesHandlers: true,
    rates: [loss],
    traitors: totals.cast.traitors.length,
    mayLie: false,
    casts: [totals.cast, ...silences.flatMap((one) => ('cast' in one ? one.cast : []))],
    attacks: [],
    warn: () => {},
  });
  try {
    return drain(search)?.scripts.map(({ cast }) => ({ kind: 'silent', cast })) ?? [];
  } catch (error) {
    if (isUserError(error)) return [];
    throw error;
  }
}
