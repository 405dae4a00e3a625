/*
 * The properties that `explore`, `fuzz` and the other searches check. The file has the functions with which a user
 * creates one, then the built-in ones such as `consistency`, and at its end the helpers with which the engines validate
 * and evaluate them.
 */

import { checkWithExample, formatExample, PROPERTY_EXAMPLE } from '../../model/protocol-examples.js';
import type { AnyState, End, System } from '../../model/system.js';
import { canonicalJson, checkPlainValue, deepEqual, type Value } from '../../model/values/value.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkString,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { callPredicate } from './end-state.js';

/**
 * A claim about a system: a predicate is true in every state, in some state, or eventually in every run. `holds`
 * receives the states of the nodes (see {@link End}) and the system.
 *
 * `holds` must be pure, although it may count its calls or cache its answers. `explore` repeats some calls after the
 * search, and throws if one answers differently or reads other fields. In Node it also warns if the source of `holds`
 * both writes and reads an outer variable. State inside a helper function can escape both checks.
 */
export interface Property {
  readonly name: string;
  readonly kind: 'always' | 'sometimes' | 'eventually';
  // Declared as a method so that it is bivariant: engines can then take properties over any state type.
  readonly holds: { bivarianceHack(at: End, system: System): boolean }['bivarianceHack'];
  /**
   * Set to 'decisions' to promise that the property depends only on the decisions of non-Byzantine nodes, and that
   * later decisions cannot undo its verdict. `reduce.partialOrder` then skips more states, in which the property is not
   * evaluated. `consistency`, `validity`, `unanimity`, `obedience` and `decides` make this promise, but a copy with a
   * different `holds` or `kind` does not inherit it.
   */
  readonly sees?: 'decisions';
  /** Set by {@link atEnd}: the `eventually` property is judged at the end of a run, whether or not it held earlier. */
  readonly isFinal?: true;
}

/**
 * Creates a safety property: the condition is true in every reachable state. Its verdict is 'holds', 'violated', or 'open'
 * if the search ended without an answer.
 *
 * @param name identifies the property in results
 * @param holds a pure predicate on the states of the nodes and the system
 * @throws ArgumentError if `name` is empty or `holds` is not a function
 * @example
 * const agree = always('at most one value', (end) => decisionsIn(end).length <= 1);
 * // At most two messages are lost in each run.
 * explore(paxosRound({ nodes: 3 }), { properties: [agree], faults: { lose: 2 } }).properties[0].verdict   // 'holds'
 */
export const always = <State = AnyState>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => createProperty('always', name, holds);

/**
 * Creates a reachability property: the condition is true in some reachable state. Use it to check that a model does
 * anything at all.
 *
 * @param name identifies the property in results
 * @param holds a pure predicate on the states of the nodes and the system
 * @throws ArgumentError if `name` is empty or `holds` is not a function
 * @example
 * const progress = sometimes('someone decides', (end) => decisionsIn(end).length > 0);
 * explore(paxosRound({ nodes: 3 }), { properties: [progress] }).properties[0].verdict   // 'found'
 */
export const sometimes = <State = AnyState>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => createProperty('sometimes', name, holds);

/**
 * Creates a liveness property: the condition becomes true at least once in every run. Runs are weakly fair: an event that
 * stays enabled eventually happens, so messages arrive, timers fire and nodes start. Faults may use their whole
 * budget, and tosses have the worst possible outcomes.
 *
 * @param name identifies the property in results
 * @param holds a pure predicate on the states of the nodes and the system
 * @throws ArgumentError if `name` is empty or `holds` is not a function
 * @example
 * const decided = eventually('the leader decides', ({ nodes: [leader] }) => leader?.decided !== undefined);
 * const round = paxosRound({ nodes: 3 });
 * explore(round, { properties: [decided] }).properties[0]?.verdict                        // 'holds'
 * explore(round, { properties: [decided], faults: { lose: 2 } }).properties[0]?.verdict   // 'violated'
 */
export const eventually = <State = AnyState>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => createProperty('eventually', name, holds);

/**
 * Creates a liveness property that is judged at the end of a run. Unlike {@link eventually}, it is not enough that `holds`
 * was true earlier, so it can state an implication such as "if one node delivers, all do". A run that never ends violates it
 * only if it stays false for ever.
 *
 * @param name identifies the property in results
 * @param holds a pure predicate on the states of the nodes and the system
 * @throws ArgumentError if `name` is empty or `holds` is not a function
 * @example
 * const allOrNone = atEnd('all or none', ({ nodes }) => new Set(nodes.map((node) => node.decided === undefined)).size === 1);
 * const pair = twoGenerals({ messages: 1 });
 * explore(pair, { properties: [allOrNone] }).properties[0]?.verdict                        // 'holds'
 * explore(pair, { properties: [allOrNone], faults: { lose: 1 } }).properties[0]?.verdict   // 'violated'
 */
export const atEnd = <State = AnyState>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => Object.freeze({ ...createProperty('eventually', name, holds), isFinal: true });

function createProperty(
  kind: Property['kind'],
  name: string,
  holds: (at: never, system: System) => boolean,
): Property {
  checkWithExample(PROPERTY_EXAMPLE, () => {
    checkString('name of a property', name);
    checkFunction(`holds of the property '${name}'`, holds, 'from the states of the nodes to true or false');
  });
  return Object.freeze({ name, kind, holds: holds as Property['holds'] });
}

/** For each built-in predicate, the kind of property for which `sees: 'decisions'` is true of it. */
const decisionPredicates = new WeakMap<Property['holds'], Property['kind']>();

/** Marks a property that depends on decisions only. `sees` is not enumerable, so `{ ...consistency, holds }` drops it. */
function markDecisionsOnly(property: Property): Property {
  decisionPredicates.set(property.holds, property.kind);
  return Object.freeze(Object.defineProperty({ ...property }, 'sees', { value: 'decisions' }));
}

/** Whether a property is a built-in one, whose answer changes only when a node decides, crashes or recovers. Many shortcuts rely on that. */
export const hasBuiltInPredicate = ({ holds }: Property): boolean =>
  decisionPredicates.has(holds) ||
  [termination, totality, survivorAgreement].some((one) => one.holds === holds);

/** A plain copy, with `sees` if the property declares it or merely renames a built-in one. */
export function resolveSees(property: Property): Property {
  const { name, kind, holds, isFinal } = property;
  if (isFinal) return { name, kind, holds, isFinal };
  const seesDecisions = Object.hasOwn(property, 'sees')
    ? property.sees === 'decisions'
    : decisionPredicates.get(holds) === kind;
  return seesDecisions ? { name, kind, holds, sees: 'decisions' } : { name, kind, holds };
}

/**
 * Returns the distinct values that non-Byzantine nodes have decided. Use it in outcomes and properties.
 *
 * @example
 * const outcomes = { 'two values': (end: End) => decisionsIn(end).length > 1 };
 * run(system({ nodes: 2, role: ownBit, inputs: [0, 1], outcomes })).outcomes   // { 'two values': true }
 */
export function decisionsIn({ nodes }: End): Value[] {
  const honest: Value[] = [];
  for (const { byzantine, decisions } of nodes) {
    // Searches call this after every step. An iterator over a frozen array is slow.
    for (let i = 0; !byzantine && i < decisions.length; i++) {
      const value = decisions[i] as Value;
      if (!honest.includes(value)) honest.push(value);
    }
  }
  if (honest.length < 2 || honest.every((value) => typeof value !== 'object')) return honest;
  return [...new Map(honest.map((value) => [canonicalJson(value, 'a decision'), value])).values()];
}

/**
 * Consistency (also called agreement), as on the slide "Fault Tolerance": non-Byzantine nodes decide at most one
 * value. A node that crashes after its decision counts too, so this is *uniform* agreement. See also {@link survivorAgreement}.
 *
 * It resembles IC1 of Lamport, Shostak and Pease, but also counts the commander's decision, if there is one. So it may be the property that is
 * reported when all lieutenants disobey a loyal commander.
 *
 * @example
 * explore(paxosRound({ nodes: 3 }), { properties: [consistency] }).properties[0].verdict   // 'holds'
 */
export const consistency: Property = markDecisionsOnly(
  always('consistency', (at) => decisionsIn(at).length <= 1),
);

/**
 * Agreement among the survivors: the nodes that are neither crashed nor Byzantine decide at most one value. It is weaker than
 * {@link consistency}, and all that protocols such as early-stopping consensus promise.
 *
 * @example
 * const pair = system({ nodes: 2, role: ownBit, inputs: [0, 1], faults: { crash: [{ node: 0, at: 1 }] } });
 * const { end } = run(pair);
 * [consistency.holds(end, pair), survivorAgreement.holds(end, pair)]   // [false, true]
 */
export const survivorAgreement: Property = always(
  'survivorAgreement',
  ({ nodes }) => decisionsIn({ nodes: nodes.filter(({ crashed }) => !crashed) }).length <= 1,
);

export const isAgreement = ({ holds }: Property): boolean =>
  holds === consistency.holds || holds === survivorAgreement.holds;

/**
 * Validity: every decided value is some node's input. That includes a traitor's, so with traitors use {@link unanimity}
 * for consensus, or {@link obedience} for a broadcast.
 *
 * @example
 * explore(paxosRound({ nodes: 3 }), { properties: [validity] }).properties[0].verdict   // 'holds'
 */
export const validity: Property = markDecisionsOnly(
  always('validity', (at, { inputs }) =>
    decisionsIn(at).every((value) => inputs.some((input) => deepEqual(input, value))),
  ),
);

/**
 * Creates the property that some run decides `value`. A system that satisfies it for two values is non-trivial, in
 * the sense of the slide "Fault Tolerance".
 *
 * @throws ArgumentError if `value` is not plain data
 * @example
 * decides('v0').name              // "decides 'v0'"
 * decides({ round: 1 }).name      // 'decides {"round":1}'
 */
export const decides = (value: Value): Property => {
  const wanted = canonicalJson(checkPlainValue('the value', value), 'the value');
  // The value is written in full: a property is identified by its name, so two values must not share one.
  const name = typeof value === 'string' ? `'${value}'` : wanted;
  return markDecisionsOnly(
    sometimes(`decides ${name}`, (at) =>
      decisionsIn(at).some((decided) => canonicalJson(decided, 'a decision') === wanted),
    ),
  );
};

/**
 * Termination: in every run, every non-Byzantine node eventually decides or crashes.
 *
 * @example
 * explore(twoGenerals({ messages: 1 }), { properties: [termination] }).properties[0]?.verdict   // 'holds'
 */
export const termination: Property = eventually('termination', ({ nodes }) =>
  nodes.every(({ decided, crashed, byzantine }) => decided !== undefined || crashed || byzantine),
);

/**
 * The validity of Byzantine consensus: if all loyal nodes have the same input, they decide nothing else. Unlike
 * {@link validity}, it ignores the inputs of traitors. Nodes whose input is null do not count.
 *
 * @example
 * const three = system({ nodes: 3, role: alwaysZero, inputs: [1, 1, 1] });
 * explore(three, { properties: [unanimity] }).properties[0].verdict   // 'violated'
 */
export const unanimity: Property = markDecisionsOnly(
  always('unanimity', (at, { inputs }) => {
    const decisions = decisionsIn(at);
    if (decisions.length === 0) return true;
    const loyal = inputs.filter((input, node) => input !== null && !at.nodes[node]?.byzantine);
    const isUnanimous = loyal.length > 0 && loyal.every((input) => deepEqual(input, loyal[0]));
    return !isUnanimous || decisions.every((value) => deepEqual(value, loyal[0]));
  }),
);

/**
 * Creates the validity of Byzantine broadcast: if `sender` is loyal, loyal nodes decide nothing but its input. It does not
 * demand that they decide; add {@link termination} for that.
 *
 * @throws ArgumentError if `sender` is not a node id
 * @example
 * const three = system({ nodes: 3, role: alwaysZero, inputs: [0, 1, 0] });
 * explore(three, { properties: [obedienceTo(1)] }).properties[0].verdict   // 'violated'
 */
export function obedienceTo(sender: number): Property {
  checkInteger('sender of obedienceTo()', sender, 0);
  return markDecisionsOnly(
    always('obedience', (at, { inputs }) => {
      const node = at.nodes[sender];
      if (node === undefined) throw new RangeError(`the system has no node ${sender}`);
      return node.byzantine || decisionsIn(at).every((value) => deepEqual(value, inputs[sender]));
    }),
  );
}

/**
 * {@link obedienceTo} node 0: a loyal commander is obeyed. This is IC2 of Lamport, Shostak and Pease.
 *
 * @example
 * const three = system({ nodes: 3, role: alwaysZero, inputs: [0, 1, 1] });
 * explore(three, { properties: [obedience] }).properties[0].verdict   // 'holds'
 */
export const obedience: Property = obedienceTo(0);

/**
 * Totality, as in reliable broadcast: by the end of a run, either every correct node has decided, or none has. A correct node
 * is neither Byzantine nor crashed.
 *
 * @example
 * explore(twoGenerals({ messages: 1 }), { properties: [totality], faults: { lose: 1 } }).properties[0]?.verdict   // 'violated'
 */
export const totality: Property = atEnd('totality', ({ nodes }) => {
  const correct = nodes.filter(({ byzantine, crashed }) => !byzantine && !crashed);
  const deciders = correct.filter(({ decided }) => decided !== undefined);
  return deciders.length === 0 || deciders.length === correct.length;
});

/** The properties that the library exports under their own names. */
export const BUILT_IN_PROPERTIES: readonly Property[] = [
  consistency,
  validity,
  unanimity,
  obedience,
  termination,
  totality,
  survivorAgreement,
];

/** Validates a list of properties from a user. */
export function checkProperties(given: unknown): readonly Property[] {
  const properties = checkWithExample(PROPERTY_EXAMPLE, () =>
    checkArray('properties', given),
  ) as readonly Property[];
  for (const [i, one] of properties.entries()) {
    const { kind, name, holds, sees } = (one ?? {}) as Partial<Property>;
    if (
      (kind !== 'always' && kind !== 'sometimes' && kind !== 'eventually') ||
      typeof name !== 'string' ||
      typeof holds !== 'function'
    ) {
      throw new ArgumentError(
        `\`properties[${i}]\` must be created by always(), sometimes(), eventually() or atEnd(), or be a built-in property such as consistency, but is ${formatValue(one)}.${formatExample(PROPERTY_EXAMPLE)}`,
      );
    }
    if (sees !== undefined && sees !== 'decisions') {
      throw new ArgumentError(
        `\`sees\` of the property '${name}' must be 'decisions' or absent, but is ${formatValue(sees)}.`,
      );
    }
  }
  const names = properties.map(({ name }) => name);
  const duplicate = names.find((name, i) => names.indexOf(name) !== i);
  if (duplicate !== undefined)
    throw new ArgumentError(`Two properties are named '${duplicate}'. Give each a different name.`);
  return properties;
}

/** A property or a search constraint. `called` overrides how errors name it. */
export interface Predicate {
  readonly name: string;
  readonly holds: Property['holds'];
  readonly called?: string;
}

/** Names a predicate at the start of an error message. */
export const describePredicate = ({ name, called = `The property '${name}'` }: Predicate): string => called;

/**
 * Evaluates a predicate in a state.
 *
 * @throws ArgumentError if it throws or does not return a boolean
 */
export function evaluatePredicate(predicate: Predicate, at: End, system: System): boolean {
  return callPredicate(describePredicate(predicate), predicate.holds, at, system);
}
