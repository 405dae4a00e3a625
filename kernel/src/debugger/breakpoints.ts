/**
 * Tracks breakpoints and scripts. Clients set breakpoints on a cell's text, before or after it runs. Each run creates
 * a new V8 script, so they are set again in each.
 */
import type { Debugger } from 'node:inspector';
import type { Position } from '../diagnostics/source-map.js';
import { distUrl } from '../dist-url.js';
import { createScriptPattern, scriptUrlToPath } from '../util/script-urls.js';
import { PREFIX } from './cell-source-path.js';
import { type Inspector, wrapUserCode } from './inspector-session.js';
import type { SourceText } from './main-thread-agent.js';
import type { Breakpoint, Source } from './protocol-types.js';

/** The debugger never steps through Node, the kernel or packages. */
export const SKIPPED_SCRIPTS = ['^node:', createScriptPattern(distUrl('.')).source, '/node_modules/'];
const SKIPPED = new RegExp(SKIPPED_SCRIPTS.join('|'));
/** The script in `module-loader.ts` that pauses before each module runs. */
export const BEFORE_MODULE = 'quorumlab-before-module';

export interface RequestedBreakpoint {
  readonly line: number;
  readonly condition?: string;
}

interface ActiveBreakpoint extends RequestedBreakpoint {
  readonly id: number;
  /** V8's breakpoint IDs, one per script. */
  readonly set: string[];
  /** The actual line: not every line has a place to stop. */
  found: number | undefined;
}

export class Breakpoints {
  readonly #inspector: Inspector;
  readonly #byPath = new Map<string, ActiveBreakpoint[]>();
  /** Script URLs by script ID. */
  readonly #scripts = new Map<string, string>();
  readonly #sources = new Map<string, SourceText | null>();
  /** V8's IDs of one-shot breakpoints. */
  readonly #once: string[] = [];
  /** The ID of the most recently parsed file. */
  #lastFile = '';
  #lastId = 0;

  constructor(inspector: Inspector) {
    this.#inspector = inspector;
  }

  /** Records a script that V8 has parsed. */
  parsed(scriptId: string, url: string): void {
    if (url === '' || SKIPPED.test(url)) return;
    this.#scripts.set(scriptId, url);
    if (url.startsWith('file:')) this.#lastFile = scriptId;
  }

  urlOf(scriptId: string): string {
    return this.#scripts.get(scriptId) ?? '';
  }

  /** Returns the user's source of a script, or null if it is not user code. */
  async source(scriptId: string): Promise<SourceText | null> {
    const url = this.urlOf(scriptId);
    const known = url === '' ? null : this.#sources.get(scriptId);
    if (known !== undefined) return known;
    const source = await this.#inspector.call('source', url);
    // No answer means that the compiler has not loaded yet, so do not cache it.
    if (source !== undefined) this.#sources.set(scriptId, source);
    return source ?? null;
  }

  /** Lists the IDs of the scripts compiled from `path`. */
  async #findScripts(path: string): Promise<string[]> {
    const found: string[] = [];
    for (const [scriptId, url] of this.#scripts) {
      const maybe = url.startsWith('file:') ? scriptUrlToPath(url) === path : path.startsWith(PREFIX);
      if (maybe && (await this.source(scriptId))?.path === path) found.push(scriptId);
    }
    return found;
  }

  /** Returns the text of a source that has run. */
  async text(path: string): Promise<string | undefined> {
    const last = (await this.#findScripts(path)).at(-1);
    return last === undefined ? undefined : (await this.source(last))?.text;
  }

  /** Lists the user's modules that cells have imported. */
  async modules(): Promise<Source[]> {
    const found = new Map<string, Source>();
    for (const [scriptId, url] of this.#scripts) {
      const source = url.startsWith('file:') ? await this.source(scriptId) : null;
      if (source) found.set(source.path, { name: source.name, path: source.path });
    }
    return [...found.values()];
  }

  /** Lists all breakpoints by source. */
  list(): { source: string; breakpoints: RequestedBreakpoint[] }[] {
    return [...this.#byPath].map(([source, active]) => ({
      source,
      breakpoints: active.map(({ line, condition, found }) => ({
        line: found ?? line,
        ...(condition !== undefined && { condition }),
      })),
    }));
  }

  /** Replaces the breakpoints of `path`. */
  async set(path: string, requested: readonly RequestedBreakpoint[]): Promise<Breakpoint[]> {
    const before = this.#byPath.get(path) ?? [];
    await this.#remove(before.flatMap(({ set }) => set));
    const active = requested.map((one): ActiveBreakpoint => {
      this.#lastId += 1;
      return { ...one, id: this.#lastId, set: [], found: undefined };
    });
    if (active.length > 0) this.#byPath.set(path, active);
    else this.#byPath.delete(path);
    const scripts = active.length > 0 ? await this.#findScripts(path) : [];
    let isLoaded = false;
    for (const scriptId of scripts) if (await this.#setIn(scriptId, active)) isLoaded = true;
    return active.map(({ id, line, found }) => {
      if (found !== undefined || !isLoaded) return { id, verified: true, line: found ?? line };
      return { id, verified: false, line, message: 'There is no executable code on or after this line.' };
    });
  }

  /** Sets the breakpoints of a script that is about to run. */
  async arm(scriptId = this.#lastFile): Promise<void> {
    if (this.#byPath.size === 0) return;
    const active = this.#byPath.get((await this.source(scriptId))?.path ?? '');
    if (active) await this.#setIn(scriptId, active);
  }

  /** Sets a one-shot breakpoint on the first statement of a script that is about to run. */
  async stopAtFirst(scriptId: string): Promise<void> {
    const first: ActiveBreakpoint = { id: 0, line: 1, set: [], found: undefined };
    await this.#setIn(scriptId, [first]);
    this.#once.push(...first.set);
  }

  /** Removes the one-shot breakpoints. */
  async stopped(): Promise<void> {
    await this.#remove(this.#once.splice(0));
  }

  async #remove(names: readonly string[]): Promise<void> {
    for (const breakpointId of names)
      await this.#inspector.session.post('Debugger.removeBreakpoint', { breakpointId });
  }

  /** Lists the places where a script can stop. Returns undefined if V8 has garbage-collected it, which it does not announce. */
  async #listLocations(scriptId: string): Promise<Debugger.BreakLocation[] | undefined> {
    const start = { scriptId, lineNumber: 0, columnNumber: 0 };
    try {
      return (await this.#inspector.session.post('Debugger.getPossibleBreakpoints', { start })).locations;
    } catch (error) {
      if (/Script not found/.test((error as Error).message)) return undefined;
      throw error;
    }
  }

  /** Sets breakpoints in a script, and returns whether the script still exists and has all the lines of its source. */
  async #setIn(scriptId: string, active: readonly ActiveBreakpoint[]): Promise<boolean> {
    const { session } = this.#inspector;
    const locations = await this.#listLocations(scriptId);
    if (locations === undefined) return false;
    const at = locations.map(({ lineNumber, columnNumber = 0 }) => ({
      line: lineNumber,
      column: columnNumber,
    }));
    const sourcePositions = (await this.#inspector.call('places', this.urlOf(scriptId), at)) ?? [];
    const { omitted } = (await this.source(scriptId)) ?? {};
    for (const one of active) {
      const best = findFirstFromLine(sourcePositions, one.line - 1);
      const location = locations[best];
      if (!location) continue;
      const found = sourcePositions[best]?.line ?? 0;
      // A breakpoint on a line that was left out must not move to the next one that runs.
      if (omitted?.some((line) => line >= one.line - 1 && line < found)) continue;
      one.found = found + 1;
      const condition = one.condition ? { condition: wrapUserCode(one.condition) } : {};
      try {
        one.set.push((await session.post('Debugger.setBreakpoint', { location, ...condition })).breakpointId);
      } catch {
        // Two requested lines resolve to the same location, and V8 rejects the duplicate.
      }
    }
    return omitted === undefined;
  }
}

/** Returns the index of the first position on `line`, or on the next line that has one, or -1. */
function findFirstFromLine(places: readonly (Position | null)[], line: number): number {
  let best = -1;
  places.forEach((place, at) => {
    if (place && place.line >= line && place.line < (places[best]?.line ?? Number.POSITIVE_INFINITY))
      best = at;
  });
  return best;
}
