/** Reads and compiles the user's modules, and caches them until their files change. */
import { readFileSync } from 'node:fs';
import type { Script } from '../compiler/cell-source.js';
import { renameLocalRequire, rewriteDynamicImports } from '../compiler/import-transformers.js';
import type { Tslab } from '../compiler/load-tslab.js';
import type { Ts } from '../compiler/typescript-api.js';
import { type MapPayload, stripInlineMap } from '../diagnostics/source-map.js';
import { critical } from '../interrupt/shared-state.js';
import { type FileStamp, isFile, isUnchanged, stampFile } from '../util/file-changes.js';
import { isCompiled, relativeLabel } from './resolve-local-file.js';

interface Source {
  readonly code: string;
  last: FileStamp;
  /** The compiled JavaScript, or the JSON text. Computed on first use. */
  text: string | undefined;
  script: Script | undefined;
}

export interface Sources {
  /** Checks whether the file exists, or a cell has defined the module. */
  has(path: string): boolean;
  /** Defines a module that has no file. */
  define(path: string, code: string): void;
  /** Changes whenever the text does. Undefined if the module does not exist. */
  version(path: string): string | undefined;
  read(path: string): { readonly version: string; readonly text: string };
  script(path: string): Script | undefined;
}

export function createSources(tslab: Tslab, cwd: string): Sources {
  const defined = new Map<string, string>();
  const cache = new Map<string, Source>();

  /** Returns the cache entry, rereading the file if it may have changed. */
  function current(path: string): Source | undefined {
    const code = defined.get(path);
    const now = code === undefined ? stampFile(path) : { stamp: 'defined', settled: false };
    const before = cache.get(path);
    if (now.stamp === '') return undefined;
    if (before && isUnchanged(before.last, now)) return before;
    const text = code ?? new TextDecoder().decode(readFileSync(path));
    if (before?.code === text) {
      before.last = now;
      return before;
    }
    const source: Source = { code: text, last: now, text: undefined, script: undefined };
    cache.set(path, source);
    return source;
  }

  function compile(path: string, source: Source): string {
    if (!isCompiled(path)) return source.code;
    const { outputText, sourceMapText } = critical(() => transpile(tslab.ts, path, source.code));
    source.script = {
      label: relativeLabel(path, cwd),
      code: source.code,
      chain: sourceMapText === undefined ? undefined : [JSON.parse(sourceMapText) as MapPayload],
      above: 0,
      lines: Number.POSITIVE_INFINITY,
      prefix: 0,
    };
    return stripInlineMap(outputText);
  }

  return {
    has: (path) => defined.has(path) || isFile(path),
    define: (path, code) => {
      defined.set(path, code);
    },
    version: (path) => current(path)?.code,
    read(path) {
      const source = current(path);
      if (!source)
        throw new Error(
          `${relativeLabel(path, cwd)} was deleted while it was being imported. Restore it and run the cell again.`,
        );
      source.text ??= compile(path, source);
      return { version: source.code, text: source.text };
    },
    script: (path) => cache.get(path)?.script,
  };
}

function transpile(ts: typeof Ts, fileName: string, code: string): Ts.TranspileOutput {
  // JavaScript files may be CommonJS, so they are not forced to be ES modules.
  const isScript = /\.c?jsx?$/.test(fileName);
  return ts.transpileModule(code, {
    fileName,
    compilerOptions: {
      module: ts.ModuleKind.CommonJS,
      moduleDetection: isScript ? ts.ModuleDetectionKind.Auto : ts.ModuleDetectionKind.Force,
      target: ts.ScriptTarget.ES2022,
      esModuleInterop: true,
      jsx: ts.JsxEmit.React,
      allowJs: true,
      sourceMap: true,
      newLine: ts.NewLineKind.LineFeed,
    },
    transformers: { before: [renameLocalRequire(ts), rewriteDynamicImports(ts)] },
  });
}
