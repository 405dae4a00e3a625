import { existsSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ArgumentError } from '../../util/arguments/errors.js';
import { loadOptional } from '../../util/package/optional-dependency.node.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import type { FigureParts, PlotlyPart } from '../core/figure-types.js';
import type { Output } from './plan-save.js';

/**
 * The API of `quorumlab-export`, which renders pictures without a browser. It is optional because it takes
 * over 100 MB.
 */
export interface Exporter {
  svg(figure: FigureParts, size: Output): Promise<string>;
  png(figure: FigureParts, size: Output): Promise<Uint8Array>;
  pdf(figure: FigureParts, size: Output): Promise<Uint8Array>;
  checkPicture(figure: FigureParts, size: Output): Promise<readonly string[]>;
  checkLayout(figure: FigureParts, options: { readonly withTraces: boolean }): Promise<readonly string[]>;
  html(
    figure: FigureParts,
    size: Output,
    live: { readonly data: readonly PlotlyPart[]; readonly layout: PlotlyPart; readonly config: PlotlyPart },
  ): Promise<string>;
}

export const NEEDS_BROWSER = 'ERR_QUORUMLAB_NEEDS_BROWSER';

/** Whether the exporter has refused a plot that only a browser can draw. */
export const needsBrowser = (error: unknown): error is Error =>
  (error as NodeJS.ErrnoException | null)?.code === NEEDS_BROWSER;

const NAME = 'quorumlab-export';

/** Undefined if the package is not installed. */
export const findExporter = (): Promise<Exporter | undefined> => loadOptional<Exporter>(NAME);

/** @throws ArgumentError with installation instructions if the package is missing, or Node is too old for it */
export async function requireExporter(path: string): Promise<Exporter> {
  const exporter = await findExporter().catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ERR_QUORUMLAB_NODE') throw error;
    throw new ArgumentError(`'${path}' was not written: ${error.message} ${suggestNewerNode()}`);
  });
  if (exporter) return exporter;
  throw new ArgumentError(
    `'${path}' was not written: ${extname(path)} files need the package ${NAME}. Install it with npm install /path/to/clone/export, or save as .json or .csv.`,
  );
}

/** If the system's Node is too old, the workbook's set-up has installed another, which a script does not use by itself. */
function suggestNewerNode(): string {
  const venv = fileURLToPath(new URL('../../../.venv', import.meta.url));
  const node = process.platform === 'win32' ? join(venv, 'Scripts', 'node.exe') : join(venv, 'bin', 'node');
  if (!existsSync(node)) return 'Install a newer one from https://nodejs.org, or save as .json or .csv.';
  const [script = 'script.mjs', ...rest] = process.argv.slice(1);
  const program = relative('.', node);
  const args = [relative('.', script), ...rest].map(quoteForShell).join(' ');
  // PowerShell takes a quoted program for a string, so it is quoted only if it must be.
  return `Run the script on the workbook's Node instead:\n  ${/\s/.test(program) ? quoteForShell(program) : program} ${args}`;
}
