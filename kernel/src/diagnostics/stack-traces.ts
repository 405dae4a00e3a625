/** Rewrites `error.stack` to show only the user's frames, at their positions in the original source. */
import type { CellSource } from '../compiler/cell-source.js';
import { hideScopeName } from '../compiler/scope-name.js';
import type { Position } from './source-map.js';

/** A stack frame in the user's source. */
export interface Frame {
  readonly source: CellSource;
  readonly place: Position;
  /** The function's name, if it has one. */
  readonly name: string | undefined;
}

/** Maps a script position to the user's source. Returns undefined for other code. */
type Locate = (script: string, place: Position) => Omit<Frame, 'name'> | undefined;

const framesByError = new WeakMap<Error, readonly Frame[]>();

/** Returns the user's frames from the time when `error` was created. */
export function getUserFrames(error: Error): readonly Frame[] {
  // V8 formats the stack lazily.
  void error.stack;
  return framesByError.get(error) ?? [];
}

export function formatFrame({ source, place, name }: Frame): string {
  return `${source.label}, line ${place.line + 1}, column ${place.column + 1}${name ? ` in ${name}` : ''}`;
}

/** Installs the formatter. A cell may still set its own `Error.prepareStackTrace`. */
export function installStackFormatter(locate: Locate): void {
  const original = Error.prepareStackTrace;
  Error.prepareStackTrace = (error, sites) => {
    const frames = sites.flatMap((site) => toUserFrame(site, locate) ?? []);
    // Without user frames, the error is in Node or the kernel, and the full stack is useful.
    if (frames.length === 0) return original(error, sites);
    framesByError.set(error, frames);
    return [original(error, []), ...frames.map((frame) => `    at ${formatFrame(frame)}`)].join('\n');
  };
}

function toUserFrame(site: NodeJS.CallSite, locate: Locate): Frame | undefined {
  const script = site.getScriptNameOrSourceURL();
  if (!script) return undefined;
  // V8 counts from 1.
  const place = { line: (site.getLineNumber() ?? 0) - 1, column: (site.getColumnNumber() ?? 0) - 1 };
  const found = locate(script, place);
  return found && { ...found, name: parseFunctionName(hideScopeName(String(site))) };
}

/** Extracts the function name from a V8 frame such as `async Object.name (file:1:2)`. */
function parseFunctionName(frame: string): string | undefined {
  const name = /^(?:async )?(?:Object\.|Proxy\.|exports\.)?(.+?) \(.*\)$/.exec(frame)?.[1];
  return name && !/^(eval|<anonymous>|Timeout\..*|Immediate\..*)$/.test(name) ? name : undefined;
}
