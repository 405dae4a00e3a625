import type { Bit } from '../../protocols/consensus/naive-protocols.js';
import { checkArray, checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listLoyal, type OrdersPlan } from './order-tree.js';

/**
 * Checks the options of `playGenerals`, or the plan of a stored game. The trees grow exponentially with the depth.
 *
 * @throws ArgumentError if a value is out of range, or no lieutenant is loyal
 */
export function checkPlan(options: Omit<OrdersPlan, 'order'> & { readonly order?: Bit }): OrdersPlan {
  const nodes = checkInteger('nodes of playGenerals', options.nodes, 3, 7);
  const plan: OrdersPlan = {
    nodes,
    depth: checkInteger('depth of playGenerals', options.depth, 0, Math.min(2, nodes - 2)),
    order: checkInteger('order of playGenerals', options.order ?? 1, 0, 1) as Bit,
    traitors: checkArray('traitors of playGenerals', options.traitors).map((one) =>
      checkInteger('A traitor of playGenerals', one, 0, nodes - 1),
    ),
  };
  if (listLoyal(plan).length === 0) {
    throw new ArgumentError(
      'playGenerals needs at least one loyal lieutenant. Remove a lieutenant from traitors.',
    );
  }
  return plan;
}
