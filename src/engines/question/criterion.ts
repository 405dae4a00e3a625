/* What success means for a system, and how a run is judged by it. */
import type { End, NodeEnd, System } from '../../model/system.js';
import { formatList } from '../../util/format-text.js';
import { callPredicate } from '../results/end-state.js';
import { specifications } from '../specification.js';
import {
  always,
  atEnd,
  consistency,
  decisionsIn,
  evaluatePredicate,
  judgesOutcomes,
  obedience,
  type Property,
  termination,
  unanimity,
  validity,
} from '../state-space/properties.js';
import { markStoppedNodes } from './faulty-nodes.js';

export interface Criterion {
  /**
   * Where the properties come from. The first that applies is used: the option `properties`, the specification of a built-in protocol,
   * the system's outcome `success`, or else the properties of consensus.
   */
  readonly source: 'properties' | 'built-in' | 'outcome' | 'consensus';
  /** Completes "Success means that …". */
  readonly description: string;
  /** Replaces the description in a caption. Empty if the caption is better without one. */
  readonly caption?: string;
  readonly properties: readonly Property[];
  /**
   * Those of `properties` that must be evaluated in every state, because the end of a run does not show their verdict. Empty unless
   * `source` is 'properties'.
   */
  readonly transient: readonly Property[];
  /** Whether the nodes are meant to decide different values, as in an election. Present only if `source` is 'outcome'. */
  readonly allowsDisagreement?: boolean;
  /** The nodes that an outcome `success` does not expect to decide, such as the replicas of a client. */
  readonly passiveNodes?: readonly number[];
}

/** What the grid and a protocol's runs without faults say about its problem. */
export interface ProblemTraits extends Pick<Criterion, 'allowsDisagreement' | 'passiveNodes'> {
  /** Whether traitors may lie, which weakens validity. False if they only crash. */
  readonly hasTraitors: boolean;
}

/** Whether the user has given the system this outcome. Those of a built-in protocol are part of its properties. */
export const hasOwnOutcome = ({ outcomes }: System, name: string): boolean =>
  name in outcomes && !specifications.has(outcomes);

/** The outcome `success`. It is written for the end of a run, and may throw earlier. `judgeEnd` reports what it throws there. */
export const successOutcome = atEnd('success', (end, { outcomes }) => {
  try {
    return outcomes.success?.(end) === true;
  } catch {
    return false;
  }
});

/** The outcome `unsafe`, as a property that the searches can try to violate. An outcome that throws does not show a run to be safe. */
export const safeOutcome = atEnd('not unsafe', (end, { outcomes }) => {
  try {
    return outcomes.unsafe?.(end) !== true;
  } catch {
    return false;
  }
});

/** Beside the user's properties, one of which may be called 'success' too. */
const addedOutcome = { ...successOutcome, name: 'outcomes.success' };

export function chooseCriterion(
  system: System,
  given: readonly Property[] | undefined,
  { hasTraitors, allowsDisagreement = false, passiveNodes = [] }: ProblemTraits,
): Criterion {
  if (given !== undefined) {
    const added = hasOwnOutcome(system, 'success') ? [addedOutcome] : [];
    const names = formatList(given.map(({ name }) => `“${name}”`));
    return {
      source: 'properties',
      description: `the run satisfies ${names}${added.length > 0 ? ', as well as the system’s outcome “success”' : ''}`,
      properties: added.length > 0 ? [...given, ...added] : given,
      transient: given.filter((one) => !one.isFinal && !judgesOutcomes(one)),
      passiveNodes,
    };
  }
  const declared = specifications.get(system.outcomes);
  if (declared)
    return {
      source: 'built-in',
      description: declared.success,
      ...(declared.isTextbook && { caption: '' }),
      properties: declared.properties,
      transient: [],
    };
  if ('success' in system.outcomes)
    return {
      source: 'outcome',
      description: 'the system’s outcome “success” holds',
      // Only its author can put it into words.
      caption: '',
      properties: [successOutcome],
      transient: [],
      allowsDisagreement,
      passiveNodes,
    };

  const hasInputs = system.inputs.some((input) => input !== null);
  // Byzantine consensus may decide a default value if the inputs differ.
  const valid = hasTraitors ? [unanimity] : [validity, unanimity];
  const names = `agreement${hasInputs ? ', validity' : ''} and termination`;
  // A reader could mistake one of the system's outcomes for success.
  const isAmbiguous = Object.keys(system.outcomes).length > 0;
  return {
    source: 'consensus',
    description: `consensus is reached (${names})${isAmbiguous ? ', because no outcome is named “success”' : ''}`,
    caption: isAmbiguous ? `${names} hold` : '',
    properties: [consistency, ...(hasInputs ? valid : []), termination],
    transient: [],
  };
}

export const VERDICTS = ['success', 'unsafe', 'undecided'] as const;

/**
 * With a system's own outcomes, a run can be both successful and unsafe. It can also be none of the three, as when all nodes
 * abort a transaction whose outcome `success` asks for a commit.
 */
export type Verdict = { readonly [name in (typeof VERDICTS)[number]]: boolean } & {
  /** The properties that the run violates. Empty if it is judged by an outcome. */
  readonly violated: readonly Property[];
};

/**
 * Gives a run its three verdicts. "Own" stands for the user's outcome of the column's name. "Own, else" lets that outcome replace the
 * rule if the system has it, whereas "or own" adds to the rule.
 *
 * | source                   | success              | unsafe                            | undecided                             |
 * | ------------------------ | -------------------- | --------------------------------- | ------------------------------------- |
 * | 'outcome'                | own                  | own, else two decisions differ    | own, else safe but missing a decision |
 * | 'consensus'              | no property violated | own, else an `always` is violated | own, else stuck                       |
 * | 'properties', 'built-in' | no property violated | an `always` is violated, or own   | stuck, or own                         |
 *
 * - With `allowsDisagreement`, only a node that changes its own decision counts as two decisions that differ.
 * - A run is *missing a decision* if the outcome `success` is false and `lacksDecision` holds.
 * - A run is *stuck* if it violates no `always` property and the outcome `unsafe` does not hold, but it is missing a decision or
 *   violates another property. Beside given properties, the outcome `success` is needed for success, but is not such a property.
 * - If `termination` is required and every node fails before any decides, the run does not succeed and, if safe, is stuck.
 *
 * @param settled the verdicts that earlier states have given to transient properties
 */
export function judgeEnd(
  { source, properties, allowsDisagreement, passiveNodes = [] }: Criterion,
  system: System,
  end: End,
  settled?: ReadonlyMap<Property, boolean>,
): Verdict {
  const holds = (property: Property): boolean =>
    settled?.get(property) ?? evaluatePredicate(property, end, system);
  const [ownSuccess, ownUnsafe, ownUndecided] = VERDICTS.map((name) =>
    hasOwnOutcome(system, name)
      ? callPredicate(`The outcome '${name}'`, system.outcomes[name] as (end: End) => boolean, end)
      : undefined,
  );
  const failsForLackOfDecision = ownSuccess === false && lacksDecision(end, passiveNodes);
  if (source === 'outcome') {
    const unsafe =
      ownUnsafe ?? (allowsDisagreement ? end.nodes.some(hasChangedDecision) : !holds(consistency));
    const undecided = ownUndecided ?? (!unsafe && failsForLackOfDecision);
    return { success: ownSuccess === true, unsafe, undecided, violated: [] };
  }
  const violated = properties.filter((property) =>
    property === addedOutcome ? !ownSuccess : !holds(property) && !isExcused(property, system, end),
  );
  const isAbandoned = properties.includes(termination) && haveAllFailedUndecided(end);
  const success = violated.length === 0 && !isAbandoned;
  const violatesSafety = violated.some(({ kind }) => kind === 'always');
  const isHarmful = violatesSafety || ownUnsafe === true;
  const isStuck =
    !isHarmful && (isAbandoned || failsForLackOfDecision || violated.some((one) => one !== addedOutcome));
  // Consensus is only a guess at the problem, so the system's own outcomes overrule it. Given properties always count.
  return source === 'consensus'
    ? { success, unsafe: ownUnsafe ?? violatesSafety, undecided: ownUndecided ?? isStuck, violated }
    : { success, unsafe: isHarmful, undecided: isStuck || ownUndecided === true, violated };
}

export const keepsDecisions = always('unchanged decisions', ({ nodes }) => !nodes.some(hasChangedDecision));

/** Lists the properties whose violation makes `judgeEnd` count a run as unsafe. */
export function listSafetyProperties(criterion: Criterion, system: System): Property[] {
  const { source, properties, allowsDisagreement } = criterion;
  const invariants = properties.filter(({ kind }) => kind === 'always');
  if (hasOwnOutcome(system, 'unsafe')) return [...(source === 'properties' ? invariants : []), safeOutcome];
  return source === 'outcome' ? [allowsDisagreement ? keepsDecisions : consistency] : invariants;
}

/**
 * Whether a property still judges nodes when they are faulty, so that their fault alone violates it.
 *
 * @param end that of a run without faults
 */
export function countsFaultyNodes(
  property: Property,
  system: System,
  { nodes }: End,
  fault: 'crashed' | 'byzantine',
): boolean {
  // It skips faulty nodes, but may fail once a traitor's input no longer counts.
  if (property === unanimity || !isTrueOf(property, { nodes }, system)) return false;
  const faulty = {
    state: null,
    decided: undefined,
    decisions: [],
    crashed: false,
    byzantine: false,
    [fault]: true,
  };
  // A property that skips faulty nodes does not care what they have done, although it may need a correct one, such as a leader.
  const isDemanded = (node: NodeEnd, id: number): boolean =>
    !isTrueOf(property, { nodes: nodes.with(id, faulty) }, system) &&
    isTrueOf(property, { nodes: nodes.with(id, { ...node, [fault]: true }) }, system);
  const demanded = nodes.map(isDemanded);
  // Any node may be a traitor, whereas a leader may be assumed not to crash, and `crashed` begins with the last node.
  return fault === 'byzantine'
    ? demanded.includes(true)
    : demanded.at(-1) === true && demanded.slice(0, -1).includes(true);
}

export const SKIP_FAULTY_NODES = 'Skip them, as in (node) => node.crashed || node.byzantine || …';

/** Whether any run could count as undecided: a decision is awaited, or there is a liveness property or an outcome `undecided`. */
export function canBeUndecided({ properties, passiveNodes = [] }: Criterion, system: System): boolean {
  const awaitsDecision = hasOwnOutcome(system, 'success') && passiveNodes.length < system.nodes;
  const isLiveness = ({ kind, holds }: Property): boolean =>
    kind !== 'always' && holds !== successOutcome.holds;
  return awaitsDecision || properties.some(isLiveness) || hasOwnOutcome(system, 'undecided');
}

/** If the only node that decides without faults has crashed, another must take its place. */
function lacksDecision(end: End, passiveNodes: readonly number[]): boolean {
  if (passiveNodes.length === end.nodes.length) return false;
  const isAwaited = ({ crashed, byzantine, decided }: NodeEnd, id: number): boolean =>
    !crashed && !byzantine && decided === undefined && !passiveNodes.includes(id);
  return end.nodes.some(isAwaited) || decisionsIn(end).length === 0;
}

/** Evaluates a property on an end that it may not be written for, where an error means no. */
export function isTrueOf(property: Property, end: End, system: System): boolean {
  try {
    return property.holds(end, system);
  } catch {
    return false;
  }
}

/** Whether a property is violated only because it demands the input of a sender that has crashed, which nobody may have heard. */
export function isExcused(property: Property, system: System, { nodes }: End): boolean {
  if (property === unanimity || property === validity)
    return (
      system.inputs.includes(null) &&
      system.inputs.some((input) => input !== null) &&
      nodes.every(({ crashed }, node) => crashed || system.inputs[node] === null)
    );
  if (property.name !== obedience.name || !judgesOutcomes(property)) return false;
  const faulty = nodes.map((node) => ({ ...node, byzantine: node.byzantine || node.crashed }));
  return evaluatePredicate(property, { nodes: faulty }, system);
}

/** Keeps a random search from taking a crashed sender for an attack. The copies are slower to judge than the built-in properties. */
export const excuseCrashedSender = (properties: readonly Property[]): Property[] =>
  properties.map((property) => ({
    ...property,
    holds: (end, system) =>
      property.holds(end, system) || isExcused(property, system, markStoppedNodes(system, end)),
  }));

const hasChangedDecision = ({ byzantine, decisions }: NodeEnd): boolean => !byzantine && decisions.length > 1;

/** Termination holds vacuously if every node fails before any has decided. */
const haveAllFailedUndecided = (end: End): boolean =>
  end.nodes.every(({ crashed, byzantine }) => crashed || byzantine) && decisionsIn(end).length === 0;
