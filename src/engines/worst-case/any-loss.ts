/*
 * Settles whether a protocol in rounds is safe under any loss. Trials cannot tell a safe protocol from a lucky one: an unsafe run may
 * need a dozen particular messages to be lost, or other inputs than those of the trials.
 */
import type { Value } from '../../model/values/value.js';
import { formatPrinted } from '../../util/text/format-printed.js';
import { keepsDecisions, nameProperty } from '../question/criterion.js';
import { describeBorrowedInputs } from '../question/inputs.js';
import { qualifyClaim, widenInputs } from '../question/other-inputs.js';
import { isInRounds } from '../question/round-model.js';
import type { RoundAttack } from '../rounds/choose-faults.js';
import type { ExactResult } from '../rounds/exact-search.js';
import type { Work } from '../trials/scenario.js';
import { readProbeLimits, type Setup } from '../trials/set-up.js';
import type { Line } from './line.js';
import { findIgnoredInputs, runExactSearch, withProperties } from './lossless-search.js';

export interface AnyLossResult {
  /** The values of which every combination was tried as inputs. Null if the system kept its own. */
  readonly values: readonly Value[] | null;
  /** An unsafe run. Null if the protocol is proved safe. */
  readonly attack: RoundAttack | null;
  /** Set if only other inputs than those of the trials have an unsafe run. */
  readonly needsOtherInputs?: true;
}

/** About a second. The user has not asked for a proof, so `limits.steps` does not raise it. */
const PROOF_WORK_LIMIT = 20_000_000;

/** A plot does not tell a lower unsafe rate from zero. */
const VISIBLE_RATE = 0.01;

/**
 * Returns a result for each point with loss that the search can judge, keyed by its setup in `line.setups`. Warns if an unsafe run
 * exists. The map is empty if `VISIBLE_RATE` of some point's trials were unsafe, since the plot then shows it. A proof that an unsafe
 * trial contradicts is dropped.
 *
 * @param unsafeTrials the most unsafe trials at any point of the line
 */
export function* settleAnyLoss(line: Line, unsafeTrials: number): Work<Map<Setup, AnyLossResult>> {
  const results = new Map<Setup, AnyLossResult>();
  if (unsafeTrials >= VISIBLE_RATE * line.lossless.settings.trials) return results;
  const lossy = [...line.setups.values()].filter(
    ({ system, redraw }) =>
      !redraw && typeof system.network.loss === 'number' && system.network.loss > 0 && isInRounds(system),
  );
  for (const setup of lossy) {
    const [known] = line.sharesHandlers ? results.values() : [];
    const result = known ?? (yield* proveOrRefute(setup, line));
    if (result === undefined || (result.attack === null && unsafeTrials > 0)) break;
    if (result.attack && !known) {
      const warning = formatWarning(result, result.attack, setup, unsafeTrials > 0);
      line.warn(warning, `unsafe under some loss with ${setup.system.nodes} nodes`);
    }
    results.set(setup, result);
  }
  return results;
}

/** Returns undefined if the search gives no verdict, or its proof would be empty. */
function* proveOrRefute(lossy: Setup, line: Line): Work<AnyLossResult | undefined> {
  const { system, criterion, settings } = lossy;
  const { safety } = criterion;
  // An election that only keeps its decisions may still have two leaders.
  if (safety.every((one) => one === keepsDecisions)) return undefined;

  const network = { ...system.network, loss: 0 };
  const plotted = withProperties({ ...lossy, system: { ...system, network }, isLossy: true }, safety);
  const search = (setup: Setup): Work<ExactResult> => runExactSearch(setup, line.traitors, PROOF_WORK_LIMIT);

  // The inputs of the trials come first, because a run with those explains the plot best.
  const own = yield* search(plotted);
  if (own.status === 'broken') return { values: plotted.values, attack: own.attack };
  if (own.status === 'unknown') return undefined;
  const wide = widenInputs(plotted, safety, readProbeLimits(settings));
  let proof = { setup: plotted, status: own.status as ExactResult['status'] };
  if (wide !== null) {
    const other = yield* search(wide);
    if (other.status === 'broken')
      return { values: wide.values, attack: other.attack, needsOtherInputs: true };
    // If an outcome was left out there, the proof is that on the system's own inputs.
    if (wide.criterion.properties.length === safety.length) proof = { setup: wide, status: other.status };
  }
  if (proof.status !== 'proved' || findIgnoredInputs(proof.setup) !== null) return undefined;
  line.warn(qualifyClaim(proof.setup));
  return { values: proof.setup.values, attack: null };
}

function formatWarning(
  { needsOtherInputs }: AnyLossResult,
  { property, losses, cast }: RoundAttack,
  setup: Setup,
  hasUnsafeTrial: boolean,
): string {
  const { nodes } = setup.system;
  const cause =
    losses.length === 0
      ? 'without any loss'
      : `with ${losses.length} lost message${losses.length === 1 ? '' : 's'}`;
  const mayHaveMarkers = setup.inputSource === 'messages' && (setup.values?.length ?? 0) > 2;
  return [
    `An unsafe run exists, although ${hasUnsafeTrial ? 'few trials met one' : 'no trial met it'}: among ${nodes} nodes, it violates '${nameProperty(property.name)}' ${cause}.`,
    needsOtherInputs &&
      `It has other inputs than the trials: ${formatPrinted([cast.inputs], 80)}. If those cannot occur, list the possible inputs in the option \`values\`, or set values: 'fixed'.`,
    losses.length === 0 && mayHaveMarkers && describeBorrowedInputs(setup),
    'To see the run, call explain(row) or spaceTime(row) on a row of that size with loss.',
  ]
    .filter(Boolean)
    .join(' ');
}
