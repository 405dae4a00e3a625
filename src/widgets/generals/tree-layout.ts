/** The layout and the verdict that the generals' widget and its static figure share. */
import type { HeardOrder, OrdersPlan } from './order-tree.js';

/** In px: the distance between leaves and between levels, and the margins above and below a tree. */
const [LEAF, LEVEL, ABOVE, BELOW] = [40, 74, 18, 40];
/** Half the size of a circle or square, in px. */
export const HALF = 15;

export interface Placed {
  readonly x: number;
  readonly y: number;
  /** Null for a majority. */
  readonly told: HeardOrder | null;
  readonly bit: number;
  readonly parts: readonly Placed[];
}

export function layOutTree(tree: HeardOrder): { top: Placed; width: number; height: number } {
  let leaves = 0;
  let deepest = 0;
  const placed = (one: HeardOrder, level: number): Placed => {
    const leaf = (at: number): Placed => {
      deepest = Math.max(deepest, at);
      return { x: (leaves++ + 0.5) * LEAF, y: ABOVE + at * LEVEL, told: one, bit: one.said, parts: [] };
    };
    if (one.others.length === 0) return leaf(level);
    const parts = [leaf(level + 1), ...one.others.map((other) => placed(other, level + 1))];
    const x = ((parts[0] as Placed).x + (parts.at(-1) as Placed).x) / 2;
    return { x, y: ABOVE + level * LEVEL, told: null, bit: one.bit, parts };
  };
  const top = placed(tree, 0);
  return { top, width: leaves * LEAF, height: ABOVE + deepest * LEVEL + BELOW };
}

/** @param bits the decisions of the loyal lieutenants */
export function judgeDecisions(
  plan: OrdersPlan,
  bits: readonly number[],
): { text: string; isBroken: boolean } {
  const agree = new Set(bits).size === 1;
  const obey = plan.traitors.includes(0) || bits.every((bit) => bit === plan.order);
  const order = plan.traitors.includes(0) ? 'The commander is a traitor.' : `The order is ${plan.order}.`;
  const ends = agree ? 'The loyal lieutenants agree' : 'The loyal lieutenants do not agree';
  return {
    text: `${order} ${ends}${agree && !obey ? ', but do not obey' : ''}.`,
    isBroken: !(agree && obey),
  };
}
