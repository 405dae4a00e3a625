import { example } from '../../test/figures/example-figure.js';
import type { Drawing, Size } from '../src/figure-types.js';
import { svg } from '../src/render-formats.js';
import { parseSvg } from '../src/svg-dom.js';

export { example };

/** Renders a drawing as SVG, by default at the size in its layout. */
export function drawn(drawing: Drawing, size = drawing.layout as unknown as Size): Promise<string> {
  return svg(drawing, { width: size.width, height: size.height });
}

/** Parses an SVG and returns its root element. */
export async function elements(text: string): Promise<Element> {
  return parseSvg(text);
}
