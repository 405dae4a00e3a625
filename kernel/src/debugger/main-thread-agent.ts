/**
 * The debugger's part in the main thread: what only that one knows of scripts and values. The other part (`inspector.ts`)
 * calls it by way of V8's inspector, also while a cell stands at a breakpoint: so nothing here waits for anything, but for
 * `bundle`.
 */
import { fileURLToPath } from 'node:url';
import type { Compiler } from '../compiler/cell-compiler.js';
import { parseCell } from '../compiler/cell-syntax.js';
import { isInsideTry } from '../compiler/enclosing-try.js';
import type { Tslab } from '../compiler/load-tslab.js';
import type { Scope } from '../compiler/shared-scope.js';
import type { MimeBundle } from '../contract.js';
import type { Position } from '../diagnostics/source-map.js';
import { notebookVariables } from '../magics/who.js';
import { currentOutput } from '../output/capture-streams.js';
import { inspectText, toMimeBundle } from '../output/mime-bundle.js';
import { inferRichBundle } from '../output/rich-display.js';
import { evictOldest } from '../util/evict-oldest.js';
import { cellPath } from './cell-path.js';
import type { Source, Variable } from './protocol-types.js';
import { ValueRegistry } from './value-preview.js';

export interface SourceText extends Source {
  readonly text: string;
}

/** A place in a script, where a function was called. */
export interface Call {
  readonly url: string;
  readonly place: Position;
}

/** How many conditions and watched expressions are kept as JavaScript. */
const KEPT = 100;
const NAME = /[\p{ID_Start}$_][\p{ID_Continue}$]*/gu;
/** As they are now: a notebook may have variables with the names of what is global. */
const { defineProperty, getOwnPropertyDescriptor } = Object;

export type DebugAgent = ReturnType<typeof createDebugAgent>;

export function createDebugAgent(tslab: Tslab, compiler: Compiler, scope: Scope) {
  const { ts } = tslab;
  const variables = scope.exports;
  const held = new ValueRegistry();
  const compiled = new Map<string, string>();

  function codeOf(text: string): string {
    const known = compiled.get(text);
    if (known !== undefined) return known;
    // An object, and no block.
    const typed = /^\s*\{/.test(text) ? `(${text})` : text;
    const code = ts.transpile(typed, { target: ts.ScriptTarget.ESNext });
    evictOldest(compiled, KEPT);
    compiled.set(text, code);
    return code;
  }

  return {
    /** What was typed, by the address that V8 has of a script; null where no one typed it. */
    source(url: string): SourceText | null {
      const name = nameOf(url);
      const source = compiler.script(name);
      if (!source) return null;
      return { name: source.label, path: name === url ? cellPath(source.code) : name, text: source.code };
    },

    /** Where in it places in the script are; null where the compiler made the code up. */
    places(url: string, places: readonly Position[]): (Position | null)[] {
      const name = nameOf(url);
      // Below the last line stands what shares the cell's variables.
      const lines = compiler.script(name)?.code.split('\n').length ?? 0;
      return places.map((place) => {
        const found = compiler.typed(name, place)?.place;
        return found && found.line < lines ? found : null;
      });
    },

    /** Whether what is thrown in the first of these calls is caught in one of them, by what was typed. */
    isCaught(calls: readonly Call[]): boolean {
      return calls.some(({ url, place }) => {
        const name = nameOf(url);
        const found = compiler.typed(name, place)?.place;
        if (!found) return false;
        const file = parseCell(tslab, compiler.script(name)?.code ?? '');
        // Above what was typed stands the line that makes it a module.
        return isInsideTry(ts, file, file.getPositionOfLineAndCharacter(found.line + 1, found.column));
      });
    },

    /** The variables of the notebook: first what has been worked out, then what works it out. */
    notebook(): Variable[] {
      return held.variables(held.hold(notebookVariables(variables)), 0, Number.MAX_SAFE_INTEGER);
    },

    /** Holds what is in scopes, the innermost first, as far as it was typed: a compiler has variables of its own. */
    scope(text: string, self: unknown, ...scopes: readonly Record<string, unknown>[]): number {
      const names = new Set(text.match(NAME));
      const all: Record<string, unknown> = Object.create(null);
      if (names.has('this') && self !== globalThis && (self ?? undefined) !== undefined) all.this = self;
      for (const scope of scopes) {
        for (const name of Object.keys(scope)) {
          if (!names.has(name) || name in all) continue;
          try {
            all[name] = scope[name];
          } catch {
            // It is declared further down, and has no value yet.
          }
        }
      }
      return held.hold(all);
    },

    holdNotebook: (): number => held.hold(notebookVariables(variables)),
    variables: (reference: number, start?: number, count?: number) => held.variables(reference, start, count),
    variable: (value: unknown): Variable => held.variable('', value),
    forget: (): void => held.forget(),

    /** Puts `value` into what is held. */
    set(reference: number, name: string, value: unknown): void {
      const owner = held.get(reference);
      if (owner instanceof Map || owner instanceof Set || !Reflect.set(Object(owner), name, value))
        throw new TypeError(`${name} cannot be set here: evaluate an assignment instead.`);
    },

    /**
     * Has `run` evaluate what someone typed, in its own place: names that are not known there are the notebook's. They are
     * global for that moment, so that what the place has comes first.
     */
    within(text: string, run: (code: string) => unknown): unknown {
      const code = codeOf(text);
      const names = [...new Set(code.match(NAME))].filter((name) => name in variables);
      const before = names.map((name) => [name, getOwnPropertyDescriptor(globalThis, name)] as const);
      for (const name of names) {
        defineProperty(globalThis, name, {
          configurable: true,
          get: () => variables[name],
          set: (value: unknown) => {
            variables[name] = value;
          },
        });
      }
      try {
        return run(code);
      } finally {
        for (const [name, descriptor] of before) {
          if (descriptor) defineProperty(globalThis, name, descriptor);
          else delete (globalThis as Record<string, unknown>)[name];
        }
      }
    },

    /** `value` as a cell shows it. */
    bundle: (value: unknown): Promise<MimeBundle> => toMimeBundle(value),
    /** The same at a breakpoint, where no promise goes on: without what it makes itself. */
    bundleNow: (value: unknown): MimeBundle => ({
      ...inferRichBundle(value),
      'text/plain': inspectText(value),
    }),

    /** Gives the notebook a variable that no cell declares; to one that is there, another value. */
    declare(name: string, value: unknown): void {
      if (name in variables) variables[name] = value;
      else {
        scope.add(name, value);
        compiler.declare(name);
      }
    },

    /** What the cell has printed is seen before it stops. */
    flush: (): void => currentOutput()?.flush(),
  };
}

/** Files have an address in V8, and are known by their path. */
function nameOf(url: string): string {
  return url.startsWith('file:') ? fileURLToPath(url) : url;
}
