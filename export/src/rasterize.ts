/** Runs resvg in a child process, because it aborts its process on a panic, even from a worker thread. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { deserialize, serialize } from 'node:v8';
import type { ResvgRenderOptions } from '@resvg/resvg-js';
import { createAddonError } from './addon-error.js';

export interface Raster {
  readonly png: Uint8Array;
  /** The SVG with its text converted to outlines. */
  readonly outlined: string;
}

const PROGRAM = `
let Resvg;
const { deserialize, serialize } = require('node:v8');
require('node:stream/consumers').buffer(process.stdin).then((input) => {
  const { library, svg, options } = deserialize(input);
  ({ Resvg } = require(library));
  const renderer = new Resvg(svg, options);
  return { outlined: renderer.toString(), png: renderer.render().asPng() };
}).catch((error) => ({ problem: error.message, isLoaded: Resvg !== undefined }))
  .then((result) => process.stdout.write(serialize(result)));
`;

/**
 * @param advice what the user can do if the renderer crashes
 * @throws Error if the SVG is invalid, or the renderer crashes or cannot start
 */
export function rasterize(svg: string, options: ResvgRenderOptions, advice: string): Raster {
  const library = createRequire(import.meta.url).resolve('@resvg/resvg-js');
  const { pid, error, status, signal, stdout } = spawnSync(process.execPath, ['--eval', PROGRAM], {
    input: serialize({ library, svg, options }),
    maxBuffer: Infinity,
    windowsHide: true,
  });
  if (!pid) throw new Error(`the PNG renderer could not start (${error?.message})`);
  if (status !== 0)
    throw new Error(`the PNG renderer crashed (${signal ?? `exit code ${status}`}). ${advice}`);
  const result = deserialize(stdout) as Raster | { problem: string; isLoaded: boolean };
  if (!('problem' in result)) return result;
  throw result.isLoaded
    ? new Error(result.problem)
    : createAddonError('PNG renderer (resvg)', result.problem);
}
