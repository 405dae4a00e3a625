/* No verdict may rest on inputs that the system lacks, or on the placeholders of inputs that its nodes toss. */

import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import {
  doubtInputReaders,
  hasPlaceholders,
  TOSSED_INPUTS,
  tossesInputs,
} from '../built-ins/changed-copies.js';
import { findLoyalRole } from '../faults/loyal-roles.js';
import type { Property } from '../properties/properties.js';
import type { ProbeLimits } from '../simulate/check-setup.js';
import { BITS } from '../state-space/restore-protocol.js';
import { listInputValues } from './input-values.js';
import { readsInputs, varyInputs } from './inputs.js';
import type { Gap } from './refusal.js';
import { isOwnProtocol } from './undecided-nodes.js';

/** What a call must supply: the possible `values`, or else one assignment of them. */
export interface MissingInputs {
  readonly problem: string;
  readonly values: readonly Value[];
  readonly inputs: readonly Value[];
}

/** Examines a system that a call would run on its own inputs. */
export function findMissingInputs(
  system: System,
  properties: readonly Property[],
  limits: ProbeLimits = {},
): MissingInputs | null {
  if (hasPlaceholders(system)) {
    const readers = properties.map(({ holds }) => holds);
    if (typeof doubtInputReaders(system, readers) !== 'string') return null;
    const inputs = system.roles.map((role, id) =>
      findLoyalRole(role)?.hasInput || tossesInputs(system) ? 1 - (id % 2) : null,
    );
    return { problem: TOSSED_INPUTS, values: BITS, inputs };
  }
  if (!isOwnProtocol(system) || listInputValues(system).length > 0 || !readsInputs(system, limits))
    return null;
  const values = varyInputs(system, { exposesConstant: false }, limits).values as readonly Value[];
  return {
    problem: 'The nodes read node.input, but the system has no `inputs`, so it would be null everywhere.',
    values,
    inputs: system.inputs.map((_, id) => values[id % values.length] as Value),
  };
}

/** Returns the gap of a function that has the option `values`. */
export const askForValues = ({ problem, values }: MissingInputs): Gap => ({
  problem: `${problem} List the possible inputs in \`values\`.`,
  remedy: { options: { values } },
  flags: `--values ${values.join()}`,
});

/** A property may read the inputs only in states that `findMissingInputs` does not try. It then fails, instead of seeing placeholders. */
export function hidePlaceholders(system: System, properties: readonly Property[]): readonly Property[] {
  if (!hasPlaceholders(system)) return properties;
  return properties.map((property) => {
    const { holds } = property;
    if (holds.length < 2) return property;
    const hide = (given: System): System => ({
      ...given,
      get inputs(): never {
        throw new ArgumentError(
          `${TOSSED_INPUTS} Write it as (end, { inputs }) => …, and the error names a call that works.`,
        );
      },
    });
    return { ...property, holds: (end: End, given: System) => holds(end, hide(given)) };
  });
}
