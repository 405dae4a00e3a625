import { extname } from 'node:path';
import { ArgumentError } from '../../util/errors.js';
import { loadOptional } from '../../util/optional-dependency.node.js';
import type { FigureParts, PlotlyPart } from '../core/figure-types.js';
import type { Output } from './plan-save.js';

/**
 * The API of `quorumlab-export`, which renders pictures without a browser. It is optional because it takes
 * over 100 MB.
 */
export interface Exporter {
  svg(figure: FigureParts, size: Output): Promise<string>;
  png(figure: FigureParts, size: Output): Promise<Uint8Array>;
  pdf(figure: FigureParts, size: Output): Promise<Uint8Array>;
  checkPicture(figure: FigureParts, size: Output): Promise<readonly string[]>;
  checkLayout(figure: FigureParts): Promise<readonly string[]>;
  html(
    figure: FigureParts,
    size: Output,
    live: { readonly data: readonly PlotlyPart[]; readonly layout: PlotlyPart; readonly config: PlotlyPart },
  ): Promise<string>;
}

const NAME = 'quorumlab-export';

/** Undefined if the package is not installed. */
export const findExporter = (): Promise<Exporter | undefined> => loadOptional<Exporter>(NAME);

/** @throws ArgumentError with installation instructions if the package is missing */
export async function requireExporter(path: string): Promise<Exporter> {
  const exporter = await findExporter();
  if (exporter) return exporter;
  throw new ArgumentError(
    `'${path}' was not written: ${extname(path)} files need the package ${NAME}. Install it with npm install /path/to/clone/export, or save as .json or .csv.`,
  );
}
