/** Figures where there is no Node: the page draws them, live and into files. */
import { csv } from '../../../dist/figures/csv.js';
import type { FigureParts } from '../../../dist/figures/parts.js';
import { plotlySpecification } from '../../../dist/figures/specification.js';
import { HEIGHT, WIDTH } from '../../../dist/figures/theme.js';
import { withoutGuess } from '../../../dist/figures/without-guess.js';
import { ArgumentError } from '../../../dist/model/errors.js';
import type { Picture } from '../site/save.js';
import { page } from '../worker/page.js';

export { displayBundle, readVersion } from '../../../dist/figures/save.page.js';

type Size = Partial<Pick<Picture, 'width' | 'height'>>;

const texts = new Map<string, (figure: FigureParts) => string>([
  ['csv', csv],
  ['json', (figure) => `${JSON.stringify(plotlySpecification(figure), null, 1)}\n`],
]);

export async function saveFigure(
  given: FigureParts,
  path: string,
  { guess = false, ...size }: Size & { readonly guess?: boolean } = {},
): Promise<string> {
  const figure = guess ? given : withoutGuess(given);
  const ending = path.slice(path.lastIndexOf('.') + 1).toLowerCase();
  const text = texts.get(ending);
  if (text) await page.save({ path, format: 'text', content: text(figure) });
  else if (ending === 'svg' || ending === 'png' || ending === 'pdf') {
    const format = ending === 'svg' ? 'text' : 'base64';
    await page.save({ path, format, content: await draw(figure, ending, size) });
  } else {
    throw new ArgumentError(
      `'${path}' was not written: in a page, a figure can be saved as .svg, .png, .pdf, .json and .csv.`,
    );
  }
  return path;
}

export const svgOf = (figure: FigureParts): Promise<string> => draw(figure, 'svg', {});

function draw({ data, layout }: FigureParts, format: Picture['format'], size: Size): Promise<string> {
  const own = layout as { readonly width?: number; readonly height?: number };
  return page.draw({
    ...{ format, plot: JSON.parse(JSON.stringify({ data, layout })) },
    width: size.width ?? own.width ?? WIDTH,
    height: size.height ?? own.height ?? HEIGHT,
  });
}

export async function saveFile(path: string, content: string | Uint8Array): Promise<void> {
  if (typeof content === 'string') await page.save({ path, format: 'text', content });
  else await page.save({ path, format: 'base64', content: Buffer.from(content).toString('base64') });
}
