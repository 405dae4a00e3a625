import type { End, System } from '../../../model/system.js';
import { rational } from '../algebra/rational-number.js';
import type { Configuration } from '../configuration.js';
import type { StepCounter } from '../event-counts.js';
import type { Transitions } from '../transitions.js';
import { Shapes } from './anonymous-shapes.js';
import { canonicalize } from './canonical-form.js';
import { CommutativityCheck } from './commutativity.js';
import { AsymmetryError, findCandidateGroups, type Groups } from './node-groups.js';
import { type Classifier, type Share, Shares } from './outcome-shares.js';
import { EquivalenceCheck } from './step-equivalence.js';

/** How a walk visits one configuration in place of many. */
export interface Symmetry {
  /** The nodes that are interchangeable. */
  readonly groups: readonly (readonly number[])[];
  /**
   * The representative of a configuration.
   *
   * @param now when the last event happened
   */
  represent(configuration: Configuration, now: number): Configuration;
  /** Of all the ends that one represents, the share that belongs to each outcome. */
  shares(question: Classifier): (end: End) => Share;
}

/** Up to this many nodes the checks cost little, so symmetry is reported even where it saves nothing. */
const CHEAP_NODES = 32;

/** No nodes are interchangeable: every configuration represents itself only. */
export const noSymmetry: Symmetry = {
  groups: [],
  represent: (configuration) => configuration,
  shares: (question) => (end) =>
    Object.fromEntries(
      Object.entries(question(end)).map(([name, holds]) => [name, rational(holds ? 1n : 0n)]),
    ),
};

/**
 * The symmetry of a system, as far as its beginning shows it. Whether the nodes really are interchangeable is checked
 * at every later step, which throws NotAlike where they are not.
 *
 * @param tally what is counted of a step: it must not tell the nodes apart either
 */
export function detectSymmetry(system: System, steps: Transitions, tally: StepCounter): Symmetry {
  // Without random faults there are no runs to merge, since a toss rules symmetry out too.
  if (system.nodes > CHEAP_NODES && !steps.hasRandomFaults()) return noSymmetry;
  const shapes = new Shapes(steps.tables, system.nodes);
  const groups: Groups = findCandidateGroups(system, steps, shapes);
  if (groups.groups.length === 0) return noSymmetry;
  const alike = new EquivalenceCheck(steps, shapes, groups, tally);
  const anyOrder = new CommutativityCheck(steps, shapes, groups, tally);
  steps.onNewStep = (local, event) => alike.check(local, event);
  steps.onSameTime = () => {
    throw new AsymmetryError('something is due at the time at which it was caused');
  };
  for (let node = 0; node < system.nodes; node++) {
    alike.check(steps.tables.unstarted(node), steps.tables.event(node, { event: 'start' }));
  }
  return {
    groups: groups.groups,
    represent: (configuration, now) => {
      if ((configuration.dues[0] ?? now) > now) anyOrder.check(configuration);
      return canonicalize(configuration, steps.tables, shapes, groups);
    },
    shares: (question) => {
      const shares = new Shares(groups, question);
      return (end) => shares.of(end);
    },
  };
}
