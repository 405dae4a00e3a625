/** Replaces `save.node.ts` in a browser, which has no file system. */
import { ArgumentError } from '../../util/errors.js';
import type { FigureParts } from '../core/figure-types.js';
import { liveBundle } from '../core/to-plotly.js';

/** @throws ArgumentError always */
export async function saveFigure(_figure: FigureParts, path: string): Promise<string> {
  throw new ArgumentError(
    `'${path}' was not written: a page has no files. Give plotly the figure's data and layout.`,
  );
}

export async function displayBundle(figure: FigureParts): Promise<Record<string, unknown>> {
  return liveBundle(figure);
}

/** @throws ArgumentError always */
export async function svgOf({ name }: FigureParts): Promise<string> {
  throw new ArgumentError(
    `'${name}' cannot be drawn as SVG in a page: give plotly the figure's data and layout.`,
  );
}

/** @throws ArgumentError always */
export async function saveFile(path: string): Promise<void> {
  throw new ArgumentError(`'${path}' was not written: a page has no files.`);
}
