/** Sizes on paper. The site uses this file too, so it must not depend on Node. */
import crc32 from 'crc-32';
import type { Output, Size } from './figure-types.js';

/**
 * The default width of 640 px prints as 85 mm, one column of a paper, with 7 pt text and 1 pt lines. PDF and
 * PNG files record this size, and word processors use it.
 */
export const millimetresPerPixel = 85 / 640;

const MM_PER_INCH = 25.4;

export function measureInMillimetres(output: Output): Size {
  const { width, height } = output.page ?? output;
  const factor = output.page?.unit === 'mm' ? 1 : millimetresPerPixel;
  return { width: width * factor, height: height * factor };
}

/** The pixels and resolution of a PNG. By default it has three pixels for each of the picture: 574 dpi. */
export function measureRaster(output: Output): Size & { readonly dpi: number } {
  const { dpi = (3 * MM_PER_INCH) / millimetresPerPixel } = output;
  const { width, height } = measureInMillimetres(output);
  const toPixels = (millimetres: number): number => Math.round((millimetres / MM_PER_INCH) * dpi);
  return { width: toPixels(width), height: toPixels(height), dpi };
}

/** Sets the outer size of an SVG that has a view box. */
export function resizeSvg(svg: string, size: Size & { readonly unit?: string }): string {
  const format = (length: number): string => `${Number(length.toFixed(3))}${size.unit === 'mm' ? 'mm' : ''}`;
  return svg.replace(
    / width="[^"]*" height="[^"]*"/,
    ` width="${format(size.width)}" height="${format(size.height)}"`,
  );
}

/** Stretches an SVG over whole pixels, so that rounding leaves no transparent edge. */
export function fitToRaster(svg: string, raster: Size): string {
  return resizeSvg(svg, raster).replace('<svg ', '<svg preserveAspectRatio="none" ');
}

/** Where a PNG's first chunk, the header, ends. */
const HEADER_END = 33;

/** Records the resolution in a `pHYs` chunk (PNG specification, 11.3.5.3). */
export function setResolution(png: Uint8Array, dpi: number): Uint8Array<ArrayBuffer> {
  const chunk = new Uint8Array(21);
  const view = new DataView(chunk.buffer);
  const pixelsPerMetre = Math.round((dpi * 1000) / MM_PER_INCH);
  view.setUint32(0, 9);
  chunk.set(new TextEncoder().encode('pHYs'), 4);
  view.setUint32(8, pixelsPerMetre);
  view.setUint32(12, pixelsPerMetre);
  view.setUint8(16, 1);
  view.setInt32(17, crc32.buf(chunk.subarray(4, 17)));
  const file = new Uint8Array(png.length + chunk.length);
  file.set(png.subarray(0, HEADER_END));
  file.set(chunk, HEADER_END);
  file.set(png.subarray(HEADER_END), HEADER_END + chunk.length);
  return file;
}
