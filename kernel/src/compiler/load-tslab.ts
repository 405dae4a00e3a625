/**
 * Loads tslab with a patched compiler.
 *
 * tslab's converter hard-codes its compiler options and discards source maps. Both pass through the compiler module,
 * so we put a copy in the `require` cache that overrides a few functions: program creation and checking
 * (`patch-tslab-program.ts`), conversion to CommonJS, and the visitor that finds variables of earlier cells. tslab itself is
 * unmodified.
 */
import Module, { createRequire } from 'node:module';
import vm from 'node:vm';
import type * as Ts from '@tslab/typescript-for-tslab';
import type { Converter, ConvertResult } from 'tslab/dist/converter.js';
import type { Executor } from 'tslab/dist/executor.js';
import {
  type MapPayload,
  readInlineMap,
  type SourceMapChain,
  stripInlineMap,
} from '../diagnostics/source-map.js';
import { snapshot } from '../snapshot/snapshot-contents.js';
import { rewriteDynamicImports } from './import-transformers.js';
import { type Program, patchProgram } from './patch-tslab-program.js';

export type { Converter, ConvertResult, Executor };

const require = createRequire(import.meta.url);
const fromTslab = createRequire(require.resolve('tslab/package.json'));
const compilerPath = fromTslab.resolve('@tslab/typescript-for-tslab');

/** The TypeScript version for cells, read without loading the compiler. */
export const typescriptVersion = (
  fromTslab('@tslab/typescript-for-tslab/package.json') as { version: string }
).version;

interface DisplayContent {
  readonly data: Record<string, unknown>;
  readonly metadata: Record<string, unknown>;
  readonly transient: { readonly display_id?: string };
}

export interface Tslab {
  readonly ts: typeof Ts;
  /** The path of the compiler's module. */
  readonly compiler: string;
  /** The program behind the converter. */
  readonly program: Program;
  /** Returns the module for `import … from 'tslab'`. */
  publicModule(): unknown;
  createConverter(): Converter;
  createExecutor(
    cwd: string,
    converters: { node: Converter; browser: Converter; close(): void },
    console: { log(...args: unknown[]): void; error(...args: unknown[]): void },
  ): Executor;
  isCompleteCode(code: string): { completed: boolean; indent?: string };
  /** Sets the receiver for tslab's own `display` API. */
  onDisplay(write: (content: DisplayContent, update: boolean | undefined) => void): void;
  /** Returns the source maps of the converter's output. */
  mapOf(output: string): SourceMapChain | undefined;
}

/**
 * Disables tslab's `breakOnSigint`. We interrupt through `terminate-execution.ts`, and Node would swap its signal
 * handlers for every cell.
 */
function disableBreakOnSigint(): void {
  const { runInThisContext } = vm;
  vm.runInThisContext = (code, options) =>
    typeof options === 'object' && options?.breakOnSigint
      ? runInThisContext(code, { ...options, breakOnSigint: false })
      : runInThisContext(code, options);
}

/** Makes `require(path)` return `exports`. */
function overrideModule(path: string, exports: object): void {
  require.cache[path] = Object.assign(new Module(path), { exports, loaded: true });
}

let loaded: Tslab | undefined;

/** Loads tslab on first use. */
export function loadTslab(): Tslab {
  loaded ??= load();
  return loaded;
}

function load(): Tslab {
  const ts = snapshot?.ts ?? (fromTslab(compilerPath) as typeof Ts);
  // tslab ends its prefix with this, and our offsets assume PREFIX. The default is CRLF on Windows.
  ts.sys.newLine = '\n';
  // The source maps of recent output, which `mapOf` reads right after each conversion.
  const maps = new Map<string, SourceMapChain>();
  const { patches, program } = patchProgram(ts);
  const overrides = {
    ...patches,
    // Otherwise tslab's `__importStar` would copy thousands of properties.
    __esModule: true,
    // tslab visits a cell only to rewrite the variables of earlier cells, which `earlier-variables.ts` does instead.
    visitEachChild: (node: Ts.Node): Ts.Node => node,
    transpileModule: (input: string, options: Ts.TranspileOptions): Ts.TranspileOutput => {
      const first = readInlineMap(input);
      if (maps.size > 100) maps.clear();
      // Only imports need a second pass.
      if (!/\bimport\b/.test(input)) {
        const outputText = stripInlineMap(input);
        if (first) maps.set(outputText, [first]);
        return { outputText };
      }
      const out = ts.transpileModule(stripInlineMap(input), {
        ...options,
        compilerOptions: { ...options.compilerOptions, sourceMap: true },
        transformers: { before: [rewriteDynamicImports(ts)] },
      });
      const outputText = stripInlineMap(out.outputText);
      const last = out.sourceMapText && (JSON.parse(out.sourceMapText) as MapPayload);
      if (first && last) maps.set(outputText, [last, first]);
      return { ...out, outputText };
    },
  };
  overrideModule(compilerPath, Object.create(ts, Object.getOwnPropertyDescriptors(overrides)));
  const converter = fromTslab('./dist/converter.js') as typeof import('tslab/dist/converter.js');
  disableBreakOnSigint();
  const executor = fromTslab('./dist/executor.js') as typeof import('tslab/dist/executor.js');
  const jupyter = fromTslab('./dist/jupyter.js') as { lastWriteDisplayData: unknown };
  return {
    ts,
    compiler: compilerPath,
    program,
    publicModule: () => require('tslab'),
    createConverter: () => converter.createConverter(),
    createExecutor: executor.createExecutor as Tslab['createExecutor'],
    isCompleteCode: converter.isCompleteCode,
    onDisplay: (write) => {
      jupyter.lastWriteDisplayData = write;
    },
    mapOf: (output) => maps.get(output),
  };
}
