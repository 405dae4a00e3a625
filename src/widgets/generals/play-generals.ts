import { type Displayable, displaySymbol } from '../../jupyter/display.js';
import type { Bit } from '../../protocols/consensus/naive-protocols.js';
import { checkOptionNames } from '../../util/arguments/argument-checks.js';
import { gameScripts } from '../game-scripts.js';
import { embedState } from '../standalone-html.js';
import { snapshotWidget } from '../widget-state-snapshot.js';
import { checkPlan } from './check-plan.js';
import { css, esm } from './generals-bundle.js';
import { buildOrderTree, type GeneralsState, listLoyal } from './order-tree.js';
import { drawGenerals } from './static-figure.js';
import { describeGenerals } from './tree-layout.js';

/** Options of {@link playGenerals}. */
export interface PlayGeneralsOptions {
  /** The number of generals, from 3 to 7, including the commander (node 0). */
  readonly nodes: number;
  /** The m of OM(m): how often orders are relayed. At most 2, and at most `nodes` − 2. */
  readonly depth: number;
  /** The commander's order. Default 1. */
  readonly order?: Bit;
  /** The nodes that the player controls. */
  readonly traitors: readonly number[];
}

/** An interactive run of the oral-messages algorithm, in which the player controls the traitors. */
export interface PlayedGenerals extends Displayable {
  /** The current decision of each loyal lieutenant, by node id. 1 means attack. */
  readonly decided: { readonly [lieutenant: number]: Bit };
}

/**
 * Creates a game of the Byzantine generals with oral messages, in which you choose what each traitor tells whom. It
 * shows each loyal lieutenant's tree of orders, and updates the majorities and decisions after every click.
 *
 * @throws ArgumentError if an option is unknown or out of range, or no lieutenant is loyal
 * @example
 * playGenerals({ nodes: 4, depth: 1, traitors: [3] }).decided   // { 1: 1, 2: 1 }: nobody has lied yet
 */
export function playGenerals(options: PlayGeneralsOptions): PlayedGenerals {
  checkOptionNames('playGenerals', options, ['nodes', 'depth', 'order', 'traitors']);
  const plan = checkPlan(options);
  const about = `Generals with oral messages. Run this cell to play, and choose what the traitors (${plan.traitors.join(', ')}) say.`;
  const page = snapshotWidget<GeneralsState>(
    { esm, css, state: { plan, lies: [] }, about },
    {
      input: 'lies',
      describe: describeGenerals,
      draw: drawGenerals,
      html: (state) => embedState('generals', state, about) + gameScripts.generals(),
    },
  );
  return {
    get decided() {
      const lies = page.get('lies');
      return Object.fromEntries(listLoyal(plan).map((one) => [one, buildOrderTree(one, plan, lies).bit]));
    },
    [displaySymbol]: page[displaySymbol],
  };
}
