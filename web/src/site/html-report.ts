/** The HTML of `quorumlab report`, made in the browser. This bundle is loaded on demand. */
import { sizeOf } from '../../../dist/figures/saving/plan-save.js';
import { listOutdatedCells } from '../../../dist/prerequisites/stored-outputs.js';
import { drawMissingPicture } from '../../../dist/widgets/missing-pictures.js';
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
  for (const output of notebook.cells.flatMap((cell) => cell.outputs ?? [])) {
    try {
      const figure = drawMissingPicture(output);
      if (!figure || !output.data) continue;
      const plot = structuredClone({ data: figure.data, layout: figure.layout });
      output.data['image/svg+xml'] = (await draw({ format: 'svg', plot, ...sizeOf(figure) })).content;
    } catch (error) {
      // The report says which outputs still have no picture.
      console.error(error);
    }
  }
  return htmlReport(notebook, {
    ...options,
    version: manifest.version,
    outdated: listOutdatedCells(notebook),
  });
}
