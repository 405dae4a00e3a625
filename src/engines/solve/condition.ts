import type { End, System } from '../../model/system.js';
import { callPredicate, evaluateOutcomes } from '../end-state.js';
import type { Classifier } from './symmetry/outcome-shares.js';

/** A condition on the end of a run, for conditional probabilities. */
export type Condition = (end: End) => boolean;

/** The name of the condition, among those of the outcomes. */
export const CONDITION_KEY = 'given';
/** The name of an outcome, which cannot be that of the condition. */
export const outcomeKey = (outcome: string): string => `outcome ${outcome}`;

/**
 * Asks whether an end meets the condition, and which outcomes it belongs to; to none where it does not meet the condition.
 */
export const createClassifier =
  (system: System, given: Condition | undefined): Classifier =>
  (end) => {
    const holds = given === undefined || callPredicate('The condition given', given, end);
    const outcomes = Object.entries(
      holds
        ? evaluateOutcomes(system, end)
        : Object.fromEntries(Object.keys(system.outcomes).map((name) => [name, false])),
    );
    return {
      [CONDITION_KEY]: holds,
      ...Object.fromEntries(outcomes.map(([name, is]) => [outcomeKey(name), is])),
    };
  };
