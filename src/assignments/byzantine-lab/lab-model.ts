/** What the stages of the Byzantine lab have in common. */

import { extractMoves } from '../../engines/explore/minimize.js';
import type { Property } from '../../engines/properties/properties.js';
import type { Run } from '../../engines/simulate/run.js';
import { initialLocals } from '../../engines/state-space/initial-local-states.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { noteBuiltRole } from '../shared/dropped-action-hint.js';
import { requireFunction, type Witness } from '../shared/feedback.js';

/** The library's Byzantine protocols handle only bits, so with a third value they are no answer. */
export const VALUES: readonly number[] = [0, 1, 2];

/** Lists the subsets of a given size, each in the order of `items`. */
export const listSubsets = (items: readonly number[], size: number): number[][] =>
  size === 0
    ? [[]]
    : items.flatMap((item, i) => listSubsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));

/** Names the nodes by number, as paths and states do. */
export const nameNodes = (nodes: number, first: string): string[] =>
  listNodes(nodes).map((node) => (node === 0 ? `${first} 0` : `node ${node}`));

/** Calls an answer that creates a role for a number of traitors. `call` shows how, such as 'myGeneral(m)'. */
export function createRole(answer: unknown, traitors: number, call: string): AnyRole {
  requireFunction(answer, call);
  return noteBuiltRole(
    answer as object,
    checkRole(`The result of ${call}`, (answer as (traitors: number) => unknown)(traitors)),
  );
}

/** Tests whether a message has exactly the given fields. Any other field could serve as an unforgeable signature. */
export const hasFields = (message: object, fields: readonly string[]): boolean =>
  Object.keys(message).length === fields.length && fields.every((field) => field in message);

/** Converts a simulated run that violates a property into the moves that `play` steps through. */
export function createWitness(system: System, run: Run, property: Property): Witness {
  const locals = initialLocals(system);
  const moves = extractMoves(run).filter((move) => move.move !== 'start' || !locals[move.node]?.started);
  return { system, faults: {}, property, moves };
}
