/** The layout, the verdict and the caption that the generals' widget and its static figure share. */
import {
  countLeaves,
  layOutOrderTree,
  measureDepth,
  type PlacedNode,
} from '../../figures/diagrams/order-tree-layout.js';
import {
  buildOrderTree,
  type GeneralsState,
  type HeardOrder,
  listLoyal,
  type OrdersPlan,
} from './order-tree.js';

/** Lengths are in pixels. */
const LEAF_SPACING = 40;
const LEVEL_HEIGHT = 74;
const TOP_MARGIN = 18;
const BOTTOM_MARGIN = 40;
/** Half the size of a circle or square, in px. */
export const HALF = 15;

export type TreeNode = PlacedNode<HeardOrder>;

export function layOutTree(tree: HeardOrder): { top: TreeNode; width: number; height: number } {
  const spacing = {
    left: 0,
    top: TOP_MARGIN,
    leafSpacing: LEAF_SPACING,
    levelHeight: LEVEL_HEIGHT,
    voteGap: 0,
  };
  return {
    top: layOutOrderTree(tree, spacing, (order) => ({ order, bit: order.said })),
    width: countLeaves(tree) * LEAF_SPACING,
    height: TOP_MARGIN + measureDepth(tree) * LEVEL_HEIGHT + BOTTOM_MARGIN,
  };
}

/** @param bits the decisions of the loyal lieutenants */
export function judgeDecisions(
  plan: OrdersPlan,
  bits: readonly number[],
): { text: string; isBroken: boolean } {
  const agree = new Set(bits).size === 1;
  const obey = plan.traitors.includes(0) || bits.every((bit) => bit === plan.order);
  const order = plan.traitors.includes(0) ? 'The commander is a traitor.' : `The order is ${plan.order}.`;
  if (bits.length === 1 && !plan.traitors.includes(0))
    return { text: `${order} The loyal lieutenant ${obey ? 'obeys' : 'does not obey'}.`, isBroken: !obey };
  const ends = agree ? 'The loyal lieutenants agree' : 'The loyal lieutenants do not agree';
  return {
    text: `${order} ${ends}${agree && !obey ? ', but do not obey' : ''}.`,
    isBroken: !(agree && obey),
  };
}

export function describeGenerals({ plan, lies }: GeneralsState): string {
  const bits = listLoyal(plan).map((lieutenant) => buildOrderTree(lieutenant, plan, lies).bit);
  return [
    `OM(${plan.depth}) with ${plan.nodes} generals.`,
    `Traitors: ${plan.traitors.join(', ') || 'none'}. Lies told: ${lies.length}.`,
    judgeDecisions(plan, bits).text,
    'A circle is an order, above the number of its sender; a square is a majority.',
  ].join(' ');
}
