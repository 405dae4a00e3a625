/**
 * Plots as files, drawn without a browser: a plotly specification as SVG, PNG, PDF (vector, fonts embedded) or a page of
 * its own. The same drawing gives the same bytes on every machine, unless it needs a system font.
 *
 * They are drawn in a thread of their own. In a notebook an interrupt may end whatever runs in the thread of the cells, and
 * what draws would be left half loaded, or in the middle of a picture that all later ones wait for.
 */
import { Worker } from 'node:worker_threads';
import type { Drawing, Output } from './figure-types.js';
import type { LivePlot } from './html.js';
import { checkNode } from './node-version.js';
import type { Operation } from './render-formats.js';

export type { Drawing, Output, PlotlyPart, Size } from './figure-types.js';
export type { LivePlot } from './html.js';

checkNode();

/** What the thread is asked for; `drawing` and `rest`, the function's other arguments, are JSON. */
export interface Order {
  readonly id: number;
  readonly kind: Operation;
  readonly drawing: string;
  readonly rest: string;
}

export interface Answer {
  readonly id: number;
  readonly file?: unknown;
  /** Why there is no file. */
  readonly problem?: string;
}

/** A self-contained SVG: the glyphs it uses are in it, under a family named after the drawing. */
export const svg = (drawing: Drawing, size: Output): Promise<string> => drawn('svg', drawing, size);

/** An image that records its resolution: `size.dpi`, or three pixels for each of the picture. */
export const png = (drawing: Drawing, size: Output): Promise<Uint8Array> => drawn('png', drawing, size);

/** One page as large as the picture: lines stay lines, text stays text. */
export const pdf = (drawing: Drawing, size: Output): Promise<Uint8Array> => drawn('pdf', drawing, size);

/** A page that needs nothing else: `live`, which plotly draws there, or the still picture where scripts do not run. */
export const html = (drawing: Drawing, size: Output, live: LivePlot): Promise<string> =>
  drawn('html', drawing, size, live);

/** How the still picture differs from what a browser would draw: missing fonts and glyphs, unsupported effects. */
export const checkPicture = (drawing: Drawing, size: Output): Promise<readonly string[]> =>
  drawn('checkPicture', drawing, size);

/** A warning for each attribute of the layout that plotly ignores. */
export const checkLayout = (drawing: Drawing): Promise<readonly string[]> => drawn('checkLayout', drawing);

let thread: Worker | undefined;
let orders = 0;
const waiting = new Map<number, (answer: Omit<Answer, 'id'>) => void>();

async function drawn<File>(kind: Operation, drawing: Drawing, ...others: unknown[]): Promise<File> {
  // Where Node may start no threads, as in a grader, no cell is interrupted either.
  if (process.permission?.has('worker') === false) {
    const { runOperation: fileOf } = await import('./render-formats.js');
    return (await fileOf(kind, drawing, others)) as File;
  }
  return new Promise((resolve, reject) => {
    const { name, data, layout, alt, caption } = drawing;
    const id = ++orders;
    const order: Order = {
      id,
      kind,
      drawing: JSON.stringify({ name, data, layout, alt, caption }),
      rest: JSON.stringify(others),
    };
    thread ??= begin();
    // A program lives until its pictures are there, and no longer.
    thread.ref();
    waiting.set(id, ({ file, problem }) =>
      problem === undefined ? resolve(file as File) : reject(new Error(problem)),
    );
    thread.postMessage(order);
  });
}

function begin(): Worker {
  // A thread inherits `--input-type`, with which it may import a file but not begin with one.
  const program = `import ${JSON.stringify(new URL('./render-worker.js', import.meta.url))};`;
  // The name keeps an interrupt of the cell from ending it (`contract.d.ts` of quorumlab).
  const made = new Worker(new URL(`data:text/javascript,${encodeURIComponent(program)}`), {
    name: 'outlives its cell',
  });
  const settle = ({ id, ...answer }: Answer): void => {
    waiting.get(id)?.(answer);
    waiting.delete(id);
    if (waiting.size === 0) made.unref();
  };
  made.on('message', settle);
  made.on('error', ({ message }) => {
    thread = undefined;
    for (const id of waiting.keys()) settle({ id, problem: message });
  });
  return made;
}
