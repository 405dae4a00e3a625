/** Saves figures on the site, where the page renders them and stores the files. */

import type { FigureParts } from '../../../../dist/figures/core/figure-types.js';
import { prepareOutput } from '../../../../dist/figures/core/prepare-output.js';
import { plotlySpecification } from '../../../../dist/figures/core/to-plotly.js';
import { formatFigureCsv } from '../../../../dist/figures/saving/figure-csv.js';
import { type Output, planSave, printWarnings, sizeOf } from '../../../../dist/figures/saving/plan-save.js';
import { parseEnding, type SaveOptions } from '../../../../dist/figures/saving/save-options.js';
import { ArgumentError } from '../../../../dist/util/arguments/errors.js';
import { expandPath } from '../../../../dist/util/files/user-path.js';
import { page } from '../../worker/page-proxy.js';
import type { File, Picture } from '../../worker-messages.js';

export { displayBundle } from '../../../../dist/figures/saving/save.page.js';

export async function saveFigure(
  given: FigureParts,
  givenPath: string,
  options: SaveOptions = {},
): Promise<string> {
  const ending = parseEnding('figure', givenPath, ['.svg', '.png', '.pdf', '.json', '.csv']);
  const path = expandPath(givenPath);
  const { figure, output, warnings } = planSave(given, ending, options);
  printWarnings(path, warnings);
  if (ending === '.csv') await saveFile(path, formatFigureCsv(figure));
  else if (ending === '.json')
    await saveFile(path, `${JSON.stringify(plotlySpecification(figure), null, 1)}\n`);
  else {
    const content = await draw(figure, ending.slice(1) as Picture['format'], output, path);
    await store({ path, format: ending === '.svg' ? 'text' : 'base64', content });
  }
  return path;
}

export function svgOf(given: FigureParts): Promise<string> {
  const figure = prepareOutput(given);
  return draw(figure, 'svg', sizeOf(figure), figure.name);
}

async function draw(
  { data, layout }: FigureParts,
  format: Picture['format'],
  output: Output,
  path: string,
): Promise<string> {
  const plot = JSON.parse(JSON.stringify({ data, layout }));
  const { content, warnings } = await page.draw({ ...output, format, plot });
  printWarnings(path, warnings);
  return content;
}

async function store(file: File): Promise<void> {
  // JupyterLite decodes a path as a URL whenever it saves, opens or deletes the file.
  if (file.path.includes('%')) {
    throw new ArgumentError(
      `'${file.path}' was not written: the site cannot store a name with '%'. Choose another, such as '${file.path.replaceAll('%', 'pct')}'.`,
    );
  }
  await page.save(file);
}

export async function saveFile(path: string, content: string | Uint8Array): Promise<void> {
  if (typeof content === 'string') await store({ path, format: 'text', content });
  else await store({ path, format: 'base64', content: Buffer.from(content).toString('base64') });
}
