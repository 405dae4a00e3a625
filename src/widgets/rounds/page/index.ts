import { storeSnapshots } from '../../page/store-snapshots.js';
import { renderTable } from './render-table.js';
import { answerFromStoredSteps } from './run-without-kernel.js';

export { createLocalModel } from '../../page/model.js';
export { warnOfUnsavedMoves } from '../../page/store-snapshots.js';

export default {
  initialize: storeSnapshots,
  render(context: Parameters<typeof renderTable>[0]): () => void {
    answerFromStoredSteps(context.model);
    return renderTable(context);
  },
};
