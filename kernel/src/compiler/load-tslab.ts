/**
 * The one door to tslab.
 *
 * tslab's converter fixes its compiler options and throws source maps away. Both pass through the
 * compiler module, which the process shares, so we load that first and put a copy in its place in which
 * a few functions are ours: those that make and check the program (`program.ts`), the one that makes the
 * emitted module a CommonJS one, and one that tslab finds the variables of earlier cells with. tslab
 * itself stays as it is.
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
import { createShorthandVisitor } from './shorthand-properties.js';
import { type Program, patchProgram } from './watch-program.js';

export type { Converter, ConvertResult, Executor };

const require = createRequire(import.meta.url);
const fromTslab = createRequire(require.resolve('tslab/package.json'));
const compilerPath = fromTslab.resolve('@tslab/typescript-for-tslab');

/** The version of TypeScript that cells are compiled with, known without loading it. */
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
  /** The file that it is in. */
  readonly compiler: string;
  /** The program behind the converter. */
  readonly program: Program;
  /** What `import … from 'tslab'` gives. */
  publicModule(): unknown;
  createConverter(): Converter;
  createExecutor(
    cwd: string,
    converters: { node: Converter; browser: Converter; close(): void },
    console: { log(...args: unknown[]): void; error(...args: unknown[]): void },
  ): Executor;
  isCompleteCode(code: string): { completed: boolean; indent?: string };
  /** Where `import { display } from 'tslab'` sends what it shows. */
  onDisplay(write: (content: DisplayContent, update: boolean | undefined) => void): void;
  /** The source map of JavaScript that the converter gave, if it made it. */
  mapOf(output: string): SourceMapChain | undefined;
}

/**
 * tslab lets signals stop its scripts. We do that another way (`force.ts`), and Node would take the signal's
 * handlers down and put them up again for each cell.
 */
function withoutSignals(): void {
  const { runInThisContext } = vm;
  vm.runInThisContext = (code, options) =>
    typeof options === 'object' && options?.breakOnSigint
      ? runInThisContext(code, { ...options, breakOnSigint: false })
      : runInThisContext(code, options);
}

/** What `require` gives for the file `path` from now on. */
function putInPlace(path: string, exports: object): void {
  require.cache[path] = Object.assign(new Module(path), { exports, loaded: true });
}

let loaded: Tslab | undefined;

/** Loads tslab: a third of a second, once. */
export function loadTslab(): Tslab {
  loaded ??= load();
  return loaded;
}

function load(): Tslab {
  const ts = snapshot?.ts ?? (fromTslab(compilerPath) as typeof Ts);
  // Maps of what the running conversion emitted: read by `mapOf` right after it, then forgotten.
  const maps = new Map<string, SourceMapChain>();
  const { patches, program } = patchProgram(ts);
  const ours = {
    ...patches,
    // tslab takes what is no ES module apart, name by name, and there are thousands.
    __esModule: true,
    visitEachChild: createShorthandVisitor(ts),
    transpileModule: (input: string, options: Ts.TranspileOptions): Ts.TranspileOutput => {
      const first = readInlineMap(input);
      if (maps.size > 100) maps.clear();
      // To go through the compiler again takes as long as its first way: only imports need it.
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
  putInPlace(compilerPath, Object.create(ts, Object.getOwnPropertyDescriptors(ours)));
  // tslab asks it for one number, and it is 45 files.
  const semver = fromTslab.resolve('semver');
  putInPlace(semver, { major: (version: string) => Number.parseInt(version.slice(1), 10) });
  const converter = fromTslab('./dist/converter.js') as typeof import('tslab/dist/converter.js');
  delete require.cache[semver];
  withoutSignals();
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
