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
import { installStackFormatter } from '../diagnostics/stack-traces.js';
import type { Interruption } from '../interrupt/interruptible-tasks.js';
import { extractNpmMagics, runNpm } from '../magics/npm.js';
import { extractWhoMagics, formatVariables } from '../magics/who.js';
import { currentOutput } from '../output/capture-streams.js';
import type { History } from '../protocol/cell-history.js';
import { Compiler } from './cell-compiler.js';
import { findSyntaxErrors } from './cell-syntax.js';
import type { Executor, Tslab } from './load-tslab.js';
import { createScope, type Scope } from './shared-scope.js';

/** What a cell came to. `value` is `undefined` when there is nothing to show. */
export type Outcome =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: CellError };

/** What tslab gives cells, and is given. */
interface Given {
  /** The value of a cell's last expression. */
  result?: unknown;
}

export class CellRunner {
  readonly #tslab: Tslab;
  readonly #cwd: string;
  readonly compiler: Compiler;
  readonly executor: Executor;
  readonly #scope: Scope = createScope();
  readonly #given: Given;
  #thrown: { readonly value: unknown } | undefined;
  readonly #interruption: Interruption;

  constructor(tslab: Tslab, cwd: string, interruption: Interruption, history: History) {
    this.#tslab = tslab;
    this.#cwd = cwd;
    this.#interruption = interruption;
    this.compiler = new Compiler(tslab, cwd, (text) => history.with(text));
    installStackFormatter((script, place) => this.compiler.typed(script, place));
    const { converter } = this.compiler;
    const executor = tslab.createExecutor(
      cwd,
      { node: converter, browser: converter, close: () => converter.close() },
      {
        log: () => {},
        // The executor tells its errors to a console; diagnostics come by way of the compiler.
        error: (value) => {
          this.#thrown = { value };
        },
      },
    );
    this.#given = (globalThis as unknown as { __tslab__: Given }).__tslab__;
    // Its own `require` runs only what tslab emitted.
    Object.assign(this.#given, { ...this.#scope, require: this.compiler.require });
    this.#offerDebugging();
    this.executor = { ...executor, locals: this.#scope.exports };
  }

  /** A debugger finds its part in this thread at `__tslab__.debug`, which is made when it is first looked for. */
  #offerDebugging(): void {
    let inside: DebugAgent | undefined;
    Object.defineProperty(this.#given, 'debug', {
      get: () => {
        inside ??= createDebugAgent(this.#tslab, this.compiler, this.#scope);
        return inside;
      },
    });
  }

  /** Runs `typed`; `label` is what its errors call it. */
  async run(typed: string, label: string): Promise<Outcome> {
    const { code: rest, asked: listed } = extractWhoMagics(typed);
    const { code, asked } = extractNpmMagics(rest);
    for (const one of asked) {
      try {
        await this.#interruption.task(() => runNpm(this.#cwd, one));
      } catch (error) {
        const isStopped = error instanceof InterruptedError;
        return { ok: false, error: isStopped ? interrupted : plainError('Error', (error as Error).message) };
      }
    }
    this.#thrown = undefined;
    const script = { label, code };
    const syntax = findSyntaxErrors(this.#tslab, code);
    if (syntax.length > 0) return { ok: false, error: compileError('SyntaxError', syntax, script) };
    this.compiler.begin(label, typed);
    this.#given.result = undefined;
    let done: boolean;
    try {
      done = await this.#interruption.task(async () => {
        const executed = await this.executor.execute(code);
        this.#expectResult();
        return executed;
      });
    } catch (error) {
      this.#scope.failed();
      if (error instanceof InterruptedError) {
        // tslab waits for the cell too.
        this.executor.interrupt();
        return { ok: false, error: interrupted };
      }
      return { ok: false, error: plainError('CompilerError', `The compiler failed on this cell: ${error}`) };
    }
    const { mistakes } = this.compiler;
    if (mistakes.length > 0) return { ok: false, error: compileError('TypeScriptError', mistakes, script) };
    if (!done) {
      this.#scope.failed();
      return {
        ok: false,
        error: await this.errorOf((this.#thrown as { value: unknown } | undefined)?.value),
      };
    }
    try {
      // What the cell itself declares is in the list.
      for (const names of listed)
        currentOutput()?.write('stdout', formatVariables(this.#scope.exports, names));
    } catch (error) {
      return { ok: false, error: plainError('Error', (error as Error).message) };
    }
    return this.#result();
  }

  /** What was thrown, as an error to show. Its getters are code of the user's, and may be interrupted. */
  async errorOf(thrown: unknown): Promise<CellError> {
    if (isInterruption(thrown)) return interrupted;
    try {
      return await this.#interruption.task(() => this.errorNow(thrown));
    } catch {
      return interrupted;
    }
  }

  /** The same at once, where nothing of the kernel's waits. */
  errorNow(thrown: unknown): CellError {
    return isInterruption(thrown) ? interrupted : runtimeError(thrown);
  }

  /** What comes of a promise is told as the cell's: Node need not tell it too. */
  #expectResult(): void {
    const value = this.#given.result;
    if (types.isPromise(value)) Promise.prototype.then.call(value, undefined, () => {});
  }

  async #result(): Promise<Outcome> {
    const value = this.#given.result;
    this.#given.result = undefined;
    if (Object(value) !== value) return { ok: true, value };
    try {
      // Whether it is a promise, and what comes of it, may be code of the user's.
      return { ok: true, value: await this.#interruption.task(() => value) };
    } catch (error) {
      return { ok: false, error: await this.errorOf(error) };
    }
  }
}

function isInterruption(thrown: unknown): boolean {
  try {
    return thrown instanceof InterruptedError;
  } catch {
    // Proxies can throw at whoever looks.
    return false;
  }
}
