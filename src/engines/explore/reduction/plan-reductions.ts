/*
 * Turns the option `reduce` of `explore` into a plan, before the search begins. It decides which reductions apply,
 * analyses each node by itself (`local-reachability.ts`), and returns two tests for the search: whether a message or
 * timer is *dead* and can be dropped (`dead-events.ts`), and whether a message's moves form a *persistent set*, so that
 * a state's other moves can wait (`partial-order.ts`). Symmetry reduction is only chosen and described here;
 * `../symmetry/` implements it.
 */
import type { Local } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { checkBoolean, checkOptionNames } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import type { Property } from '../../properties/properties.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import type { Behaviour, PendingEvent } from '../../state-space/local-transitions.js';
import type { Constraint } from '../constraint.js';
import { findDeadEvents } from './dead-events.js';
import { type AbandonedClosure, type Closure, computeClosure } from './local-reachability.js';
import { findCommutingDeliveries } from './partial-order.js';

/**
 * The state-space reductions of `explore`.
 *
 * `dropDead` and `partialOrder` first list each node's local states, assuming that any message or restart may occur any
 * number of times. If there are too many, as when each message increments a counter, the search runs without these two
 * and warns. Bound such a counter in its handler; `within` does not limit this analysis.
 */
export interface ReduceOptions {
  /**
   * Discards messages and timers that their node will ignore whatever happens next, and skips losses, since no
   * property can distinguish a lost message from one that has not arrived. Verdicts and step counts do not change. It
   * has no effect with FIFO channels, where losing or ignoring a message lets the next one through.
   */
  readonly dropDead?: boolean;
  /**
   * Delivers a message immediately if it commutes with everything that can happen before it. Verdicts do not change,
   * but a witness may not be a shortest one. It is most effective if all `always` and `sometimes` properties depend
   * on decisions only, like `consistency`. It has no effect with FIFO channels.
   */
  readonly partialOrder?: boolean;
  /**
   * Merges states that differ only by a renaming of the nodes listed in the system's `symmetry`. `explore` verifies
   * that these nodes are interchangeable and that no property distinguishes them. Verdicts and step counts do not
   * change.
   */
  readonly symmetry?: boolean;
}

type EventTest = (node: number, local: number, pending: number) => boolean;

/** What a search may skip, in the numbering of its behaviour. */
export interface Reduction {
  /** Whether a node will ignore a pending event from this local state on. */
  readonly isDead: EventTest | undefined;
  /** Whether the moves of this message form a persistent set, so that no other move needs expanding. */
  readonly isPersistent: EventTest | undefined;
}

export interface ReductionPlan {
  readonly rules: FaultRules;
  /** Descriptions for the user. */
  readonly reductions: readonly string[];
  /** Present if a requested reduction could not be applied. */
  readonly warning?: string;
  readonly reductionOf: ((behaviour: Behaviour) => Reduction) | undefined;
  /** Whether the search must run on one thread, because it depends on the order in which events are found. */
  readonly isSingleThreaded: boolean;
}

/** Selects every reduction that `explore` supports for this search, for `reduce: true`. */
export function chooseReductions(
  { crash, crashing, reserved, byzantine }: FaultRules,
  system: System,
  properties: readonly Property[],
  constraint: Constraint | undefined,
  isResumed: boolean,
): ReduceOptions {
  if (system.network.fifo) return {};
  if (isResumed) return { dropDead: true };
  const hasSameFaults = (group: readonly number[]): boolean =>
    !group.some((node) => byzantine.has(node)) &&
    (crash === 0 ||
      [crashing, reserved?.nodes ?? []].every(
        (some) => new Set(group.map((node) => some.includes(node))).size === 1,
      ));
  return {
    dropDead: true,
    partialOrder: constraint === undefined || constraint.copies === Number.POSITIVE_INFINITY,
    symmetry:
      system.symmetry.length > 0 &&
      system.symmetry.every(hasSameFaults) &&
      properties.every(({ kind }) => kind !== 'eventually'),
  };
}

/**
 * Prepares the reductions for a search, and the fault rules that remain.
 *
 * @param properties the `always` and `sometimes` properties
 * @throws ArgumentError for an invalid option, or one that conflicts with the constraint
 */
export function planReductions(
  rules: FaultRules,
  options: ReduceOptions,
  system: System,
  properties: readonly Property[],
  constraint?: Constraint,
): ReductionPlan {
  checkOptionNames('reduce of explore', options, ['dropDead', 'partialOrder', 'symmetry']);
  const { dropDead = false, partialOrder = false, symmetry = false } = options;
  for (const [name, value] of Object.entries({ dropDead, partialOrder, symmetry }))
    checkBoolean(`reduce.${name}`, value);
  const isConstrained = constraint !== undefined;
  const limitsCopies = isConstrained && constraint.copies < Number.POSITIVE_INFINITY;
  if (partialOrder && limitsCopies) {
    throw new ArgumentError(
      'explore cannot combine `limits.copies` with `reduce.partialOrder`, because the number of copies in flight depends on the delivery order. Remove one of them.',
    );
  }
  const symmetryNotes = symmetry ? system.symmetry.map(describeGroup) : [];
  const isSingleThreaded = partialOrder || symmetry || system.network.fifo || isConstrained;
  const unreduced = { rules, reductionOf: undefined, isSingleThreaded };
  if (!dropDead && !partialOrder) return { ...unreduced, reductions: symmetryNotes };
  const requested = [dropDead && '`reduce.dropDead`', partialOrder && '`reduce.partialOrder`']
    .filter(Boolean)
    .join(' and ');
  const notApplied = `The search could not apply ${requested}`;
  if (system.network.fifo) {
    return {
      ...unreduced,
      reductions: ['nothing: dropDead and partialOrder have no effect with FIFO channels'],
      warning: `${notApplied}, because the channels are FIFO. The verdicts are not affected. Remove ${requested}, or use a network without \`fifo\`.`,
    };
  }
  // With a limit on copies a loss matters: it may bring a state back within the constraint.
  const losses = dropDead && rules.lose > 0 && !limitsCopies;
  const remaining = losses ? { ...rules, lose: 0 } : rules;
  const notes = losses ? ['losses: a lost message is equivalent to one that never arrives'] : [];
  const closure = computeClosure(system, rules);
  if ('reason' in closure) {
    return {
      ...unreduced,
      rules: remaining,
      reductions: [...notes, `nothing else: ${closure.reason}`, ...symmetryNotes],
      warning: `${notApplied}, so it may need far more states to reach the same verdicts. ${explainAbandoned(closure)}`,
    };
  }
  const dead = dropDead ? findDeadEvents(closure) : undefined;
  if (dead) notes.push(`events that a node will always ignore: ${formatShare(dead.dead, dead.pairs)}`);
  // A constraint sees the states of the nodes, as most properties do.
  const decisionsOnly =
    !isConstrained && properties.length > 0 && properties.every(({ sees }) => sees === 'decisions');
  const commuting = partialOrder ? findCommutingDeliveries(closure, decisionsOnly) : undefined;
  if (commuting) notes.push(describePartialOrder(commuting, decisionsOnly, isConstrained));
  const reductionOf = (behaviour: Behaviour): Reduction => ({
    isDead: dead && translateTest(dead.isDead, closure, behaviour),
    isPersistent: commuting && translateTest(commuting.isPersistent, closure, behaviour),
  });
  return { rules: remaining, reductions: [...notes, ...symmetryNotes], reductionOf, isSingleThreaded };
}

function explainAbandoned({ growth }: AbandonedClosure): string {
  const analysis =
    'The analysis of the nodes assumes that any message or restart may occur any number of times';
  return growth === null
    ? `${analysis}, and found too many local states. Store less in each node, or use fewer nodes.`
    : `${analysis}, and found that ${growth} Bound that value in its handler, as in \`if (me.round >= 3) return;\`.`;
}

const describeGroup = (group: readonly number[]): string =>
  `symmetry: nodes ${group.join(', ')} are interchangeable`;

const formatShare = (some: number, all: number): string =>
  `${some.toLocaleString('en')} of ${all.toLocaleString('en')} pairs of local state and event`;

function describePartialOrder(
  { persistent, pairs }: { persistent: number; pairs: number },
  decisionsOnly: boolean,
  isConstrained: boolean,
): string {
  const order = `equivalent delivery orders: ${formatShare(persistent, pairs)}`;
  const more = isConstrained
    ? 'without a constraint'
    : 'if all properties depend only on decisions, like consistency';
  const why = decisionsOnly ? '' : ` (the reduction is stronger ${more})`;
  return `${order}; counterexamples may not be shortest${why}`;
}

/** Translates a test in the closure's numbering into the numbering of a search's behaviour. */
function translateTest(test: EventTest, { behaviour }: Closure, from: Behaviour): EventTest {
  const locals: number[][] = from.locals.map(() => []);
  const pendingEvents: number[] = [];
  return (node, local, pending) => {
    const row = locals[node] as number[];
    row[local] ??= behaviour.local(node, from.locals[node]?.[local] as Local);
    pendingEvents[pending] ??= behaviour.pending(from.pendingEvents[pending] as PendingEvent);
    return test(node, row[local], pendingEvents[pending]);
  };
}
