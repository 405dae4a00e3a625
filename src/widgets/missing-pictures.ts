/** Draws the outputs that a notebook stores without a picture, for a report or a marking page. The notebook may be a submission. */

import { fitsTable, TABLE_LIMIT } from '../figures/diagrams/round-table/round-grid.js';
import { drawGrid } from '../figures/diagrams/round-table/round-table.js';
import type { Figure } from '../figures/figure/figure.js';
import { figureFromPlotly } from '../figures/figure/from-plotly.js';
import { joinLines, toRecord } from '../jupyter/parse-ipynb.js';
import type { SavedGame } from '../play/saved-game.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { drawSavedGame } from './game/static-figure.js';
import { checkPlan } from './generals/check-plan.js';
import type { GeneralsState } from './generals/order-tree.js';
import { drawGenerals } from './generals/static-figure.js';
import type { RoundsState } from './rounds/widget-state.js';
import { readState } from './standalone-html.js';

/**
 * Returns the figure of an output that has no picture: a plot or a game from the site, a game that was played without a kernel, or
 * an unplayed one from a release up to 3.0.0. Returns null for any other output.
 *
 * @throws Error if the stored plot or game is malformed
 */
export function drawMissingPicture(output: unknown): Figure | null {
  const data = toRecord(toRecord(output).data);
  if (data['image/svg+xml'] || data['image/png']) return null;
  const plot = data['application/vnd.plotly.v1+json'];
  if (plot) return figureFromPlotly(plot);
  const game = readState(joinLines(data['text/html']));
  switch (game?.kind) {
    case 'saved':
      return drawSavedGame(game.state as SavedGame);
    case 'rounds': {
      const { grid } = (game.state as RoundsState).view;
      if (grid.rows.length === 0 || !fitsTable(grid.rows.length, grid.rounds))
        throw new ArgumentError(`${TABLE_LIMIT}, so the stored game is malformed.`);
      return drawGrid(grid);
    }
    case 'generals': {
      const { plan, lies } = game.state as GeneralsState;
      return drawGenerals({ plan: checkPlan(plan), lies });
    }
    default:
      return null;
  }
}
