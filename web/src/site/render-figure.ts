/** Renders figures for the kernel's worker, which has no DOM. */
import { plotlyConfig } from '../../../dist/figures/core/to-plotly.js';
import type { Output } from '../../../export/src/figure-types.js';
import { fitToRaster, measureRaster, resizeSvg, setResolution } from '../../../export/src/print-size.js';
import { completeSvg } from '../../../jupyterlab/complete-svg.js';
import { base } from '../page/base-urls.js';
import type { Picture, Rendered } from '../worker-messages.js';
import { encodeBase64 } from './base64.js';
import { loadPlotly } from './load-plotly.js';

export async function draw(picture: Picture): Promise<Rendered> {
  const { format, plot, width, height, page } = picture;
  const { default: plotly, locateFace } = await loadPlotly(plot);
  const plotted = await plotly.toImage(
    { ...plot, config: plotlyConfig },
    { format: 'svg', imageDataOnly: true, width, height },
  );
  if (format === 'pdf') {
    const { svgToPdf } = (await import(new URL('pdf.js', base).href)) as typeof import('./svg-to-pdf.js');
    return svgToPdf(plotted, picture);
  }
  const svg = await completeSvg(plotted, locateFace);
  return {
    content: format === 'png' ? await rasterize(svg, picture) : resizeSvg(svg, page ?? picture),
    warnings: [],
  };
}

async function rasterize(svg: string, output: Output): Promise<string> {
  const raster = measureRaster(output);
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(fitToRaster(svg, raster))}`;
  await image.decode();
  const canvas = new OffscreenCanvas(raster.width, raster.height);
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  const png = new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
  return encodeBase64(new Blob([setResolution(png, raster.dpi)]));
}
