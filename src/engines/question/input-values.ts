/* How a timed search varies the inputs of a system. */
import type { System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';

/** Lists the distinct inputs of a system, except null. */
export function listInputValues({ inputs }: System): Value[] {
  return inputs.filter(
    (input, node) => input !== null && inputs.findIndex((other) => deepEqual(other, input)) === node,
  );
}

/** Whether a node gets one of the values. One whose input is null has none, unless that is so for all nodes. */
export const takesInput = ({ inputs }: System, node: number): boolean =>
  inputs[node] !== null || inputs.every((input) => input === null);

/** Returns the inputs with which every node that takes one has `value`. */
export const fillInputs = (system: System, value: Value): Value[] =>
  system.inputs.map((_, node) => (takesInput(system, node) ? value : null));

/** Returns a different value of the same shape. */
export function inventValue(value: Value): Value {
  if (typeof value === 'string') return `not ${value}`;
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number' || value === null) return value === 0 ? 1 : 0;
  if (Array.isArray(value)) return Object.freeze(value.length === 0 ? [0] : value.map(inventValue));
  return Object.freeze(
    Object.fromEntries(Object.entries(value).map(([key, part]) => [key, inventValue(part)])),
  );
}
