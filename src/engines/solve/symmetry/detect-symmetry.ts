/*
 * The symmetry reduction of `solve`. If a leader sends a message to two identical followers, "only the first received
 * it" and "only the second received it" have the same future up to the followers' numbers. So both are replaced by one
 * *representative*, which gets the sum of their probabilities.
 *
 * Unlike `explore`, it needs no declaration. `node-groups.ts` guesses the *groups* of interchangeable nodes, and
 * `step-equivalence.ts` and `commutativity.ts` verify the guess while the solver runs. If it fails, `../solve.ts`
 * restarts without symmetry. `anonymized-states.ts` compares states across nodes by their *shapes*, and
 * `outcome-fractions.ts` handles outcomes that tell the nodes apart.
 */
import type { End, System } from '../../../model/system.js';
import type { StepCache } from '../../simulate/step-cache.js';
import { rational } from '../algebra/rational-number.js';
import { type Configuration, DUPLICATE } from '../configuration.js';
import { AsymmetryError } from '../errors.js';
import type { StepCounter } from '../event-counts.js';
import type { Transitions } from '../transitions.js';
import { chargeWork } from '../work-limit.js';
import { NO_NODE, Shapes } from './anonymized-states.js';
import { createCommutativityCheck } from './commutativity.js';
import { findCandidateGroups, type Groups } from './node-groups.js';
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

/**
 * Returns a representative of the configurations that differ only by a permutation within a group, or by the order of
 * simultaneous events. It sorts each group by local state and pending messages, and then sorts the events.
 *
 * The sort cannot distinguish nodes that differ only in their neighbours' neighbours, so equivalent configurations may
 * get different representatives. That adds states, but does not affect the result.
 */
function canonicalize(
  configuration: Configuration,
  tables: StepCache,
  shapes: Shapes,
  { groups, of }: Groups,
): Configuration {
  const { locals, items, dues } = configuration;
  const size = locals.length + items.length;
  // Sorting takes n log n.
  chargeWork(size * Math.max(2, 26 - Math.clz32(size)));
  const to = items.map((item) => tables.to[item % DUPLICATE] as number);
  const from = items.map((item) => shapes.from(item % DUPLICATE));
  const shape = items.map((item) => shapes.ofEvent(item % DUPLICATE));

  const messagesByNode = locals.map((): string[] => []);
  const other = (node: number) => (node === NO_NODE || of[node] === NO_NODE ? `=${node}` : `*${of[node]}`);
  for (const [i, item] of items.entries()) {
    const receiver = to[i] as number;
    const sender = from[i] as number;
    const what = `${dues[i]} ${shape[i]} ${item >= DUPLICATE}`;
    if (of[receiver] !== NO_NODE) messagesByNode[receiver]?.push(`got ${what} ${other(sender)}`);
    if (sender !== NO_NODE && of[sender] !== NO_NODE)
      messagesByNode[sender]?.push(`sent ${what} ${other(receiver)}`);
  }
  const sortKeys = messagesByNode.map((messages, node) => {
    if (of[node] === NO_NODE) return '';
    // Most nodes have one message at most, and sorting is slow even then.
    const pending = messages.length > 1 ? messages.sort().join() : (messages[0] ?? '');
    return `${shapes.ofLocal(locals[node] as number)} ${pending}`;
  });
  const permutation = locals.map((_, node) => node);
  for (const members of groups) {
    const sorted = [...members].sort((a, b) => {
      const x = sortKeys[a] as string;
      const y = sortKeys[b] as string;
      return x < y ? -1 : x > y ? 1 : a - b;
    });
    for (const [i, node] of sorted.entries()) permutation[node] = members[i] as number;
  }
  const permute = (node: number) => (node === NO_NODE ? NO_NODE : (permutation[node] as number));

  const moved: number[] = [];
  for (const [node, local] of locals.entries()) {
    const at = permute(node);
    moved[at] = at === node ? local : shapes.local(shapes.ofLocal(local), at);
  }
  const entries = items.map((item, i) => {
    const node = permute(to[i] as number);
    const sender = permute(from[i] as number);
    const event =
      node === to[i] && sender === from[i]
        ? item % DUPLICATE
        : shapes.event(shape[i] as number, node, sender);
    const crash = tables.events[event]?.event === 'crash' ? 0 : 1;
    return { due: dues[i] as number, crash, node, item: item >= DUPLICATE ? event + DUPLICATE : event };
  });
  // Crashes were scheduled at the start, so they come first. Any order is valid for the rest. Going node by node, with
  // group members and second copies first, makes configurations merge soonest.
  const rank = (node: number) => (of[node] === NO_NODE ? 1 : 0);
  const copyRank = (item: number) => (item >= DUPLICATE ? 0 : 1);
  entries.sort(
    (a, b) =>
      a.due - b.due ||
      a.crash - b.crash ||
      rank(a.node) - rank(b.node) ||
      b.node - a.node ||
      copyRank(a.item) - copyRank(b.item) ||
      a.item - b.item,
  );
  return {
    locals: moved,
    items: entries.map(({ item }) => item),
    dues: entries.map(({ due }) => due),
    urgent: 0,
    left: [],
  };
}
