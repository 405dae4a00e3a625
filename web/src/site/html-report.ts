/** The HTML of `quorumlab report`, made in the browser. This bundle is loaded on demand. */
import { figureFromPlotly } from '../../../dist/figures/core/from-plotly.js';
import { sizeOf } from '../../../dist/figures/saving/plan-save.js';
import { listOutdatedCells } from '../../../dist/prerequisites/stored-outputs.js';
import { htmlReport, type Report } from '../../../export/src/report/html.js';
import manifest from '../../../package.json' with { type: 'json' };
import type { Picture, Rendered } from '../worker-messages.js';

export interface Notebook {
  readonly cells: readonly { readonly outputs?: readonly { readonly data?: Record<string, unknown> }[] }[];
}

interface Options {
  readonly name: string;
  readonly draw: (picture: Picture) => Promise<Rendered>;
  readonly readImage: (path: string) => Promise<Uint8Array>;
}

export async function createReport(stored: Notebook, { draw, ...options }: Options): Promise<Report<string>> {
  const notebook = structuredClone(stored);
  // On the site, a figure's output holds only the interactive plot.
  for (const { data: bundle } of notebook.cells.flatMap((cell) => cell.outputs ?? [])) {
    const specification = bundle?.['application/vnd.plotly.v1+json'];
    if (!specification || bundle['image/svg+xml']) continue;
    try {
      const figure = figureFromPlotly(specification);
      const plot = structuredClone({ data: figure.data, layout: figure.layout });
      bundle['image/svg+xml'] = (await draw({ format: 'svg', plot, ...sizeOf(figure) })).content;
    } catch (error) {
      // The report warns about a plot without a picture, and names its cell.
      console.error(error);
    }
  }
  return htmlReport(notebook, {
    ...options,
    version: manifest.version,
    outdated: listOutdatedCells(notebook),
  });
}
