/*
 * The public `perKey`. Its result is an ordinary sequential object that also carries its parts, by which `linearize.ts`
 * knows to check each key separately (`interleave-keys.ts`).
 */
import { checkSequentialObject, type SequentialObject } from '../../model/sequential-object.js';
import { canonicalJson, checkPlainValue, type Value } from '../../model/values/value.js';
import { checkFunction, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** The parts of an object made by {@link perKey}. */
export interface Keyed {
  /** The specification of one key. */
  readonly object: SequentialObject;
  /** Returns an operation's key as canonical JSON. */
  readonly keyOf: (operation: unknown) => string;
}

/** `keyed` repeats `first` and `apply`, so that a copy which replaces one of them does not pass for independent keys. */
interface KeyedObject extends SequentialObject {
  readonly keyed?: Keyed & Pick<SequentialObject, 'first' | 'apply'>;
}

/**
 * Creates a sequential object that holds an independent copy of `object` for each key, such as a key-value store made
 * of registers. `linearize` checks each key separately, which is exponentially faster when operations on different keys
 * overlap. An operation sees only its own key's copy; to span several keys, write one object for the whole store.
 *
 * Source: M. Herlihy and J. Wing, "Linearizability", ACM TOPLAS 12 (1990), for locality.
 *
 * @param object the specification of one key, or of the whole store, of which each key then gets its own copy
 * @param keyOf returns the key of an operation, as plain data
 * @returns an object whose state maps each key used so far, as JSON, to the state of its copy
 * @throws ArgumentError if `object` is not a sequential object, or `keyOf` is not a function
 * @example
 * type Use = { key: string; put?: number };
 * const cell: SequentialObject<number | null, Use> = {
 *   name: 'cell',
 *   first: null,
 *   apply: (value, { put }) => (put === undefined ? [value, value] : [put, 'ok']),
 * };
 * const store = perKey(cell, ({ key }) => key);
 * const put = { node: 0, operation: { key: 'x', put: 1 }, answer: 'ok', called: 0, answered: 2 };
 * const get = (key: string) => ({ node: 1, operation: { key }, answer: null, called: 3, answered: 4 });
 * linearize([put, get('y')], store)?.length   // 2: y is missing
 * linearize([put, get('x')], store)           // null: x is not
 */
export function perKey<State, Operation>(
  object: SequentialObject<State, Operation>,
  keyOf: (operation: Operation) => Value,
): SequentialObject<{ readonly [key: string]: State }, Operation> {
  checkSequentialObject('perKey()', object);
  checkFunction('`keyOf` of perKey()', keyOf, 'from an operation to its key');
  const serializeKey = (operation: Operation): string => {
    const key = keyOf(operation);
    if (key === undefined) {
      throw new ArgumentError(
        `\`keyOf\` of perKey() returned no key for ${formatValue(operation)}. Give every operation a key.`,
      );
    }
    return canonicalJson(checkPlainValue('the key that `keyOf` of perKey() returned', key), 'a key');
  };
  const apply = (copies: { readonly [key: string]: State }, operation: Operation) => {
    const key = serializeKey(operation);
    const [state, answer] = object.apply(
      Object.hasOwn(copies, key) ? (copies[key] as State) : object.first,
      operation,
    );
    return [{ ...copies, [key]: state }, answer] as const;
  };
  const first = {};
  const keyed = { object, keyOf: serializeKey, first, apply };
  const whole = { name: `${object.name} per key`, first, apply, keyed };
  return whole;
}

/** Returns the parts of an object made by {@link perKey}, unless its `first` or `apply` has been replaced. */
export function findKeyed(object: KeyedObject): Keyed | undefined {
  const keyed = object?.keyed;
  return keyed && keyed.first === object.first && keyed.apply === object.apply ? keyed : undefined;
}
