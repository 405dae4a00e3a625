/** Maps V8's call frames to the user's source. */
import type { Debugger, Runtime } from 'node:inspector';
import type { Position } from '../diagnostics/source-map.js';
import type { Breakpoints } from './breakpoints.js';
import type { Inspector } from './inspector-session.js';
import type { SourceText } from './main-thread-agent.js';

export interface Frame {
  readonly callFrameId: string;
  readonly name: string;
  readonly source: SourceText;
  readonly place: Position;
  readonly scopes: readonly Debugger.Scope[];
  readonly self: Runtime.RemoteObject;
}

const MAX_FRAMES = 200;

/** Returns the frames in user code, innermost first. */
export async function findUserFrames(
  inspector: Inspector,
  breakpoints: Breakpoints,
  callFrames: readonly Debugger.CallFrame[],
): Promise<Frame[]> {
  const frames: Frame[] = [];
  for (const { callFrameId, functionName, location, scopeChain: scopes, this: self } of callFrames) {
    const { scriptId, lineNumber, columnNumber = 0 } = location;
    const source = await breakpoints.source(scriptId);
    if (!source) continue;
    const at = { line: lineNumber, column: columnNumber };
    const [place] = (await inspector.call('places', breakpoints.urlOf(scriptId), [at])) ?? [];
    if (place) frames.push({ callFrameId, name: functionName || source.name, source, place, scopes, self });
    if (frames.length === MAX_FRAMES) break;
  }
  return frames;
}
