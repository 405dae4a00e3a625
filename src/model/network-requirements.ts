import { checkOptionNames, checkString } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import type { Network } from './network.js';

/**
 * What a protocol assumes of its network, each with the reason. A network without it is refused, since the protocol would run
 * there and give wrong answers.
 */
export interface Needs {
  /** That no message arrives twice. */
  readonly noDuplicates?: string;
  /** That the messages of a link arrive in the order in which they were sent. */
  readonly inOrder?: string;
}

const NEEDS = ['noDuplicates', 'inOrder'] as const;

/** @throws ArgumentError that names the part of the needs that is wrong */
export function checkNeeds(what: string, needs: unknown): void {
  checkOptionNames(`${what}: needs`, needs, NEEDS);
  for (const [need, reason] of Object.entries(needs as Needs))
    checkString(`${what}: ${need} of needs`, reason);
}

/** A role, as far as it matters here. */
interface Needing {
  readonly needs?: Needs;
}

/** The needs of several roles together, to be spread into the role that is made of them. */
export function mergeNeeds(...roles: readonly Needing[]): { readonly needs?: Needs } {
  const needs: Needs = Object.assign({}, ...roles.map((role) => role.needs));
  return Object.keys(needs).length > 0 ? { needs } : {};
}

/** A system, as far as it matters here. */
interface Networked {
  readonly roles: readonly Needing[];
  readonly network: Network;
  readonly faults: { readonly byzantine: object };
}

/**
 * Refuses a network without what the roles on it need.
 *
 * @throws ArgumentError naming a node, what its role needs and why, and what would be right
 */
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
    rejectUnmetNeed('inOrder', system, 'lets messages overtake each other (fifo: false)', 'fifo: true');
  }
}

/** Refuses a network, or an engine, that does not meet a need of some node. The needs of Byzantine nodes do not count. */
export function rejectUnmetNeed(need: keyof Needs, system: Networked, does: string, right: string): void {
  const node = system.roles.findIndex(
    ({ needs }, id) => needs?.[need] !== undefined && !(id in system.faults.byzantine),
  );
  if (node < 0) return;
  throw new ArgumentError(
    `The network ${does}, but the role of node ${node} needs one that does not: ${system.roles[node]?.needs?.[need]}. ` +
      `Right would be ${right}.`,
  );
}
