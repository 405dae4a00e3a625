/*
 * A Byzantine experiment searches for its `worst` strategy or positions at one loss rate, and then scripts its traitors. At any
 * other rate, other traitors may do more harm, so the engines refuse to measure a rate there.
 */

import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';

/** What a search has chosen, and for which loss. */
export interface WorstChoice {
  readonly subject: 'strategy' | 'positions';
  readonly loss: System['network']['loss'];
}

/** Keyed by the traitors' roles, which a copy of the system with another network shares. */
export const worstChoices = markAsCache(new WeakMap<AnyRole, WorstChoice>());

/** @throws ArgumentError if the traitors of a system were chosen as the worst for another loss than its own */
export function refuseOtherLoss(system: System): void {
  const problem = describeOtherLoss(system, system.network.loss);
  if (problem !== null) throw new ArgumentError(problem);
}

/** Only warns, for a result that can still be right: a single run, or a formula that is read at the loss of the choice. */
export function warnOfWorstTraitors(system: System, measured: WorstChoice['loss'] | 'unknown'): void {
  const problem = describeOtherLoss(system, measured);
  if (problem !== null) printWarning(problem);
}

function describeOtherLoss(
  { name, faults }: System,
  measured: WorstChoice['loss'] | 'unknown',
): string | null {
  const [choice] = Object.values(faults.byzantine).flatMap((role) => worstChoices.get(role) ?? []);
  if (choice === undefined || choice.loss === measured) return null;
  const [setting, other] =
    choice.loss === 0 ? ['no loss', 'under loss'] : [`a loss of ${choice.loss}`, 'at another loss'];
  return (
    `In ${name}, 'worst' chooses the traitors' ${choice.subject} for ${setting}. Other traitors may do more harm ${other}, so their rates are not the worst case there. ` +
    `To attack at each loss, let compare() choose the traitors: give it the experiment itself, and a grid such as { traitors: 1, loss: [0, 0.1] }.`
  );
}
