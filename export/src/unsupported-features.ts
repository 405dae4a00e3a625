import type { Drawing, PlotlyPart } from './figure-types.js';

/** CSS that the PNG and PDF renderers ignore, by the plotly attribute that produces it. */
const TEXT_EFFECTS = {
  'font.shadow': /text-shadow:(?!\s*none)/,
  'font.textcase': /text-transform:(?!\s*none)/,
  'font.variant': /font-variant(-caps)?:(?!\s*normal)/,
};

/** Traces that need a canvas or downloaded maps. Without those, plotly fails, waits for ever or draws empty axes. */
const NEEDS_BROWSER =
  /(gl|3d|map|mapbox|geo)$|^(heatmap|histogram2d|image|splom|parcoords|surface|isosurface|volume|cone|streamtube|choropleth)$/;

/** @throws Error if a trace cannot be drawn without a browser */
export function checkTraces(data: readonly PlotlyPart[]): void {
  const trace = data.find(({ type }) => NEEDS_BROWSER.test(String(type)));
  if (trace) throw new Error(`it has a trace of type '${trace.type}'`);
}

const isLinked = ({ source }: PlotlyPart): boolean =>
  typeof source === 'string' && !source.startsWith('data:');
const listImages = ({ images }: PlotlyPart): PlotlyPart[] => (Array.isArray(images) ? images : []);

/** A file must be self-contained, and drawing it loads nothing. */
export function removeLinkedImages(layout: PlotlyPart): PlotlyPart {
  return { ...layout, images: listImages(layout).filter((image) => !isLinked(image)) };
}

/** A warning for each thing that a browser would draw differently. `root` is the SVG that plotly drew. */
export function listUnsupported({ layout }: Drawing, root: Element): string[] {
  const texts = [...root.querySelectorAll('text, tspan')];
  const warnings = Object.entries(TEXT_EFFECTS)
    .filter(([, css]) => texts.some((text) => css.test(text.getAttribute('style') ?? '')))
    .map(([name]) => `${name} is only drawn by browsers: PNG and PDF files ignore it.`);
  const formula = texts.find((text) => /\$[^$\s]([^$]*[^$\s])?\$/.test(text.textContent ?? ''));
  if (formula) {
    warnings.push(
      `LaTeX is not typeset, so '${formula.textContent}' appears as source. Use Unicode, as in p², or <sub> and <sup> within \`layout\`.`,
    );
  }
  if (listImages(layout).some(isLinked)) {
    warnings.push(
      'An image in layout.images is left out because it is a link. Give its source as a data: URL.',
    );
  }
  return warnings;
}
