import { ADDON_ERROR } from './addon-error.js';
import type { Picture } from './clean-svg.js';
import { fontFamily, listFontFiles } from './fonts.js';
import { fitToRaster, measureRaster, setResolution } from './print-size.js';
import { rasterize } from './rasterize.js';

/** Rasterizes a picture with the fonts that it was measured with. */
export function renderPng(picture: Picture): Uint8Array {
  const raster = measureRaster(picture);
  const font = {
    loadSystemFonts: false,
    fontFiles: listFontFiles(picture.characters.keys()),
    defaultFontFamily: fontFamily,
    sansSerifFamily: fontFamily,
  };
  try {
    const { png } = rasterize(fitToRaster(picture.svg, raster), { font }, 'Save it as SVG or PDF instead');
    return setResolution(png, raster.dpi);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === ADDON_ERROR) throw error;
    throw new Error(`Figure '${picture.name}' cannot be saved as PNG: ${(error as Error).message}.`);
  }
}
