/** The kinds of file that a drawing can be. What only some of them need is loaded with the first of these. */
import type { Drawing, Output } from './drawing.js';
import type { LivePlot } from './html.js';
import { picture, withFont } from './picture.js';
import { checkLayout } from './plotly.js';

/** A self-contained SVG: the glyphs it uses are in it, under a family named after the drawing. */
export async function svg(drawing: Drawing, size: Output): Promise<string> {
  return withFont(await picture(drawing, size));
}

/** An image that records its resolution: `size.dpi`, or three pixels for each of the picture. */
export async function png(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { pngOf } = await import('./png.js');
  return pngOf(await picture(drawing, size));
}

/** One page as large as the picture: lines stay lines, text stays text. */
export async function pdf(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { pdfOf } = await import('./pdf.js');
  return pdfOf(await picture(drawing, size), drawing);
}

/** A page that needs nothing else: `live`, which plotly draws there, or the still picture where scripts do not run. */
export async function html(drawing: Drawing, size: Output, live: LivePlot): Promise<string> {
  const { htmlOf } = await import('./html.js');
  return htmlOf(drawing, await picture(drawing, size), live);
}

/** How the still picture differs from what a browser would draw: missing fonts and glyphs, unsupported effects. */
export async function checkPicture(drawing: Drawing, size: Output): Promise<readonly string[]> {
  return (await picture(drawing, size)).warnings;
}

const operations = { svg, png, pdf, html, checkPicture, checkLayout };

export type Kind = keyof typeof operations;

/** Calls one of these functions; `rest` has its other arguments. */
export function fileOf(kind: Kind, drawing: Drawing, rest: readonly unknown[]): Promise<unknown> {
  return Reflect.apply(operations[kind], undefined, [drawing, ...rest]);
}
