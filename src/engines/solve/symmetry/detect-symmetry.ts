import type { End, System } from '../../../model/system.js';
import { rational } from '../algebra/rational-number.js';
import type { Configuration } from '../configuration.js';
import { AsymmetryError } from '../errors.js';
import type { StepCounter } from '../event-counts.js';
import type { Transitions } from '../transitions.js';
import { Shapes } from './anonymized-states.js';
import { canonicalize } from './canonical-form.js';
import { createCommutativityCheck } from './commutativity.js';
import { findCandidateGroups } from './node-groups.js';
import { type Classifier, createShareCounter, type Share } from './outcome-fractions.js';
import { createEquivalenceCheck } from './step-equivalence.js';

/** A symmetry reduction: it maps equivalent configurations to one representative. */
export interface Symmetry {
  /** The groups of interchangeable nodes. */
  readonly groups: readonly (readonly number[])[];
  /**
   * Returns the representative of a configuration.
   *
   * @param now the time of the last event
   */
  represent(configuration: Configuration, now: number): Configuration;
  /** Returns the fraction of a representative's final states that satisfy each outcome. */
  shares(classify: Classifier): (end: End) => Share;
}

/** Up to this many nodes the checks cost little, so symmetry is reported even if it saves nothing. */
const CHEAP_NODES = 32;

/** The identity reduction. */
export const noSymmetry: Symmetry = {
  groups: [],
  represent: (configuration) => configuration,
  shares: (classify) => (end) =>
    Object.fromEntries(
      Object.entries(classify(end)).map(([name, holds]) => [name, rational(holds ? 1n : 0n)]),
    ),
};

/**
 * Guesses the symmetry of a system from its start steps. Every later step is verified, and throws AsymmetryError if the
 * guess was wrong.
 *
 * @param tally the counts, which must not distinguish the nodes either
 */
export function detectSymmetry(system: System, steps: Transitions, tally: StepCounter): Symmetry {
  // Without random faults there are no runs to merge, since a toss rules symmetry out too.
  if (system.nodes > CHEAP_NODES && !steps.hasRandomFaults()) return noSymmetry;
  const shapes = new Shapes(steps.tables, system.nodes);
  const groups = findCandidateGroups(system, steps, shapes);
  if (groups.groups.length === 0) return noSymmetry;
  const checkEquivalence = createEquivalenceCheck(steps, shapes, groups, tally);
  const checkCommutativity = createCommutativityCheck(steps, shapes, groups, tally);
  steps.onNewStep = checkEquivalence;
  steps.onSameTime = () => {
    throw new AsymmetryError('an event has zero delay');
  };
  for (let node = 0; node < system.nodes; node++) {
    checkEquivalence(steps.tables.unstarted(node), steps.tables.event(node, { event: 'start' }));
  }
  return {
    groups: groups.groups,
    represent: (configuration, now) => {
      if ((configuration.dues[0] ?? now) > now) checkCommutativity(configuration);
      return canonicalize(configuration, steps.tables, shapes, groups);
    },
    shares: (classify) => createShareCounter(groups, classify),
  };
}
