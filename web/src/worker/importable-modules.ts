import { adviseOnTableImport } from '../../../kernel/src/diagnostics/table-import-hint.js';
import {
  adviseOnPlotlyImport,
  createPlotlyStandIn,
  type FigureLibrary,
  isPlotlyBundle,
} from '../../../kernel/src/modules/plotly-stand-in.js';

/** Loads a module that a cell imports. */
export async function load(name: string): Promise<unknown> {
  if (name === 'quorumlab') return import('../../../dist/index.js');
  if (isPlotlyBundle(name)) return createPlotlyStandIn((await load('quorumlab')) as FigureLibrary);
  const advice = adviseOnTableImport(name) ?? adviseOnPlotlyImport(name);
  if (advice !== undefined) throw new Error([advice.message, ...advice.details].join('\n'));
  throw new Error(
    `Cannot import '${name}'. On this site, cells can import only quorumlab and plotly.js-dist-min.`,
  );
}
