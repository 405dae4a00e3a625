import type { System } from '../../../model/system.js';
import { checkOptionNames, formatValue } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import type { Behaviour } from '../../state-space/local-transitions.js';
import type { Property } from '../../state-space/properties.js';
import type { Constraint } from '../constraint.js';
import { findDeadEvents } from './dead-events.js';
import { type Closure, computeClosure, createTranslator } from './local-closure.js';
import { findCommutingDeliveries } from './partial-order.js';

export interface ReduceOptions {
  /**
   * Leaves out what can no longer matter. A lost message has the same effect as one that never arrives, and no property
   * sees messages: so no message is lost. A message or a timer that its node will ignore, whatever else happens, is
   * removed: states that differ only in such events are one. Every verdict and every number of steps stays the same;
   * there are fewer states. With FIFO channels nothing is left out: there a loss, and an ignored message, let the next
   * message through.
   */
  readonly dropDead?: boolean;
  /**
   * Delivers a message at once where the order does not matter: where it commutes with everything that can happen
   * before it. Every verdict stays the same; there are fewer states. A run that is shown may be longer than a shortest
   * one. It helps when all properties of states are about decisions, such as consistency; others see most deliveries.
   * With FIFO channels nothing is left out.
   */
  readonly partialOrder?: boolean;
  /**
   * Merges states that differ only by a renaming of interchangeable nodes: those that the system's `symmetry` names.
   * `explore` checks that they are interchangeable, and that no property tells them apart. Every verdict and every
   * number of steps stays the same.
   */
  readonly symmetry?: boolean;
}

/** What a search may leave out, in the numbers of its behaviour. */
export interface Reduction {
  /** Whether a node will ignore a pending event from this local state on. */
  readonly isDead: ((node: number, local: number, pending: number) => boolean) | undefined;
  /** Whether it is enough to deliver this message in this local state of its node, and to expand no other move. */
  readonly isEnough: ((node: number, local: number, pending: number) => boolean) | undefined;
}

export interface ReductionPlan {
  readonly rules: FaultRules;
  /** In words. */
  readonly reductions: readonly string[];
  readonly reductionOf: ((behaviour: Behaviour) => Reduction) | undefined;
  /** Whether only one thread may search, since the reductions depend on the order in which events are found. */
  readonly byOne: boolean;
}

/**
 * Works out the reductions of a search, and the rules that are left.
 *
 * @param properties those that the search asks of states
 * @param constraint which states it expands
 * @throws ArgumentError for an option that is unknown, or neither true nor false, or does not go with the constraint
 */
export function planReductions(
  rules: FaultRules,
  options: ReduceOptions,
  system: System,
  properties: readonly Property[],
  constraint: Constraint | undefined = undefined,
): ReductionPlan {
  checkOptionNames('reduce of explore', options, ['dropDead', 'partialOrder', 'symmetry']);
  const { dropDead = false, partialOrder = false, symmetry = false } = options;
  for (const [name, value] of Object.entries({ dropDead, partialOrder, symmetry })) {
    if (typeof value === 'boolean') continue;
    throw new ArgumentError(`${name} of reduce must be true or false, but is ${formatValue(value)}.`);
  }
  const isConstrained = constraint !== undefined;
  const areCounted = isConstrained && constraint.copies < Number.POSITIVE_INFINITY;
  if (partialOrder && areCounted) {
    throw new ArgumentError(
      'How many copies of a message pile up depends on the order of deliveries: leave out copies of limits, or partialOrder of reduce.',
    );
  }
  const alike = symmetry ? system.symmetry.map(wordsOnGroup) : [];
  const byOne = partialOrder || symmetry || system.network.fifo || isConstrained;
  const asItIs = { rules, reductionOf: undefined, byOne };
  if (!dropDead && !partialOrder) return { ...asItIs, reductions: alike };
  if (system.network.fifo) {
    return { ...asItIs, reductions: ['nothing: channels keep the order of their messages'] };
  }
  // With a limit on copies a loss matters: it may bring a state back within the constraint.
  const losses = dropDead && rules.lose > 0 && !areCounted;
  const kept = losses ? { ...rules, lose: 0 } : rules;
  const words = losses ? ['losses: a message that is lost is as good as one that never arrives'] : [];
  const closure = computeClosure(system, rules);
  if (typeof closure === 'string') {
    return { ...asItIs, rules: kept, reductions: [...words, `nothing else: ${closure}`, ...alike] };
  }
  const dead = dropDead ? findDeadEvents(closure) : undefined;
  if (dead) words.push(`what a node will ignore for ever: ${part(dead.dead, dead.pairs)}`);
  // A constraint sees the states of the nodes, as most properties do.
  const decisionsOnly =
    !isConstrained && properties.length > 0 && properties.every(({ sees }) => sees === 'decisions');
  const commuting = partialOrder ? findCommutingDeliveries(closure, decisionsOnly) : undefined;
  if (commuting) words.push(wordsOn(commuting, decisionsOnly, isConstrained));
  const reductionOf = (behaviour: Behaviour): Reduction =>
    inNumbersOf(behaviour, closure, dead?.isDead, commuting?.isEnough);
  return { rules: kept, reductions: [...words, ...alike], reductionOf, byOne };
}

const wordsOnGroup = (group: readonly number[]): string =>
  `symmetry: nodes ${group.join(', ')} are interchangeable, whichever is which`;

const part = (some: number, all: number): string =>
  `${some.toLocaleString('en')} of ${all.toLocaleString('en')} pairs of a local state and what could happen in it`;

function wordsOn(
  { enough, pairs }: { enough: number; pairs: number },
  decisionsOnly: boolean,
  isConstrained: boolean,
): string {
  const order = `the order of deliveries where it does not matter: ${part(enough, pairs)}`;
  const more = isConstrained
    ? 'without a constraint'
    : 'where all properties are about decisions, such as consistency';
  const why = decisionsOnly ? '' : ` (more ${more})`;
  return `${order}; runs may be longer than the shortest${why}`;
}

type Fact = (node: number, local: number, pending: number) => boolean;

/** Translates the closure's reductions into the numbers of another behaviour. */
function inNumbersOf(
  behaviour: Behaviour,
  closure: Closure,
  isDead: Fact | undefined,
  isEnough: Fact | undefined,
): Reduction {
  const { local, pending } = createTranslator(closure, behaviour);
  const translated = (fact: Fact | undefined): Fact | undefined =>
    fact && ((node, at, what) => fact(node, local(node, at), pending(what)));
  return { isDead: translated(isDead), isEnough: translated(isEnough) };
}
