/** The kinds of file that a drawing can be. What only some of them need is loaded with the first of these. */
import type { Drawing, Output } from './figure-types.js';
import { checkLayout } from './headless-plotly.js';
import type { LivePlot } from './html.js';
import { embedFonts, renderPicture } from './render-svg.js';

/** A self-contained SVG: the glyphs it uses are in it, under a family named after the drawing. */
export async function svg(drawing: Drawing, size: Output): Promise<string> {
  return embedFonts(await renderPicture(drawing, size));
}

/** An image that records its resolution: `size.dpi`, or three pixels for each of the picture. */
export async function png(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { renderPng: pngOf } = await import('./png.js');
  return pngOf(await renderPicture(drawing, size));
}

/** One page as large as the picture: lines stay lines, text stays text. */
export async function pdf(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { renderPdf: pdfOf } = await import('./pdf.js');
  return pdfOf(await renderPicture(drawing, size), drawing);
}

/** A page that needs nothing else: `live`, which plotly draws there, or the still picture where scripts do not run. */
export async function html(drawing: Drawing, size: Output, live: LivePlot): Promise<string> {
  const { renderHtml: htmlOf } = await import('./html.js');
  return htmlOf(drawing, await renderPicture(drawing, size), live);
}

/** How the still picture differs from what a browser would draw: missing fonts and glyphs, unsupported effects. */
export async function checkPicture(drawing: Drawing, size: Output): Promise<readonly string[]> {
  return (await renderPicture(drawing, size)).warnings;
}

const operations = { svg, png, pdf, html, checkPicture, checkLayout };

export type Operation = keyof typeof operations;

/** Calls one of these functions; `rest` has its other arguments. */
export function runOperation(kind: Operation, drawing: Drawing, rest: readonly unknown[]): Promise<unknown> {
  return Reflect.apply(operations[kind], undefined, [drawing, ...rest]);
}
