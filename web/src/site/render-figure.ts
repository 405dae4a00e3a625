/** Pictures and files for the kernel's worker, which can make neither. */
import type { SavedNotebook } from '../../../dist/notebook/notebooks.node.js';
import type { Output } from '../../../export/src/figure-types.js';
import { fitToRaster, measureRaster, resizeSvg, setResolution } from '../../../export/src/print-size.js';
import { base } from '../page/base-urls.js';
import type { Contents } from '../page/jupyterlab.js';
import { encodeBase64, fetchBase64 } from './base64.js';

export interface Picture extends Output {
  readonly format: 'svg' | 'png' | 'pdf';
  readonly plot: { readonly data: unknown; readonly layout: unknown };
}

export interface Rendered {
  /** SVG, or a PNG or PDF in base64. */
  readonly content: string;
  readonly warnings: readonly string[];
}

export async function draw(picture: Picture): Promise<Rendered> {
  const { format, plot, width, height, page } = picture;
  const { default: plotly, fontUrl } = (await import(
    new URL('plotly.js', base).href
  )) as typeof import('./plotly-bundle.js');
  const plotted = await plotly.toImage(plot, { format: 'svg', imageDataOnly: true, width, height });
  if (format === 'pdf') {
    const { svgToPdf: pdfOf } = (await import(
      new URL('pdf.js', base).href
    )) as typeof import('./svg-to-pdf.js');
    return pdfOf(plotted, picture);
  }
  // An image cannot use the page's fonts.
  const font = `@font-face{font-family:'Source Sans 3';src:url(data:font/woff2;base64,${await fetchBase64(fontUrl)})}`;
  const svg = plotted.replace('>', `><style>${font}</style>`);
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

export interface File {
  readonly path: string;
  readonly format: 'text' | 'base64';
  readonly content: string;
}

/** Writes a file where JupyterLite keeps the reader's. */
export async function save(contents: Contents, { path, format, content }: File): Promise<void> {
  const folders = path.split('/').slice(0, -1);
  for (let count = 1; count <= folders.length; count += 1) {
    const folder = folders.slice(0, count).join('/');
    await contents
      .get(folder, { content: false })
      .catch(() => contents.save(folder, { type: 'directory', path: folder, format: 'json', content: [] }));
  }
  await contents.save(path, { type: 'file', format, content });
}

/** The notebooks of a folder, by name. */
export async function readNotebooks(contents: Contents, folder: string): Promise<SavedNotebook[]> {
  const files = (await contents.get(folder, { content: true })).content as readonly {
    readonly name: string;
  }[];
  const names = files.map(({ name }) => name).filter((name) => name.endsWith('.ipynb'));
  return Promise.all(
    names.sort().map(async (file) => {
      const { content } = await contents.get(`${folder}/${file}`, { content: true });
      return { file, bytes: new TextEncoder().encode(JSON.stringify(content)) };
    }),
  );
}
