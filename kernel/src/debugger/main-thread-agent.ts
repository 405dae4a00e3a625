/**
 * The debugger's agent in the main thread, which has access to scripts and values. The I/O thread calls it through
 * V8's inspector, even while a cell is paused, so only `bundle` may be asynchronous.
 */
import type { Compiler } from '../compiler/cell-compiler.js';
import { isInsideTry } from '../compiler/cell-syntax.js';
import type { Tslab } from '../compiler/load-tslab.js';
import type { Scope } from '../compiler/shared-scope.js';
import type { MimeBundle } from '../contract.js';
import type { Position } from '../diagnostics/source-map.js';
import { readNotebookVariables } from '../magics/who.js';
import { currentOutput } from '../output/capture-streams.js';
import { inspectText, toMimeBundle } from '../output/mime-bundle.js';
import { inferRichBundle } from '../output/rich-display.js';
import { evictOldest } from '../util/evict-oldest.js';
import { scriptUrlToPath } from '../util/script-urls.js';
import { cellPath } from './cell-source-path.js';
import type { Source, Variable } from './protocol-types.js';
import { ValueRegistry } from './value-preview.js';

export interface SourceText extends Source {
  readonly text: string;
  /** If the script has only the lines that another cell needs: the zero-based lines of `text` that it lacks. */
  readonly omitted?: readonly number[];
}

/** A call site in a compiled script. */
export interface Call {
  readonly url: string;
  readonly place: Position;
}

/** The cache size for compiled conditions and watch expressions. */
const MAX_COMPILED = 100;
const NAME = /[\p{ID_Start}$_][\p{ID_Continue}$]*/gu;
/** Captured now, because `within` may shadow the global `Object` with a notebook variable. */
const { defineProperty, getOwnPropertyDescriptor } = Object;

export type DebugAgent = ReturnType<typeof createDebugAgent>;

export function createDebugAgent(tslab: Tslab, compiler: Compiler, scope: Scope) {
  const { ts } = tslab;
  const variables = scope.exports;
  const registry = new ValueRegistry();
  const compiled = new Map<string, string>();

  function compile(text: string): string {
    const known = compiled.get(text);
    if (known !== undefined) return known;
    // Parse a leading brace as an object literal, not as a block.
    const expression = /^\s*\{/.test(text) ? `(${text})` : text;
    const code = ts.transpile(expression, { target: ts.ScriptTarget.ESNext });
    evictOldest(compiled, MAX_COMPILED);
    compiled.set(text, code);
    return code;
  }

  return {
    /** Returns the user's source for a V8 script URL, or null if it is not user code. */
    source(url: string): SourceText | null {
      const name = toScriptName(url);
      const source = compiler.script(name);
      if (!source) return null;
      const { label, code, whole } = source;
      const text = whole ?? code;
      const omitted = whole !== undefined && { omitted: listOmittedLines(whole, code) };
      return { name: label, path: name === url ? cellPath(text) : name, text, ...omitted };
    },

    /** Maps script positions to source positions, with null for generated code. */
    places(url: string, places: readonly Position[]): (Position | null)[] {
      const name = toScriptName(url);
      // The exports that share the cell's variables follow the last line.
      const lines = compiler.script(name)?.code.split('\n').length ?? 0;
      return places.map((place) => {
        const found = compiler.locate(name, place)?.place;
        return found && found.line < lines ? found : null;
      });
    },

    /** Checks whether any of these call sites is in a `try` block of user code. */
    isCaught(calls: readonly Call[]): boolean {
      return calls.some(({ url, place }) => {
        const found = compiler.locate(toScriptName(url), place);
        return found !== undefined && isInsideTry(tslab, found.source.code, found.place);
      });
    },

    /** Lists the notebook's variables, with functions last. */
    notebook(): Variable[] {
      return registry.variables(registry.hold(readNotebookVariables(variables)), 0, Number.MAX_SAFE_INTEGER);
    },

    /**
     * Merges `scopes` (innermost first) and returns a reference to them. Names missing from `text` are
     * compiler-generated and omitted.
     */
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
            // The variable is in its temporal dead zone.
          }
        }
      }
      return registry.hold(all);
    },

    holdNotebook: (): number => registry.hold(readNotebookVariables(variables)),
    variables: (reference: number, start?: number, count?: number) =>
      registry.variables(reference, start, count),
    variable: (value: unknown): Variable => registry.variable('', value),
    forget: (): void => registry.forget(),

    /** Sets a property of a referenced object. */
    set(reference: number, name: string, value: unknown): void {
      const owner = registry.get(reference);
      if (owner instanceof Map || owner instanceof Set || !Reflect.set(Object(owner), name, value))
        throw new TypeError(`Cannot set ${name} from the variables view. Evaluate an assignment instead.`);
    },

    /**
     * Compiles `text` and evaluates it with `run`. Notebook variables are made global meanwhile, so that local
     * variables take precedence.
     */
    within(text: string, run: (code: string) => unknown): unknown {
      const code = compile(text);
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

    /** Renders `value` as a cell would. */
    bundle: (value: unknown): Promise<MimeBundle> => toMimeBundle(value),
    /** Renders `value` without calling its display method, because promises do not settle at a breakpoint. */
    bundleNow: (value: unknown): MimeBundle => ({
      ...inferRichBundle(value),
      'text/plain': inspectText(value),
    }),

    /** Sets a notebook variable, creating it if necessary. */
    declare(name: string, value: unknown): void {
      if (name in variables) variables[name] = value;
      else {
        scope.add(name, value);
        compiler.declare(name);
      }
    },

    /** Sends pending output before the cell pauses. */
    flush: (): void => currentOutput()?.flush(),
  };
}

function listOmittedLines(whole: string, part: string): number[] {
  const kept = part.split('\n');
  return whole
    .split('\n')
    .flatMap((line, index) => (line.trim() !== '' && !kept[index]?.trim() ? index : []));
}

/** V8 names a file by its URL, and the compiler by its path. */
function toScriptName(url: string): string {
  return url.startsWith('file:') ? scriptUrlToPath(url) : url;
}
