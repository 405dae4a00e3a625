/** Runs cells, one at a time. */
import type { Outcome, RunListener } from '../../../../kernel/src/compiler/cell-runner.js';
import type { CellDiagnostic, CellSource } from '../../../../kernel/src/compiler/cell-source.js';
import { createScope } from '../../../../kernel/src/compiler/shared-scope.js';
import {
  type CellError,
  compileError,
  InterruptedError,
  interrupted,
  runtimeError,
} from '../../../../kernel/src/diagnostics/format-errors.js';
import { Redefinitions } from '../../../../kernel/src/diagnostics/redefinitions.js';
import { originalPosition, type SourceMapChain } from '../../../../kernel/src/diagnostics/source-map.js';
import { installStackFormatter } from '../../../../kernel/src/diagnostics/stack-traces.js';
import type { Interruption } from '../../../../kernel/src/interrupt/interruptible-tasks.js';
import { compile } from '../../worker/compile-cell.js';
import { load } from '../../worker/importable-modules.js';
import { explainUncheckedName, requestOutline, typeCheck } from '../../worker/type-check-client.js';

type Run = (require: () => unknown, load: unknown, share: unknown) => Promise<unknown>;
const AsyncFunction = (async () => {}).constructor as new (...text: string[]) => Run;
/** The number of lines that the Function constructor adds before the body. */
const HEADER_LINES = 2;

export class CellRunner {
  readonly #interruption: Interruption;
  readonly scope = createScope();
  readonly #redefinitions = new Redefinitions(this.scope.exports);
  readonly #names = new Set<string>();
  /** The cells that have run, by their script names in stack traces. */
  readonly #ran = new Map<string, { readonly source: CellSource; readonly chain: SourceMapChain }>();

  constructor(_tslab: unknown, _cwd: string, interruption: Interruption) {
    this.#interruption = interruption;
    // In engines without this hook, errors have no cell locations.
    Error.prepareStackTrace ??= (error, sites) =>
      [error, ...sites.map((site) => `    at ${site}`)].join('\n');
    installStackFormatter((script, { line, column }) => {
      const ran = this.#ran.get(script);
      const place = ran && originalPosition(ran.chain, { line: line - HEADER_LINES, column });
      return ran && place ? { source: ran.source, place } : undefined;
    });
  }

  async run(source: CellSource, listener: RunListener = {}): Promise<Outcome> {
    try {
      const typeErrors = await this.#interruption.waitFor(typeCheck(source));
      if (typeErrors)
        return { ok: false, error: compileError(typeErrors.ename, typeErrors.diagnostics, source) };
      try {
        return { ok: true, value: await this.#interruption.task(() => this.#run(source, listener)) };
      } finally {
        await this.#warnAboutRedefinitions(source, listener);
      }
    } catch (error) {
      this.scope.failed();
      if (error instanceof CellSyntaxError) {
        return { ok: false, error: compileError('SyntaxError', [error.diagnostic], source) };
      }
      return {
        ok: false,
        error: explainUncheckedName(source, error) ?? this.formatErrorSync(error),
        thrown: error,
      };
    }
  }

  #run(source: CellSource, listener: RunListener): Promise<unknown> {
    const script = `cell-${this.#ran.size + 1}.js`;
    const { body, chain, names } = compileOrThrow(source.code, this.#names);
    const run = new AsyncFunction('require', '__load', '__share', `${body}\n//# sourceURL=${script}`);
    this.#ran.set(script, { source, chain });
    for (const name of names) this.#names.add(name);
    listener.onStart?.();
    return run(() => this.scope.exports, load, this.scope.share);
  }

  #warnAboutRedefinitions({ code, label }: CellSource, listener: RunListener): Promise<void> | undefined {
    return requestOutline(code, (outline) => {
      const outdated = this.#redefinitions.record(outline, label);
      listener.onOutdated?.(outdated);
    });
  }

  async formatError(thrown: unknown): Promise<CellError> {
    return this.formatErrorSync(thrown);
  }

  formatErrorSync(thrown: unknown): CellError {
    return thrown instanceof InterruptedError ? interrupted : runtimeError(thrown);
  }
}

class CellSyntaxError extends Error {
  readonly diagnostic: CellDiagnostic;

  constructor({ message, loc }: Error & { loc?: { readonly line: number; readonly column: number } }) {
    super(message);
    const place = { line: (loc?.line ?? 1) - 1, column: loc?.column ?? 0 };
    // The location is displayed separately.
    const text = message.replace(/^.*Error transforming \S+: |\s*\(\d+:\d+\)$/g, '');
    this.diagnostic = { message: text, details: [], start: place, end: place };
  }
}

function compileOrThrow(code: string, names: Iterable<string>): ReturnType<typeof compile> {
  try {
    return compile(code, names);
  } catch (error) {
    // Pasted text may have zero-width spaces, which TypeScript takes for white space and Sucrase does not.
    if (code.includes('\u200b')) return compileOrThrow(code.replaceAll('\u200b', ' '), names);
    throw new CellSyntaxError(error as Error);
  }
}
