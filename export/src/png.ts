import { renderAsync } from '@resvg/resvg-js';
import type { Picture } from './clean-svg.js';
import { fontFamily, listFontFiles } from './fonts.js';
import { fitToRaster, measureRaster, setResolution } from './print-size.js';

/** Rasterizes a picture with the fonts that it was measured with. */
export async function renderPng(picture: Picture): Promise<Uint8Array> {
  const raster = measureRaster(picture);
  const image = await renderAsync(fitToRaster(picture.svg, raster), {
    font: {
      loadSystemFonts: false,
      fontFiles: listFontFiles(picture.characters.keys()),
      defaultFontFamily: fontFamily,
      sansSerifFamily: fontFamily,
    },
  });
  return setResolution(image.asPng(), raster.dpi);
}
