/*
 * Decides whether the search for scripts can score its attacks on the fast model of `lockstep.ts`, which treats a node's round as one
 * look-up in a table. Otherwise it must run the protocol itself, with `WholeRuns`. There are three checks:
 *
 * 1. **Conditions.** Nodes must send at fixed times and toss no coins, and a run must be judged only at its end.
 * 2. **Probe.** States must repeat, or the table would only grow. A few trials show whether they do.
 * 3. **Audit.** After the search, the model and the protocol itself must agree on the attacks that were found.
 *
 * For example, the built-in `phaseKing` with five nodes passes all three. A vote whose ties are broken by a coin fails the first.
 */
import { longestDelay } from '../../../model/network.js';
import type { Arena, Cast } from '../../fuzz/timed/arena.js';
import { hasBuiltInPredicate } from '../../properties/properties.js';
import type { Random } from '../../random/random.js';
import { isUserError } from '../../shrink/goals.js';
import type { Setup } from '../../trials/set-up.js';
import type { Line } from '../line.js';
import type { CollectedWords } from './collect-words.js';
import type { Draft } from './draft.js';
import { Lockstep } from './lockstep.js';
import { OutOfStep } from './round-stepper.js';
import type { Scorer } from './scorer.js';
import { StoredRuns } from './stored-runs.js';

/** The probe runs these batches of trials. It fails if more than this share of the last batch's look-ups miss the table. */
const PROBE = { batches: 3, trials: 32, mostMissing: 0.3 };

/** The audit runs so many trials at each loss rate. It fails if the counts of harmless trials differ by more than this in all. */
const AUDIT = { trials: 8, mostErrors: 1 };

export interface ModelRequest extends Pick<Line, 'lossless' | 'setups' | 'sharesHandlers'> {
  /** Calls the handlers of the system without loss. */
  readonly arena: Arena;
  /** What the recorded runs have shown. */
  readonly words: CollectedWords;
  /** The traitors and the inputs of the probe. */
  readonly cast: Cast;
  /** As in `LockstepOptions`. */
  readonly hasOddLies: boolean;
  /** Multiplies the budget of the search. */
  readonly budgetFactor: number;
}

const listLossy = ({ setups }: ModelRequest): Setup[] =>
  [...setups.values()].filter(({ system }) => system.network.loss !== 0);

/** Builds the model, and a scorer on it. Returns null if the protocol fails the conditions or the probe. */
export function tryCreateStoredRuns(request: ModelRequest, random: Random): StoredRuns | null {
  if (!meetsConditions(request)) return null;
  const { lossless, arena, words, hasOddLies, budgetFactor } = request;
  const { system, criterion } = lossless;
  // The built-in properties read only the decisions.
  const showsStates = ![...criterion.properties, ...criterion.safety].every(hasBuiltInPredicate);
  const options = { until: system.until ?? Infinity, hasOddLies, showsStates };
  try {
    const model = new Lockstep(arena, words.writer.vocabulary, options, random);
    const scorer = new StoredRuns(model, budgetFactor);
    return passesProbe(scorer, request) ? scorer : null;
  } catch (error) {
    // The model's tests give nodes inboxes that no run may have, so a handler's error here need not be a mistake.
    if (error instanceof OutOfStep || isUserError(error)) return null;
    throw error;
  }
}

function meetsConditions(request: ModelRequest): boolean {
  const { lossless, sharesHandlers, words } = request;
  const { vocabulary } = words.writer;
  const lossy = listLossy(request);
  // Without loss, an attack needs only one run, which would not repay the model. And one table must serve all loss rates.
  if (lossy.length === 0 || !sharesHandlers) return false;
  if (!vocabulary.isRegular || words.hasCoins) return false;
  const isJudgedAtEnd = ({ horizon, criterion }: Setup): boolean =>
    horizon === null && criterion.transient.length === 0;
  const deliversInTime = ({ system }: Setup): boolean =>
    longestDelay(system.network.delay) <= vocabulary.delay;
  return [lossless, ...lossy].every((setup) => isJudgedAtEnd(setup) && deliversInTime(setup));
}

/** Runs silent traitors at the middle loss rate. The first batches fill the table, and the last should find most of its entries there. */
function passesProbe(scorer: StoredRuns, request: ModelRequest): boolean {
  const { transitions, rounds, arena } = scorer.model;
  const lossy = listLossy(request);
  const setup = lossy[Math.floor(lossy.length / 2)] as Setup;
  const silence = request.words.writer.createDraft(request.cast);
  let missing = 0;
  for (let batch = 0; batch < PROBE.batches; batch++) {
    const earlierSize = transitions.size;
    scorer.evaluate(silence, setup, PROBE.trials, batch);
    missing = transitions.size - earlierSize;
  }
  const lookUps = PROBE.trials * rounds * arena.nodes.length;
  return missing <= PROBE.mostMissing * lookUps;
}

/**
 * Returns whether two scorers agree on the drafts that a search has found. Both meet the same losses, so only an error parts them.
 *
 * @param drafts one for each of the setups
 */
export function passesAudit(
  modelled: Scorer,
  exact: Scorer,
  drafts: readonly Draft[],
  setups: readonly Setup[],
): boolean {
  let errors = 0;
  for (const [i, setup] of setups.entries()) {
    if (setup.system.network.loss === 0) continue;
    const seed = i;
    const countHarmless = (scorer: Scorer): number =>
      scorer.evaluate(drafts[i] as Draft, setup, AUDIT.trials, seed).harmless;
    errors += Math.abs(countHarmless(modelled) - countHarmless(exact));
  }
  return errors <= AUDIT.mostErrors;
}
