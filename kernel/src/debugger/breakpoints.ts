/**
 * Breakpoints, and the scripts that they stand in. They are asked for by the text of a cell, before or after it has run, and
 * each time that it runs it is a new script: V8 gets them for every one.
 */
import { pathToFileURL } from 'node:url';
import type { Position } from '../diagnostics/source-map.js';
import { distUrl } from '../dist-url.js';
import { PREFIX } from './cell-path.js';
import { type Inspector, wrapUserCode } from './inspector-session.js';
import type { SourceText } from './main-thread-agent.js';
import type { Breakpoint, Source } from './protocol-types.js';

/** Code that no one steps through: Node's, the kernel's, and that of packages. */
export const SKIPPED_SCRIPTS = ['^node:', `^${escaped(distUrl('.').href)}`, '/node_modules/'];
const OTHER = new RegExp(SKIPPED_SCRIPTS.join('|'));
/** Where the thread stops before a module runs: in `loader.ts`. */
export const BEFORE_MODULE = 'quorumlab-before-module';

/** What a client asks for. */
export interface RequestedBreakpoint {
  readonly line: number;
  readonly condition?: string;
}

interface Kept extends RequestedBreakpoint {
  readonly id: number;
  /** V8's names for it, one for each script. */
  readonly set: string[];
  /** The line where it stands: not every line has something to stop at. */
  found: number | undefined;
}

export class Breakpoints {
  readonly #inspector: Inspector;
  readonly #kept = new Map<string, Kept[]>();
  /** The addresses of scripts, by V8's numbers. */
  readonly #scripts = new Map<string, string>();
  readonly #sources = new Map<string, SourceText | null>();
  /** V8's names for breakpoints that are for one stop. */
  readonly #once: string[] = [];
  /** The last script of a file that V8 has told of. */
  #lastFile = '';
  #last = 0;

  constructor(inspector: Inspector) {
    this.#inspector = inspector;
  }

  /** V8 knows a new script. */
  parsed(scriptId: string, url: string): void {
    if (url === '' || OTHER.test(url)) return;
    this.#scripts.set(scriptId, url);
    if (url.startsWith('file:')) this.#lastFile = scriptId;
  }

  urlOf(scriptId: string): string {
    return this.#scripts.get(scriptId) ?? '';
  }

  /** What was typed, if anyone typed a script. */
  async source(scriptId: string): Promise<SourceText | null> {
    const url = this.urlOf(scriptId);
    const known = url === '' ? null : this.#sources.get(scriptId);
    if (known !== undefined) return known;
    const source = await this.#inspector.ask('source', url);
    // Without an answer, the kernel is not ready for cells, and has no source of the user's.
    if (source !== undefined) this.#sources.set(scriptId, source);
    return source ?? null;
  }

  /** The scripts that have run of a source. */
  async #of(path: string): Promise<string[]> {
    const file = path.startsWith(PREFIX) ? undefined : pathToFileURL(path).href;
    const found: string[] = [];
    for (const [scriptId, url] of this.#scripts) {
      const maybe = file === undefined ? !url.startsWith('file:') : url === file;
      if (maybe && (await this.source(scriptId))?.path === path) found.push(scriptId);
    }
    return found;
  }

  /** The text of a source that has run. */
  async text(path: string): Promise<string | undefined> {
    const last = (await this.#of(path)).at(-1);
    return last === undefined ? undefined : (await this.source(last))?.text;
  }

  /** The modules of the user's that cells have imported. */
  async modules(): Promise<Source[]> {
    const found = new Map<string, Source>();
    for (const [scriptId, url] of this.#scripts) {
      const source = url.startsWith('file:') ? await this.source(scriptId) : null;
      if (source) found.set(source.path, { name: source.name, path: source.path });
    }
    return [...found.values()];
  }

  /** All that there are, by their sources. */
  list(): { source: string; breakpoints: RequestedBreakpoint[] }[] {
    return [...this.#kept].map(([source, kept]) => ({
      source,
      breakpoints: kept.map(({ line, condition, found }) => ({
        line: found ?? line,
        ...(condition !== undefined && { condition }),
      })),
    }));
  }

  /** Has these breakpoints in the source `path`, and no others. */
  async set(path: string, asked: readonly RequestedBreakpoint[]): Promise<Breakpoint[]> {
    const before = this.#kept.get(path) ?? [];
    await this.#remove(before.flatMap(({ set }) => set));
    const kept = asked.map((one): Kept => {
      this.#last += 1;
      return { ...one, id: this.#last, set: [], found: undefined };
    });
    if (kept.length > 0) this.#kept.set(path, kept);
    else this.#kept.delete(path);
    const scripts = kept.length > 0 ? await this.#of(path) : [];
    for (const scriptId of scripts) await this.#setIn(scriptId, kept);
    return kept.map(({ id, line, found }) => {
      if (found !== undefined || scripts.length === 0) return { id, verified: true, line: found ?? line };
      return { id, verified: false, line, message: 'There is nothing to stop at, here or below.' };
    });
  }

  /** Sets those of a script that is about to run: by default the file that was read last. */
  async arm(scriptId = this.#lastFile): Promise<void> {
    if (this.#kept.size === 0) return;
    const kept = this.#kept.get((await this.source(scriptId))?.path ?? '');
    if (kept) await this.#setIn(scriptId, kept);
  }

  /** Has a script that is about to run stop once, at the first thing that was typed. */
  async stopAtFirst(scriptId: string): Promise<void> {
    const first: Kept = { id: 0, line: 1, set: [], found: undefined };
    await this.#setIn(scriptId, [first]);
    this.#once.push(...first.set);
  }

  /** It has stopped. */
  async stopped(): Promise<void> {
    await this.#remove(this.#once.splice(0));
  }

  async #remove(names: readonly string[]): Promise<void> {
    for (const breakpointId of names)
      await this.#inspector.session.post('Debugger.removeBreakpoint', { breakpointId });
  }

  async #setIn(scriptId: string, kept: readonly Kept[]): Promise<void> {
    const { session } = this.#inspector;
    const start = { scriptId, lineNumber: 0, columnNumber: 0 };
    const { locations } = await session.post('Debugger.getPossibleBreakpoints', { start });
    const at = locations.map(({ lineNumber, columnNumber = 0 }) => ({
      line: lineNumber,
      column: columnNumber,
    }));
    const typed = (await this.#inspector.ask('places', this.urlOf(scriptId), at)) ?? [];
    for (const one of kept) {
      const best = firstFrom(typed, one.line - 1);
      const location = locations[best];
      if (!location) continue;
      one.found = (typed[best]?.line ?? 0) + 1;
      const condition = one.condition ? { condition: wrapUserCode(one.condition) } : {};
      try {
        one.set.push((await session.post('Debugger.setBreakpoint', { location, ...condition })).breakpointId);
      } catch {
        // Two lines of the client's have the same place to stop at: one breakpoint is enough.
      }
    }
  }
}

/** Which of `places` is the first in `line`, or in the next line that has one; -1 where there is none. */
function firstFrom(places: readonly (Position | null)[], line: number): number {
  let best = -1;
  places.forEach((place, at) => {
    if (place && place.line >= line && place.line < (places[best]?.line ?? Number.POSITIVE_INFINITY))
      best = at;
  });
  return best;
}

/** A text, for a regular expression. */
function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
