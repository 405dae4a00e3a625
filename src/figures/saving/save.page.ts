/** Replaces `save.node.ts` in a browser, which has no file system. */
import { ArgumentError } from '../../util/arguments/errors.js';
import type { FigureParts } from '../core/figure-types.js';
import { liveBundle } from '../core/to-plotly.js';

/** @throws ArgumentError always */
export async function saveFigure(_figure: FigureParts, path: string): Promise<string> {
  throw new ArgumentError(
    `'${path}' was not written: a browser has no file system. Pass the figure's data and layout to plotly instead.`,
  );
}

export async function displayBundle(figure: FigureParts): Promise<Record<string, unknown>> {
  return liveBundle(figure);
}

/** @throws ArgumentError always */
export async function svgOf({ name }: FigureParts): Promise<string> {
  throw new ArgumentError(
    `'${name}' cannot be rendered as SVG in a browser. Pass the figure's data and layout to plotly instead.`,
  );
}

/** @throws ArgumentError always */
export async function saveFile(path: string): Promise<void> {
  throw new ArgumentError(
    `'${path}' was not written: a browser has no file system. Run the code in Node.js to save files.`,
  );
}
