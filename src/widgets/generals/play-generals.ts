import { type Displayable, displaySymbol } from '../../jupyter/display.js';
import type { Bit } from '../../protocols/consensus/candidates.js';
import { checkArray, checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { standingWidget } from '../standalone-html.js';
import { css, esm } from './generals-bundle.js';
import { type GeneralsState, heardBy, loyalOf, type OrdersPlan } from './order-tree.js';
import { describeGenerals, drawGenerals } from './static-figure.js';

export interface PlayGeneralsOptions {
  /** With the commander, which is node 0. 3 to 7. */
  readonly nodes: number;
  /** The m of OM(m): how often orders are passed on. Up to 2, and to nodes − 2. */
  readonly depth: number;
  /** The commander's order. Default 1. */
  readonly order?: Bit;
  /** The nodes that you speak for. */
  readonly traitors: readonly number[];
}

/** Generals with oral messages, of whom some are yours. */
export interface PlayedGenerals extends Displayable {
  /** What each loyal lieutenant does by now, by its number: 1 is attack. */
  readonly decided: { readonly [lieutenant: number]: Bit };
}

/**
 * The Byzantine generals with oral messages, where you choose what each traitor tells whom. The orders that a lieutenant hears make
 * a tree; its majorities follow at once, up to what it does.
 *
 * @param options `nodes` and `depth`: n and m of OM(m); `order`: the commander's; `traitors`: the nodes that you speak for
 * @throws ArgumentError for an option that is unknown or out of range, or where nobody is loyal
 * @example
 * playGenerals({ nodes: 4, depth: 1, traitors: [3] }).decided   // { 1: 1, 2: 1 }: nobody has lied yet
 */
export function playGenerals(options: PlayGeneralsOptions): PlayedGenerals {
  checkOptionNames('playGenerals', options, ['nodes', 'depth', 'order', 'traitors']);
  const nodes = checkInteger('nodes of playGenerals', options.nodes, 3, 7);
  const plan: OrdersPlan = {
    nodes,
    depth: checkInteger('depth of playGenerals', options.depth, 0, Math.min(2, nodes - 2)),
    order: checkInteger('order of playGenerals', options.order ?? 1, 0, 1) as Bit,
    traitors: checkArray('traitors of playGenerals', options.traitors).map((one) =>
      checkInteger('A traitor of playGenerals', one, 0, nodes - 1),
    ),
  };
  if (loyalOf(plan).length === 0) {
    throw new ArgumentError('playGenerals needs a lieutenant that is loyal, but all of them are traitors.');
  }
  const about = `Generals with oral messages, to be played: run this cell, and choose what the traitors (${plan.traitors.join(', ')}) tell.`;
  const page = standingWidget<GeneralsState>(
    'generals',
    { esm, css, state: { plan, lies: [] }, about },
    { input: 'lies', describe: describeGenerals, draw: drawGenerals },
  );
  return {
    get decided() {
      const lies = page.get('lies');
      return Object.fromEntries(loyalOf(plan).map((one) => [one, heardBy(one, plan, lies).bit]));
    },
    [displaySymbol]: page[displaySymbol],
  };
}
