import { formatCaption } from '../../../figures/diagrams/round-table/captions.js';
import type { Model } from '../../page/model.js';
import { dispatchMove, storeSnapshots } from '../../page/store-snapshots.js';
import type { RoundsState } from '../widget-state.js';
import { renderTable } from './render-table.js';
import { answerFromStoredSteps } from './run-without-kernel.js';

export { createLocalModel } from '../../page/model.js';

/** @param state the object that `model` updates */
export function reportMoves(el: HTMLElement, model: Model<RoundsState>, state: RoundsState): void {
  model.on('change:view', () =>
    dispatchMove(el, { ...state, request: null, reply: null }, formatCaption(state.view.grid)),
  );
}

export default {
  initialize: storeSnapshots,
  render(context: Parameters<typeof renderTable>[0]): () => void {
    answerFromStoredSteps(context.model);
    return renderTable(context);
  },
};
