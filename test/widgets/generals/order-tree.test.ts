/** The decisions that the generals widget computes match those of a run of the protocol. */
// @module-tag long
import { expect, test } from 'vitest';
import { type Action, type AnyRole, generals, run, type Self } from '../../../src/index.js';
import { normalizeStep } from '../../../src/model/role.js';
import { indexesFrom, type Path, pathsTo } from '../../../src/protocols/byzantine/relay-paths.js';
import { buildOrderTree, listLoyal, type OrdersPlan } from '../../../src/widgets/generals/order-tree.js';

/** Wraps a loyal general so that it inverts the orders listed in `lies`. */
function withLies(general: AnyRole, lies: readonly string[]): AnyRole {
  const applyLies = (action: Action, { id, nodes }: Self): Action => {
    if (action.action !== 'send') return action;
    const { to, message } = action as { to: number; message: { type: string; orders: string } };
    const round = [0, 1, 2].find(
      (one) => indexesFrom(to, nodes, one, id).length === message.orders.length && (one === 0) === (id === 0),
    ) as number;
    const paths = indexesFrom(to, nodes, round, id).map((place) => pathsTo(to, nodes, round)[place] as Path);
    const orders = [...message.orders]
      .map((bit, i) => (lies.includes(`${(paths[i] as Path).join('-')}>${to}`) ? 1 - Number(bit) : bit))
      .join('');
    return { ...action, message: { ...message, orders } } as Action;
  };
  const each = (handlers: object = {}) =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handler]) => [
        name,
        (...given: unknown[]) => {
          const [state, ...actions] = normalizeStep(handler(...given));
          return [state, ...actions.map((action) => applyLies(action as Action, given.at(-1) as Self))];
        },
      ]),
    );
  const { start } = each({ start: general.start }) as Pick<AnyRole, 'start'>;
  return { start, on: each(general.on), timer: each(general.timer) };
}

const plans: OrdersPlan[] = [
  { nodes: 3, depth: 1, order: 1, traitors: [2] },
  { nodes: 4, depth: 1, order: 0, traitors: [0] },
  { nodes: 5, depth: 2, order: 1, traitors: [0, 4] },
  { nodes: 5, depth: 2, order: 1, traitors: [3, 4] },
];

test.each(plans)(
  'the widget computes the same decisions as the protocol for $nodes generals, depth $depth, traitors $traitors',
  (plan) => {
    const { nodes, depth, order, traitors } = plan;
    const orderKeys = listLoyal(plan).flatMap((to) => listKeys(buildOrderTree(to, plan, [])));
    const outcomes = new Set<string>();
    for (let trial = 0; trial < 60; trial++) {
      const lies = orderKeys.filter(
        (_, i) => ((trial * 2654435761 + i * 40503 * (trial + 7)) >>> 9) % 2 === 1,
      );
      const roles = Object.fromEntries(
        traitors.map((one) => [one, (general: AnyRole) => withLies(general, lies)]),
      );
      const { end } = run(generals({ nodes, depth, order, traitors: roles }));
      const decided = listLoyal(plan).map((one) => end.nodes[one]?.decided);
      expect(listLoyal(plan).map((one) => buildOrderTree(one, plan, lies).bit)).toEqual(decided);
      outcomes.add(decided.join());
    }
    expect(outcomes.size).toBeGreaterThan(1);
  },
);

const listKeys = ({ key, others }: ReturnType<typeof buildOrderTree>): string[] => [
  key,
  ...others.flatMap(listKeys),
];
