/*
 * A broken protocol is safe on many inputs. So if a question keeps the system's inputs although the user has not asked for that, a proof
 * or an exhaustive search must also look at others. These functions pose the questions for that, and the caller searches them.
 */

import type { Value } from '../../model/values/value.js';
import { formatPrinted } from '../../util/format-printed.js';
import { listInputValues } from '../fuzz/timed/inputs.js';
import type { ProbeLimits } from '../simulate/check-setup.js';
import { isAgreement, type Property, survivorAgreement } from '../state-space/properties.js';
import { chooseAgreement, chooseCriterion, quoteProperty } from './criterion.js';
import { listPossibleInputs, noticesInputs, varyInputs } from './inputs.js';
import type { Condition, Inputs, Question } from './record.js';

export interface Counterexample {
  readonly property: Property;
  readonly cast: { readonly inputs: readonly Value[] };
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
  const isRead = !hasInputs && noticesInputs(system, limits);
  const inputs = varyInputs(system, { exposesConstant: !isRead }, limits);
  if (inputs.values === null) return isRead ? 'unknown' : null;
  return inputs.values.length > 1 ? restate(question, general, inputs) : null;
}

/**
 * An outcome that is judged only on the system's own inputs may merely spell out agreement. Returns a warning if the nodes always agree
 * on those inputs, but not on others.
 *
 * @param proved the conditions that have been shown to hold
 */
export function* findHiddenDisagreement<Asking extends Question, Progress>(
  question: Asking,
  proved: readonly Condition[],
  search: (question: Asking) => Generator<Progress, Answer, undefined>,
): Generator<Progress, string | null, undefined> {
  const { system, values, inputSource, conduct } = question;
  const isRestricted = proved.some(({ outcome, onlyFor }) => outcome && (values === null || onlyFor));
  const isUnasked = inputSource !== 'option' && listInputValues(system).length > 0;
  if (!isRestricted || !isUnasked || proved.some(isAgreement)) return null;
  const possible = listPossibleInputs(system);
  if ((possible.values?.length ?? 0) < 2) return null;

  const own = { values: null, inputSource: 'option' } as const;
  const weaker = conduct === 'crashes' ? [survivorAgreement] : [];
  for (const agreement of [chooseAgreement(system, conduct), ...weaker]) {
    if ((yield* search(restate(question, [agreement], own))).status === 'broken') continue;
    const answer = yield* search(restate(question, [agreement], possible));
    return answer.status === 'broken' ? warnOfOtherInputs(question, answer.attack) : null;
  }
  return null;
}

/** Asks about these conditions alone, on these inputs. */
function restate<Asking extends Question>(
  question: Asking,
  conditions: readonly Condition[],
  inputs: Inputs,
): Asking {
  const isJudged = ([name]: [string, unknown]): boolean => conditions.some(({ outcome }) => outcome === name);
  const outcomes = Object.fromEntries(Object.entries(question.system.outcomes).filter(isJudged));
  const system = { ...question.system, outcomes };
  // The criterion adds the outcome `success` by itself.
  const properties = conditions.filter(({ outcome }) => outcome !== 'success');
  const criterion = chooseCriterion(system, { properties }, { hasTraitors: true });
  return { ...question, ...inputs, system, criterion };
}

export function warnOfOtherInputs({ system }: Question, { property, cast }: Counterexample): string {
  const violation = `with the inputs ${formatPrinted([cast.inputs], 80)}, a run violates ${quoteProperty(property.name)}`;
  const problem =
    listInputValues(system).length > 0
      ? `The result holds only for the system's own inputs: ${violation}.`
      : `The system has no \`inputs\`, so its rates are those for null. An unsafe run exists: ${violation}.`;
  return `${problem} List the possible inputs in the option \`values\`, or set values: 'fixed' if no others can occur.`;
}
