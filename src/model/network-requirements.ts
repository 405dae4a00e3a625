import { checkOptionNames, checkString } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { Network } from './network.js';

/**
 * A protocol's assumptions about the network. Each value is the reason, which is quoted in the error. A network that
 * violates an assumption is rejected, because the protocol would run on it and give wrong results.
 */
export interface Needs {
  /** No message is delivered twice. */
  readonly noDuplicates?: string;
  /** Each link delivers messages in FIFO order. */
  readonly inOrder?: string;
}

const NEEDS = ['noDuplicates', 'inOrder'] as const;

export function checkNeeds(what: string, needs: unknown): void {
  checkOptionNames(`${what}: \`needs\``, needs, NEEDS);
  for (const [need, reason] of Object.entries(needs as Needs))
    checkString(`${what}: \`needs.${need}\``, reason);
}

interface RoleWithNeeds {
  readonly needs?: Needs;
}

/** Merges the needs of several roles. Spread the result into the role that combines them. */
export function mergeNeeds(...roles: readonly RoleWithNeeds[]): { readonly needs?: Needs } {
  const needs: Needs = Object.assign({}, ...roles.map((role) => role.needs));
  return Object.keys(needs).length > 0 ? { needs } : {};
}

interface Networked {
  readonly roles: readonly RoleWithNeeds[];
  readonly network: Network;
  readonly faults: { readonly byzantine: object };
}

/** Rejects a network that violates the needs of a role. */
export function checkNetwork(system: Networked): void {
  const { duplication, fifo, delay } = system.network;
  if (duplication > 0) {
    rejectUnmetNeed(
      'noDuplicates',
      system,
      `duplicates messages (duplication: ${duplication})`,
      'duplication: 0',
    );
  }
  if (!fifo && delay.law !== 'constant') {
    rejectUnmetNeed('inOrder', system, 'can reorder messages (fifo: false)', 'fifo: true');
  }
}

/**
 * Throws if any non-Byzantine node has `need`.
 *
 * @param behaviour what the network does, completing "The network …"
 * @param fix the setting that avoids it, completing "Use …"
 */
export function rejectUnmetNeed(need: keyof Needs, system: Networked, behaviour: string, fix: string): void {
  const node = system.roles.findIndex(
    ({ needs }, id) => needs?.[need] !== undefined && !(id in system.faults.byzantine),
  );
  if (node < 0) return;
  throw new ArgumentError(
    `The network ${behaviour}, which the role of node ${node} cannot tolerate: ${system.roles[node]?.needs?.[need]}. Use ${fix}.`,
  );
}
