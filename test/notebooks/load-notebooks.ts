import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const root = resolve(import.meta.dirname, '..', '..');
export const folder = join(root, 'notebooks');
export const python = join(
  root,
  '.venv',
  ...(process.platform === 'win32' ? ['Scripts', 'python.exe'] : ['bin', 'python']),
);

/** The notebooks whose outputs are compared in JupyterLab, which costs twice as much as a run without a browser. */
export const runInBrowser = ['04-two-generals.ipynb'];

export interface Output {
  readonly output_type: string;
  readonly data?: { readonly [type: string]: unknown };
  readonly name?: string;
  readonly text?: unknown;
}

export interface Cell {
  readonly id: string;
  readonly cell_type: 'markdown' | 'code';
  readonly source: string;
  readonly metadata: {
    readonly slideshow?: { readonly slide_type: string };
    readonly jupyter?: { readonly source_hidden?: boolean };
    readonly quorumlab?: { readonly choices?: readonly (string | number)[]; readonly judgedBy?: string };
  };
  readonly outputs: readonly Output[];
}

export interface Notebook {
  readonly file: string;
  readonly cells: readonly Cell[];
}

const joinLines = (value: unknown): unknown => (Array.isArray(value) ? value.join('') : value);

function joinOutput(output: Output): Output {
  if (output.data === undefined) return { ...output, text: joinLines(output.text) };
  const entries = Object.entries(output.data).map(([type, value]) => [type, joinLines(value)]);
  return { ...output, data: Object.fromEntries(entries) };
}

/** The workbook's notebooks, in order, with every list of lines joined into a string. */
export const notebooks: readonly Notebook[] = readdirSync(folder)
  .filter((file) => /^(\d|lab-).*\.ipynb$/.test(file))
  .sort()
  .map((file) => {
    const { cells } = JSON.parse(readFileSync(join(folder, file), 'utf8'));
    const joined = cells.map(({ source, outputs = [], ...cell }: Cell) => ({
      ...cell,
      source: joinLines(source),
      outputs: outputs.map(joinOutput),
    }));
    return { file, cells: joined };
  });

/** Matches the script and data that a saved interactive run embeds, which change with the library. */
export const EMBEDDED_ASSETS = /<(style|script type="module")>.*?<\/(style|script)>|data-ql-\w+='[^']*'/gs;
