/** The functions that are being called, as far as someone typed them. */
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

/** At most so many are told of. */
const MOST = 200;

/** The innermost first. */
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
    const [place] = (await inspector.ask('places', breakpoints.urlOf(scriptId), [at])) ?? [];
    if (place) frames.push({ callFrameId, name: functionName || source.name, source, place, scopes, self });
    if (frames.length === MOST) break;
  }
  return frames;
}
