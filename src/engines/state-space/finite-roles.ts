/*
 * A role that counts its rounds has unboundedly many states. `solve` and the searches need a finite state space, so they
 * run a variant that reuses its round numbers, if the experiment offers one. Simulations keep the true numbers.
 */
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';

const finiteVariants = markAsCache(new WeakMap<AnyRole, AnyRole>());

/** Lets `finite` stand in for `role`, and returns `role`. Both must send the same messages and make the same decisions. */
export function offerFiniteVariant(role: AnyRole, finite: AnyRole): AnyRole {
  finiteVariants.set(role, finite);
  return role;
}

/** Replaces each role that has a finite variant. */
export function useFiniteRoles<Given extends System>(system: Given): Given {
  if (!system.roles.some((role) => finiteVariants.has(role))) return system;
  return { ...system, roles: system.roles.map((role) => finiteVariants.get(role) ?? role) };
}
