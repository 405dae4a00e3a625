/* Lets the Byzantine adversary attack a built-in experiment, in place of its scripted traitors and random inputs. */

import { deriveInputs, type System } from '../../model/system.js';
import { hasChosenInputs, hasNewRole, markAsChosen } from '../built-ins/changed-copies.js';
import { originalRoles, specifications } from '../built-ins/specification.js';
import { findLoyalRole, type LoyalRole } from '../faults/loyal-roles.js';

/** The inputs that the experiments toss. */
export const BITS = [0, 1];

/**
 * Returns an experiment's system with the loyal roles of its protocol, or null for any other system.
 *
 * @param keepsTraitors whether only the nodes that toss their inputs are restored
 */
export function restoreProtocol(system: System, keepsTraitors: boolean): System | null {
  const { roles, faults } = system;
  const loyal = roles.map((role, node) =>
    keepsTraitors && node in faults.byzantine ? undefined : findLoyalRole(role),
  );
  if (loyal.every((one) => one === undefined)) return null;
  const traitors = Object.entries(faults.byzantine).filter(([node]) => loyal[Number(node)] === undefined);
  const restored = roles.map((role, node) => loyal[node]?.role ?? role);
  originalRoles.set(restored, roles);
  return {
    ...system,
    roles: restored,
    inputs: restoreInputs(system, loyal),
    faults: { ...faults, byzantine: Object.fromEntries(traitors) },
  };
}

/** Leaves an input only to the nodes that read one, which are not known of a new role. */
function restoreInputs(system: System, loyal: readonly (LoyalRole | undefined)[]): System['inputs'] {
  if (hasNewRole(system)) return system.inputs;
  if (!hasChosenInputs(system)) return loyal.map((one) => (one?.hasInput ? 0 : null));
  const kept = system.inputs.map((input, node) => (loyal[node]?.hasInput ? input : null));
  return markAsChosen(deriveInputs(system, kept));
}

/** Explains a violation in an experiment that was given a depth for fewer traitors than attack it. */
export function describeShortfall({ name, parameters, outcomes }: System, traitors: number): string | null {
  if (!specifications.get(outcomes)?.maxTraitors || !(Number(parameters.depth) < traitors)) return null;
  return `More traitors attack than ${name} was built to tolerate with depth: ${parameters.depth}. Unless this is a control, set \`depth\` to the number of traitors.`;
}
