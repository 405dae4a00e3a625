/**
 * Renders a drawing in each format, for the functions of `index.ts`. A format's dependencies are loaded on
 * first use.
 */
import type { Drawing, Output } from './figure-types.js';
import { checkLayout } from './headless-plotly.js';
import type { LivePlot } from './html.js';
import { embedFonts, renderPicture } from './render-svg.js';

export async function svg(drawing: Drawing, size: Output): Promise<string> {
  return embedFonts(await renderPicture(drawing, size));
}

export async function png(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { renderPng } = await import('./png.js');
  return renderPng(await renderPicture(drawing, size));
}

export async function pdf(drawing: Drawing, size: Output): Promise<Uint8Array> {
  const { renderPdf } = await import('./pdf.js');
  return renderPdf(await renderPicture(drawing, size), drawing);
}

export async function html(drawing: Drawing, size: Output, live: LivePlot): Promise<string> {
  const { renderHtml } = await import('./html.js');
  return renderHtml(drawing, await renderPicture(drawing, size), live);
}

export async function checkPicture(drawing: Drawing, size: Output): Promise<readonly string[]> {
  return (await renderPicture(drawing, size)).warnings;
}

const operations = { svg, png, pdf, html, checkPicture, checkLayout };

export type Operation = keyof typeof operations;

/** Calls one of these functions; `rest` has its other arguments. */
export function runOperation(kind: Operation, drawing: Drawing, rest: readonly unknown[]): Promise<unknown> {
  return Reflect.apply(operations[kind], undefined, [drawing, ...rest]);
}
