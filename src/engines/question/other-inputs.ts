/*
 * A broken protocol is safe on many inputs. So if a question keeps the system's inputs although the user has not asked for that, a proof
 * or an exhaustive search must also look at others. These functions pose the questions for that, and the caller searches them.
 */

import { formatPrinted } from '../../util/format-printed.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { listInputValues } from '../fuzz/timed/inputs.js';
import type { ProbeLimits } from '../simulate/check-setup.js';
import { isAgreement, type Property, survivorAgreement } from '../state-space/properties.js';
import { chooseAgreement, quoteProperty, requireAll, safeOutcome, successOutcome } from './criterion.js';
import { listPossibleInputs, readsInputs, varyInputs } from './inputs.js';
import type { Condition, Inputs, Question } from './record.js';

export interface Counterexample {
  readonly property: Property;
  readonly cast: Cast;
  /** The crashes and the lost messages. */
  readonly stops: readonly unknown[];
  readonly losses?: readonly unknown[];
}

export type Answer =
  | { readonly status: 'proved' | 'vacuous' | 'unknown' }
  | { readonly status: 'broken'; readonly attack: Counterexample };

/**
 * Poses some conditions for all possible inputs. An outcome is left out if the system has inputs of its own, on which it may count.
 *
 * @returns null if there is nothing further to try, and 'unknown' if the nodes read inputs whose values cannot be told
 */
export function widenInputs<Asking extends Question>(
  question: Asking,
  conditions: readonly Condition[],
  limits: ProbeLimits,
): Asking | 'unknown' | null {
  const { system, values, inputSource } = question;
  const hasInputs = listInputValues(system).length > 0;
  const general = conditions.filter(({ outcome }) => !(outcome && hasInputs));
  if (values !== null || inputSource === 'option' || general.length === 0) return null;
  const isRead = !hasInputs && readsInputs(system, limits);
  const inputs = varyInputs(system, { exposesConstant: !isRead }, limits);
  if (inputs.values === null) return isRead ? 'unknown' : null;
  return inputs.values.length > 1 ? restate(question, general, inputs) : null;
}

export const EQUAL_INPUTS =
  "Its inputs are kept, and are all equal, so attacks that need other inputs are missed. List the possible inputs, as with the option { values: [0, 1] }, or confirm these with { values: 'fixed' }.";

/**
 * Returns a warning if outcomes that were judged only on the system's own inputs may hide a failure on others. An outcome that fails on
 * others even without a fault is written for the system's own, or else stands for agreement, which is then checked in its place.
 *
 * @param proved the conditions that have been shown to hold
 */
export function* reviewOwnInputs<Asking extends Question, Progress>(
  question: Asking,
  proved: readonly Condition[],
  search: (question: Asking) => Generator<Progress, Answer, undefined>,
): Generator<Progress, string | null, undefined> {
  const { system, values, inputSource, conduct } = question;
  const restricted = [safeOutcome, successOutcome].filter(({ outcome }) =>
    proved.some((one) => one.outcome === outcome && (values === null || one.onlyFor)),
  );
  const own = system.inputs.filter((input) => input !== null);
  if (restricted.length === 0 || inputSource === 'option' || own.length === 0) return null;
  // Nodes that start alike can hardly disagree, so a proof for them alone says next to nothing.
  const ifUnknown = own.length > 1 && listInputValues(system).length === 1 ? EQUAL_INPUTS : null;
  const possible = listPossibleInputs(system);
  if ((possible.values?.length ?? 0) < 2) return ifUnknown;

  let holdsEverywhere = true;
  for (const outcome of restricted) {
    const answer = yield* search(restate(question, [outcome], possible));
    if (answer.status === 'broken' && hasFault(answer.attack))
      return warnOfOtherInputs(question, answer.attack);
    holdsEverywhere &&= answer.status === 'proved' || answer.status === 'vacuous';
  }
  if (holdsEverywhere || proved.some(isAgreement)) return null;

  const weaker = conduct === 'crashes' ? [survivorAgreement] : [];
  for (const agreement of [chooseAgreement(system, conduct), ...weaker]) {
    const kept = restate(question, [agreement], { values: null, inputSource: 'option' });
    if ((yield* search(kept)).status === 'broken') continue;
    const answer = yield* search(restate(question, [agreement], possible));
    if (answer.status === 'broken') return warnOfOtherInputs(question, answer.attack);
    return answer.status === 'unknown' ? ifUnknown : null;
  }
  return null;
}

const hasFault = ({ cast, stops, losses = [] }: Counterexample): boolean =>
  cast.traitors.length + stops.length + losses.length > 0;

/** Asks about these conditions alone, on these inputs. */
function restate<Asking extends Question>(
  question: Asking,
  conditions: readonly Condition[],
  inputs: Inputs,
): Asking {
  const isJudged = ([name]: [string, unknown]): boolean => conditions.some(({ outcome }) => outcome === name);
  const outcomes = Object.fromEntries(Object.entries(question.system.outcomes).filter(isJudged));
  const system = { ...question.system, outcomes };
  return { ...question, ...inputs, system, criterion: requireAll(system, conditions) };
}

export function warnOfOtherInputs({ system }: Question, { property, cast }: Counterexample): string {
  const violation = `with the inputs ${formatPrinted([cast.inputs], 80)}, a run violates ${quoteProperty(property.name)}`;
  const problem =
    listInputValues(system).length > 0
      ? `The result is only for the system's own inputs: ${violation}.`
      : `The system has no \`inputs\`, so its rates are those for null. An unsafe run exists: ${violation}.`;
  return `${problem} List the possible inputs in the option \`values\`, or set values: 'fixed' if no others can occur.`;
}
