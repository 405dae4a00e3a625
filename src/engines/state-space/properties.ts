import type { End, System } from '../../model/system.js';
import { canonicalJson, checkPlainValue, type Value } from '../../model/value.js';
import { checkArray, checkFunction, checkString, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { callPredicate } from '../end-state.js';

/**
 * A claim about a system: that something holds in every state, in some state, or sooner or later in every run. `holds`
 * gets the states of the nodes (see {@link End}), and the system, for its inputs.
 */
export interface Property {
  readonly name: string;
  readonly kind: 'always' | 'sometimes' | 'eventually';
  // A method, so that a property that knows the type of its states is one of any states to an engine.
  readonly holds: { bivarianceHack(at: End, system: System): boolean }['bivarianceHack'];
  /**
   * 'decisions': the property depends only on what the nodes that follow the protocol have decided, and once it is
   * violated, or found, further decisions do not change that. Then `partialOrder` of `reduce` can leave out more.
   * A copy of a built-in property with another `holds` or `kind` does not inherit it.
   */
  readonly sees?: 'decisions';
}

/**
 * Claims that something holds in every state that can be reached.
 *
 * @param name what to call it
 * @param holds from the states of the nodes, and the system, to true or false
 * @throws ArgumentError for a name that is empty, or what is no function
 * @example
 * const one = always('at most one decides', ({ nodes }) => nodes.filter((node) => node.decided !== undefined).length <= 1);
 * one.kind   // 'always'
 */
export const always = <State>(name: string, holds: (at: End<State>, system: System) => boolean): Property =>
  property('always', name, holds);

/**
 * Claims that something holds in some state that can be reached: the way to see that a model does anything at all.
 *
 * @param name what to call it
 * @param holds from the states of the nodes, and the system, to true or false
 * @throws ArgumentError for a name that is empty, or what is no function
 * @example
 * sometimes('someone decides', ({ nodes }) => nodes.some((node) => node.decided !== undefined)).kind   // 'sometimes'
 */
export const sometimes = <State>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => property('sometimes', name, holds);

/**
 * Claims that something becomes true in every run, sooner or later. Runs are weakly fair: no event is postponed for
 * ever that could happen all the time, so messages arrive, timers fire and nodes start. Faults may happen as often as
 * the options allow, and tosses show the worst faces. (It has to be true once; it may be false again afterwards.)
 *
 * @param name what to call it
 * @param holds from the states of the nodes, and the system, to true or false
 * @throws ArgumentError for a name that is empty, or what is no function
 * @example
 * const decided = eventually('the leader decides', ({ nodes: [leader] }) => leader?.decided !== undefined);
 * const round = paxosRound({ nodes: 3, loss: 0 });
 * explore(round, { properties: [decided] }).properties[0]?.verdict                        // 'holds'
 * explore(round, { properties: [decided], faults: { lose: 2 } }).properties[0]?.verdict   // 'violated'
 */
export const eventually = <State>(
  name: string,
  holds: (at: End<State>, system: System) => boolean,
): Property => property('eventually', name, holds);

function property(
  kind: Property['kind'],
  name: string,
  holds: (at: never, system: System) => boolean,
): Property {
  checkString('name of a property', name);
  checkFunction(`holds of the property '${name}'`, holds, 'from the states of the nodes to true or false');
  return Object.freeze({ name, kind, holds: holds as Property['holds'] });
}

/** For each built-in predicate, the kind of property for which `sees: 'decisions'` is true of it. */
const decisionPredicates = new WeakMap<Property['holds'], Property['kind']>();

/** Marks a property that depends on decisions only. `sees` is not enumerable, so `{ ...consistency, holds }` drops it. */
function ofDecisions(property: Property): Property {
  decisionPredicates.set(property.holds, property.kind);
  return Object.freeze(Object.defineProperty({ ...property }, 'sees', { value: 'decisions' }));
}

/** A plain copy, with `sees` if the property declares it or merely renames a built-in one. */
export function resolveSees(property: Property): Property {
  const { name, kind, holds } = property;
  const seesDecisions = Object.hasOwn(property, 'sees')
    ? property.sees === 'decisions'
    : decisionPredicates.get(holds) === kind;
  return seesDecisions ? { name, kind, holds, sees: 'decisions' } : { name, kind, holds };
}

/**
 * The different values that nodes have decided, each once, but for those of Byzantine nodes. For `outcomes` and properties.
 *
 * @example
 * const outcomes = { 'two values': (end: End) => decisionsIn(end).length > 1 };
 * run(system({ nodes: 2, role: ownBit, inputs: [0, 1], outcomes })).outcomes   // { 'two values': true }
 */
export function decisionsIn({ nodes }: End): Value[] {
  const honest = nodes.filter(({ byzantine }) => !byzantine).flatMap(({ decisions }) => decisions);
  return [...new Map(honest.map((value) => [canonicalJson(value, 'a decision'), value])).values()];
}

/**
 * Consistency, as the slide "Fault Tolerance" has it: all that is decided, by nodes that are not Byzantine, is one
 * value. (Elsewhere: agreement.)
 *
 * @example
 * explore(paxosRound({ nodes: 3, loss: 0 }), { properties: [consistency] }).properties[0].verdict   // 'holds'
 */
export const consistency: Property = ofDecisions(always('consistency', (at) => decisionsIn(at).length <= 1));

/**
 * Validity: what is decided was some node's input.
 *
 * @example
 * explore(paxosRound({ nodes: 3, loss: 0 }), { properties: [validity] }).properties[0].verdict   // 'holds'
 */
export const validity: Property = ofDecisions(
  always('validity', (at, { inputs }) => {
    const allowed = inputs.map((input) => canonicalJson(input, 'an input'));
    return decisionsIn(at).every((value) => allowed.includes(canonicalJson(value, 'a decision')));
  }),
);

/**
 * One half of what the slide "Fault Tolerance" calls non-triviality: that `value` may be decided. A system in which
 * that holds of two values is not trivial.
 *
 * @param value plain data
 * @throws ArgumentError for anything else
 * @example
 * decides('v0').name              // "decides 'v0'"
 * decides({ round: 1 }).name      // 'decides {"round":1}'
 */
export const decides = (value: Value): Property => {
  const wanted = canonicalJson(checkPlainValue('the value', value), 'the value');
  // The value is written in full: a property is identified by its name, so two values must not share one.
  const name = typeof value === 'string' ? `'${value}'` : wanted;
  return ofDecisions(
    sometimes(`decides ${name}`, (at) =>
      decisionsIn(at).some((decided) => canonicalJson(decided, 'a decision') === wanted),
    ),
  );
};

/**
 * Termination: in every run, each node that follows the protocol decides, or crashes.
 *
 * @example
 * explore(twoGenerals({ messages: 1, loss: 0 }), { properties: [termination] }).properties[0]?.verdict   // 'holds'
 */
export const termination: Property = eventually('termination', ({ nodes }) =>
  nodes.every(({ decided, crashed, byzantine }) => decided !== undefined || crashed || byzantine),
);

/** The properties given, checked. */
export function checkProperties(given: unknown): readonly Property[] {
  const properties = checkArray('properties', given) as readonly Property[];
  for (const [i, one] of properties.entries()) {
    const { kind, name, holds, sees } = (one ?? {}) as Partial<Property>;
    if (
      (kind !== 'always' && kind !== 'sometimes' && kind !== 'eventually') ||
      typeof name !== 'string' ||
      typeof holds !== 'function'
    ) {
      throw new ArgumentError(
        `properties[${i}] must be made by always, sometimes or eventually, or be one such as consistency, but is ${formatValue(one)}.`,
      );
    }
    if (sees !== undefined && sees !== 'decisions') {
      throw new ArgumentError(
        `sees of the property '${name}' must be 'decisions', or not be there, but is ${formatValue(sees)}.`,
      );
    }
  }
  const names = properties.map(({ name }) => name);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new ArgumentError(`Two properties are called '${twice}'.`);
  return properties;
}

/** A predicate on states: a property, or the constraint of a search, which errors call by another name. */
export interface Predicate {
  readonly name: string;
  readonly holds: Property['holds'];
  readonly called?: string;
}

/** A question as an error names it. */
export const describePredicate = ({ name, called = `The property '${name}'` }: Predicate): string => called;

/**
 * Whether a property holds in a state.
 *
 * @throws ArgumentError where it throws or does not answer true or false
 */
export function evaluatePredicate(question: Predicate, at: End, system: System): boolean {
  return callPredicate(describePredicate(question), question.holds, at, system);
}
