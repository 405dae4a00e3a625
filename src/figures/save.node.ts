import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { onlyOptions, shown } from '../model/check.js';
import { ArgumentError } from '../model/errors.js';
import { csv } from './csv.js';
import { exporterFor, installedExporter, type Size } from './exporter.node.js';
import type { FigureParts } from './parts.js';
import { relayoutFigure } from './relayout.js';
import { replaceFile } from './replace-file.node.js';
import { livePlot, plotlySpecification } from './specification.js';
import { HEIGHT, WIDTH } from './theme.js';
import { withoutGuess } from './without-guess.js';

type Format = (figure: FigureParts, size: Size, path: string) => Promise<string | Uint8Array>;

export type SaveOptions = Partial<Size> & { readonly guess?: boolean };

/** The kinds of file a figure can be saved as, by ending. */
const formats = new Map<string, Format>([
  ['.svg', async (figure, size, path) => (await exporterFor(path)).svg(figure, size)],
  ['.png', async (figure, size, path) => (await exporterFor(path)).png(figure, size)],
  ['.pdf', async (figure, size, path) => (await exporterFor(path)).pdf(figure, size)],
  ['.html', async (figure, size, path) => (await exporterFor(path)).html(figure, size, livePlot(figure))],
  ['.json', async (figure) => `${JSON.stringify(plotlySpecification(figure), null, 1)}\n`],
  ['.csv', async (figure) => csv(figure)],
]);

/** The endings that `saveFigure` knows, with their dots. */
export const endings: readonly string[] = [...formats.keys()];

/**
 * Writes a figure to a file. The file's ending, in small letters or capitals, says which kind: `.svg`, `.png`,
 * `.pdf` (vector, fonts embedded), `.html` (one self-contained page), `.json` (the plotly specification) or
 * `.csv` (the numbers). Missing folders are made. A file that exists is replaced in one step: whoever reads it
 * finds the old one or the new one, and it stays as it was where writing fails.
 *
 * @param options `width`, `height`: of the picture in CSS pixels, the figure's own unless given; `guess`: whether a
 *   reader's guess and its answer are in it
 * @returns the path, as given
 * @throws ArgumentError for an ending that is none of these, an unknown option, a path that cannot be written, or a
 *   picture where `quorumlab-export` is not installed
 */
export async function saveFigure(
  figure: FigureParts,
  path: string,
  options: SaveOptions = {},
): Promise<string> {
  if (typeof path !== 'string' || path === '') {
    throw new ArgumentError(
      `save takes the path of a file, such as 'out/figure.svg', but was given ${shown(path)}.`,
    );
  }
  onlyOptions('save', options, ['width', 'height', 'guess']);
  const { guess = false, ...size } = options;
  if (typeof guess !== 'boolean') {
    throw new ArgumentError(`guess of save must be true or false, but is ${shown(guess)}.`);
  }
  const ending = extname(path).toLowerCase();
  const format = formats.get(ending);
  if (!format) {
    const given = ending === '' ? 'has no ending' : `ends in '${ending}'`;
    throw new ArgumentError(`'${path}' ${given}, but a figure can be saved as ${endings.join(', ')} only.`);
  }
  for (const [side, pixels] of Object.entries(size)) {
    if (!(Number.isFinite(pixels) && pixels >= 50 && pixels <= 10_000)) {
      throw new ArgumentError(`A picture's ${side} is 50 to 10,000 pixels, but ${shown(pixels)} was given.`);
    }
  }
  const resized =
    (Object.keys(size).length > 0 && relayoutFigure(figure, { ...sizeOf(figure), ...size })) || figure;
  const saved = guess ? resized : withoutGuess(resized);
  await replaceFile(path, await format(saved, { ...sizeOf(saved), ...size }, path));
  return path;
}

/** What a notebook shows of a figure: the live plot, the same plot as a still picture where that can be drawn, and words. */
export async function displayBundle(figure: FigureParts): Promise<Record<string, unknown>> {
  const exporter = await installedExporter();
  return {
    'application/vnd.plotly.v1+json': livePlot(figure),
    ...(exporter ? { 'image/svg+xml': await exporter.svg(figure, sizeOf(figure)) } : {}),
    'text/plain': figure.alt,
  };
}

/** The picture of a figure as SVG, with its font in it. */
export async function svgOf(figure: FigureParts): Promise<string> {
  return (await exporterFor(`${figure.name}.svg`)).svg(figure, sizeOf(figure));
}

/** The size a figure asks for itself. */
function sizeOf({ layout }: FigureParts): Size {
  const asked = (key: string, otherwise: number): number => {
    const value = layout[key];
    return typeof value === 'number' && value > 0 ? value : otherwise;
  };
  return { width: asked('width', WIDTH), height: asked('height', HEIGHT) };
}

export { replaceFile as saveFile };

/** The library's version, for the provenance of a saved sweep. */
export function readVersion(): string {
  return JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version;
}
