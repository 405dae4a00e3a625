import { example } from '../../test/figures/example-figure.js';
import type { Drawing, Size } from '../src/figure-types.js';
import { getWindow } from '../src/headless-plotly.js';
import { svg } from '../src/render-formats.js';

export { example };

/** A drawing as SVG, in the size it asks for unless given another. */
export function drawn(drawing: Drawing, size = drawing.layout as unknown as Size): Promise<string> {
  return svg(drawing, { width: size.width, height: size.height });
}

/** An SVG's root element, to be asked about. */
export async function elements(text: string): Promise<Element> {
  const window = await getWindow();
  const holder = window.document.createElement('div');
  holder.innerHTML = text;
  return holder.firstElementChild as Element;
}
