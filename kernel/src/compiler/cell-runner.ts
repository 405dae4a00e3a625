/** Runs cells, one at a time, on tslab's converter and executor. */
import { types } from 'node:util';
import { createDebugAgent, type DebugAgent } from '../debugger/main-thread-agent.js';
import {
  type CellError,
  compileError,
  InterruptedError,
  interrupted,
  plainError,
  runtimeError,
} from '../diagnostics/format-errors.js';
import { type OutdatedCode, Redefinitions } from '../diagnostics/redefinitions.js';
import { installStackFormatter } from '../diagnostics/stack-traces.js';
import type { Interruption } from '../interrupt/interruptible-tasks.js';
import { extractNpmMagics, runNpm } from '../magics/npm.js';
import { extractWhoMagics, formatVariables } from '../magics/who.js';
import { currentOutput } from '../output/capture-streams.js';
import type { History } from '../protocol/cell-history.js';
import { locateNotebookFolder } from '../util/notebook-folder.js';
import { Compiler } from './cell-compiler.js';
import { outlineCell } from './cell-outline.js';
import type { CellSource } from './cell-source.js';
import { findSyntaxErrors } from './cell-syntax.js';
import type { Executor, Tslab } from './load-tslab.js';
import { createScope, type Scope } from './shared-scope.js';

/** `value` is `undefined` when there is nothing to show. */
export type Outcome =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: CellError; readonly thrown?: unknown };

export interface RunListener {
  /** Called when the code has compiled, and is about to run. */
  onStart?(): void;
  /** Called after the code has run. */
  onOutdated?(warnings: readonly OutdatedCode[]): void;
}

/** The global `__tslab__`, through which compiled cells talk to the kernel. */
interface TslabGlobal {
  /** The value of a cell's last expression. */
  result?: unknown;
}

export class CellRunner {
  readonly #tslab: Tslab;
  readonly compiler: Compiler;
  readonly executor: Executor;
  readonly scope: Scope = createScope();
  readonly #redefinitions = new Redefinitions(this.scope.exports);
  readonly #tslabGlobal: TslabGlobal;
  #thrown: { readonly value: unknown } | undefined;
  readonly #interruption: Interruption;

  constructor(tslab: Tslab, cwd: string, interruption: Interruption, history: History) {
    this.#tslab = tslab;
    this.#interruption = interruption;
    this.compiler = new Compiler(tslab, cwd, (text) => history.search(text));
    installStackFormatter((script, place) => this.compiler.locate(script, place));
    const { converter } = this.compiler;
    const executor = tslab.createExecutor(
      cwd,
      { node: converter, browser: converter, close: () => converter.close() },
      {
        log: () => {},
        // The executor reports runtime errors only to this console.
        error: (value) => {
          this.#thrown = { value };
        },
      },
    );
    this.#tslabGlobal = (globalThis as unknown as { __tslab__: TslabGlobal }).__tslab__;
    // tslab's own `require` can only run modules that tslab emitted.
    Object.assign(this.#tslabGlobal, { ...this.scope, require: this.compiler.require });
    this.#offerDebugging();
    this.executor = { ...executor, locals: this.scope.exports };
  }

  /** Exposes the debug agent at `__tslab__.debug`, created on first access. */
  #offerDebugging(): void {
    let agent: DebugAgent | undefined;
    Object.defineProperty(this.#tslabGlobal, 'debug', {
      get: () => {
        agent ??= createDebugAgent(this.#tslab, this.compiler, this.scope);
        return agent;
      },
    });
  }

  /** Runs a cell, including its magics. */
  async run(cell: CellSource, listener: RunListener = {}): Promise<Outcome> {
    const { code: source, label } = cell;
    const { code: rest, requested: listed } = extractWhoMagics(source);
    const { code, requested } = extractNpmMagics(rest);
    for (const one of requested) {
      try {
        await this.#interruption.task(() => runNpm(locateNotebookFolder(), one));
      } catch (error) {
        const isStopped = error instanceof InterruptedError;
        return { ok: false, error: isStopped ? interrupted : plainError('Error', (error as Error).message) };
      }
    }
    this.#thrown = undefined;
    const script = { label, code };
    const syntax = findSyntaxErrors(this.#tslab, code);
    if (syntax.length > 0) {
      this.compiler.recordOutcome(cell, false);
      return { ok: false, error: compileError('SyntaxError', syntax, script) };
    }
    this.compiler.begin(cell, listener.onStart);
    this.#tslabGlobal.result = undefined;
    let done: boolean;
    try {
      done = await this.#interruption.task(async () => {
        const executed = await this.executor.execute(code);
        this.#markResultHandled();
        return executed;
      });
    } catch (error) {
      this.scope.failed();
      if (error instanceof InterruptedError) {
        // tslab is waiting for the cell too.
        this.executor.interrupt();
        return { ok: false, error: interrupted };
      }
      return {
        ok: false,
        error: plainError(
          'CompilerError',
          `The TypeScript compiler crashed on this cell (${error}). Try simplifying or splitting the cell.`,
        ),
      };
    }
    const { diagnostics } = this.compiler;
    this.compiler.recordOutcome(cell, diagnostics.length === 0);
    if (diagnostics.length > 0)
      return { ok: false, error: compileError('TypeScriptError', diagnostics, script) };
    const outdated = this.#redefinitions.record(outlineCell(this.#tslab, code), label);
    listener.onOutdated?.(outdated);
    if (!done) {
      this.scope.failed();
      const thrown = (this.#thrown as { value: unknown } | undefined)?.value;
      return { ok: false, error: await this.formatError(thrown), thrown };
    }
    try {
      // Listed after the cell has run, to include its own variables.
      for (const names of listed)
        currentOutput()?.write('stdout', formatVariables(this.scope.exports, names));
    } catch (error) {
      return { ok: false, error: plainError('Error', (error as Error).message) };
    }
    return this.#takeResult();
  }

  /** Formats a thrown value in an interruptible task, because its getters are user code. */
  async formatError(thrown: unknown): Promise<CellError> {
    if (isInterruption(thrown)) return interrupted;
    try {
      return await this.#interruption.task(() => this.formatErrorSync(thrown));
    } catch {
      return interrupted;
    }
  }

  /** Formats a thrown value synchronously. */
  formatErrorSync(thrown: unknown): CellError {
    return isInterruption(thrown) ? interrupted : runtimeError(thrown);
  }

  /** A rejected result is reported as the cell's error, so Node must not also report it as unhandled. */
  #markResultHandled(): void {
    const value = this.#tslabGlobal.result;
    if (types.isPromise(value)) Promise.prototype.then.call(value, undefined, () => {});
  }

  async #takeResult(): Promise<Outcome> {
    const value = this.#tslabGlobal.result;
    this.#tslabGlobal.result = undefined;
    if (Object(value) !== value) return { ok: true, value };
    try {
      // Awaiting an object can run user code (a `then` getter or method).
      return { ok: true, value: await this.#interruption.task(() => value) };
    } catch (error) {
      return { ok: false, error: await this.formatError(error), thrown: error };
    }
  }
}

function isInterruption(thrown: unknown): boolean {
  try {
    return thrown instanceof InterruptedError;
  } catch {
    // A proxy can throw on `instanceof`.
    return false;
  }
}
