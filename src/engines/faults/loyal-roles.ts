/*
 * The built-in Byzantine experiments are written for sampling: nodes toss their inputs, and scripted traitors replace some of
 * them. A search that chooses the inputs and the traitors itself needs the protocol behind these roles.
 */
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';

/** What an experiment's role stands in for. */
export interface LoyalRole {
  /** The protocol's role, which reads its input from the system. */
  readonly role: AnyRole;
  /** Whether the node has a bit as its input. */
  readonly hasInput: boolean;
}

const loyalRoles = markAsCache(new WeakMap<AnyRole, LoyalRole>());

export const findLoyalRole = (role: AnyRole): LoyalRole | undefined => loyalRoles.get(role);

/** Returns a copy of `role` that is known to stand in for `loyal`, which may itself be such a role. */
export function standInFor(loyal: AnyRole, role: AnyRole, hasInput = false): AnyRole {
  const copy = { ...role };
  loyalRoles.set(copy, findLoyalRole(loyal) ?? { role: loyal, hasInput });
  return copy;
}

/** For a role that tosses its input, the one that reads it instead. Only a role that is not simply loyal needs to be entered. */
export const inputReaders = markAsCache(new WeakMap<AnyRole, AnyRole>());

/** Returns a role that acts like this one, but reads its input from the system where that tosses a coin. */
export function readInputIn(role: AnyRole): AnyRole {
  const loyal = findLoyalRole(role);
  if (!loyal?.hasInput) return role;
  const reader = inputReaders.get(role) ?? standInFor(role, loyal.role);
  inputReaders.set(role, reader).set(reader, reader);
  return reader;
}

/** Extends a wrapper of roles so that it also wraps what they stand in for. Nodes that share a role still do. */
export function wrapWithLoyalRole(wrap: (role: AnyRole) => AnyRole): (role: AnyRole) => AnyRole {
  const wrapped = new Map<AnyRole, AnyRole>();
  const wrapOnce = (role: AnyRole): AnyRole => {
    const loyal = findLoyalRole(role);
    if (!wrapped.has(role))
      wrapped.set(role, loyal ? standInFor(wrapOnce(loyal.role), wrap(role), loyal.hasInput) : wrap(role));
    return wrapped.get(role) as AnyRole;
  };
  return wrapOnce;
}

/** For a loyal role that ignores all values but bits, the version of its protocol that takes any value. */
export const multivaluedRoles = markAsCache(new WeakMap<AnyRole, AnyRole>());

/** Returns a system whose roles accept the inputs that a search gives them, if its protocol can. */
export function fitRolesToInputs(system: System, inputs: readonly unknown[]): System {
  const areBits = inputs.every((input) => input === 0 || input === 1 || input === null);
  if (areBits || !system.roles.some((role) => multivaluedRoles.has(role))) return system;
  return { ...system, roles: system.roles.map((role) => multivaluedRoles.get(role) ?? role) };
}
