/*
 * Settles whether a protocol in rounds is safe under any loss. Trials cannot tell a safe protocol from a lucky one: an unsafe run may
 * need a dozen particular messages to be lost, or other inputs than those of the trials.
 */
import type { Value } from '../../../model/values/value.js';
import type { RoundAttack } from '../../attacks/rounds/choose-faults.js';
import { isInRounds } from '../../attacks/rounds/round-model.js';
import { hasOwnOutcome, listSafetyProperties } from '../../question/criterion.js';
import { chooseInputs, describeBorrowedInputs, type Inputs } from '../../question/inputs.js';
import { createProblem } from '../measure/attack-trials.js';
import type { Work } from '../measure/scenario.js';
import { readProbeLimits, type Setup } from '../setup/set-up.js';
import type { Line } from './line.js';
import { findIgnoredInputs, runExactSearch } from './lossless-search.js';

export interface AnyLossResult {
  /** The values of which every combination was tried as inputs. Null if the system kept its own. */
  readonly values: readonly Value[] | null;
  /** An unsafe run. Null if the protocol is proved safe. */
  readonly attack: RoundAttack | null;
}

/** About a second. The user has not asked for a proof, so `limits.steps` does not raise it. */
const WORK = 20_000_000;

/** A plot does not tell a lower unsafe rate from zero. */
const VISIBLE_RATE = 0.01;

/**
 * Returns a result for each point with loss that the search can judge. Warns if an unsafe run exists.
 *
 * @param unsafeTrials the most unsafe trials at any point of the line
 */
export function* settleAnyLoss(line: Line, unsafeTrials: number): Work<Map<Setup, AnyLossResult>> {
  const results = new Map<Setup, AnyLossResult>();
  if (unsafeTrials >= VISIBLE_RATE * line.lossless.settings.trials) return results;
  const lossy = [...line.setups.values()].filter(
    ({ system }) => typeof system.network.loss === 'number' && system.network.loss > 0 && isInRounds(system),
  );
  for (const setup of lossy) {
    // A function that reads `loss` may build another protocol at each point.
    const [known] = line.sharesHandlers ? results.values() : [];
    const result = known ?? (yield* settle(setup, line, unsafeTrials > 0));
    if (result === undefined) break;
    results.set(setup, result);
  }
  return results;
}

function* settle(lossy: Setup, { traitors, warn }: Line, isMet: boolean): Work<AnyLossResult | undefined> {
  const { system, criterion, conduct } = lossy;
  const properties = listSafetyProperties(criterion, system);
  if (properties.length === 0) return undefined;

  const inputs = chooseProofInputs(lossy);
  const setup = {
    ...lossy,
    ...inputs,
    system: { ...system, network: { ...system.network, loss: 0 } },
    criterion: { ...criterion, properties },
  };
  const result = yield* runExactSearch(createProblem(setup, traitors), { conduct, isLossy: true }, WORK);
  if (result.status === 'proved' && !isMet && findIgnoredInputs(setup) === null)
    return { values: inputs.values, attack: null };
  if (result.status !== 'broken') return undefined;
  warn(formatWarning(result.attack, inputs, isMet), 'unsafe under some loss');
  return { values: inputs.values, attack: result.attack };
}

/** The trials may have kept the system's inputs, and a broken protocol is safe on many. Only an outcome `unsafe` may count on them. */
function chooseProofInputs({ system, values, inputSource, settings }: Setup): Inputs {
  if (values !== null || inputSource === 'option' || hasOwnOutcome(system, 'unsafe'))
    return { values, inputSource };
  const request = { variesInputs: true, hasTraitors: true, limits: readProbeLimits(settings) };
  return chooseInputs({ ...system, outcomes: {} }, request);
}

function formatWarning({ property, losses }: RoundAttack, inputs: Inputs, isMet: boolean): string {
  const cause =
    losses.length === 0
      ? 'without any loss'
      : `with ${losses.length} lost message${losses.length === 1 ? '' : 's'}`;
  const isDoubtful =
    losses.length === 0 && inputs.inputSource === 'messages' && (inputs.values?.length ?? 0) > 2;
  return [
    `An unsafe run exists, although ${isMet ? 'few trials met one' : 'no trial met it'}: it violates '${property.name}' ${cause}.`,
    'To see it, call explain(row) or spaceTime(row) on a row with loss.',
    ...(isDoubtful ? [describeBorrowedInputs(inputs)] : []),
  ].join(' ');
}
