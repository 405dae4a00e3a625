/**
 * Hooks into the TypeScript watch program that tslab creates. The program only provides types and emits the cell;
 * imported modules are compiled by `module-loader.ts`.
 */
import { isAbsolute, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Ts from '@tslab/typescript-for-tslab';
import { mountProvided, shortenProvidedPaths } from '../modules/provided-packages.js';
import { snapshot, withCachedDeclarations } from '../snapshot/snapshot-contents.js';
import { createWatch } from '../util/file-changes.js';
import { isCellFile } from './cell-source.js';
import { checkFile, createModuleChecker, findUserModules, isInNodeModules } from './check-modules.js';
import { createCompilerOptions } from './compiler-options.js';
import { rewriteEarlierVariables } from './earlier-variables.js';
import { createResolver, type Resolver } from './module-resolver.js';
import { shareVariables } from './shared-scope.js';
import { isImplicitAny } from './strictness.js';
import { checkTopLevelForAwait } from './top-level-await.js';
import { bindFile } from './typescript-api.js';

type Builder = Ts.BuilderProgram;

type Bound = Ts.SourceFile & { readonly locals?: Map<Ts.__String, unknown> };

export interface Program {
  /** Checks for changed files. Call it before each request to the converter. */
  refresh(): void;
  /** Whether updating the program has failed since the last refresh. */
  readonly failed: boolean;
  readonly current: Ts.Program | undefined;
  /** The paths of the user's modules that the last cell imports, directly or transitively. */
  readonly modules: readonly string[];
  /** The errors of the last check, in the cell and its modules. */
  readonly diagnostics: readonly Ts.Diagnostic[];
  /** Returns the paths that were tried for an unresolved import. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
}

/** "File is not under 'rootDir'": cells may import files above the notebook. */
const NOT_UNDER_ROOT = 6059;

/** Returns replacements for the compiler functions that tslab calls, and a view of the resulting program. */
export function patchProgram(ts: typeof Ts): { patches: Partial<typeof Ts>; program: Program } {
  const watch = createWatch();
  // tslab and the compiler watch files through `ts.sys`.
  ts.sys.watchFile = (path, callback) =>
    isInNodeModules(path) ? { close() {} } : watch.watchFile(path, callback);
  ts.sys.watchDirectory = () => ({ close() {} });

  const checkModules = createModuleChecker();
  let resolver: Resolver | undefined;
  let failure: { readonly error: unknown } | undefined;
  let options: Ts.CompilerOptions = {};
  let current: Ts.Program | undefined;
  let modules: Ts.SourceFile[] = [];
  let diagnostics: readonly Ts.Diagnostic[] = [];

  const createHost = ts.createWatchCompilerHost as (...args: unknown[]) => Ts.WatchCompilerHost<Builder>;
  const createProgram = ts.createWatchProgram as (host: Ts.WatchCompilerHost<Builder>) => unknown;

  const patches = {
    createWatchCompilerHost: (
      roots: string[],
      given: Ts.CompilerOptions,
      sys: Ts.System,
      _create: unknown,
      ...others: unknown[]
    ) => {
      options = createCompilerOptions(ts, given, sys.getCurrentDirectory());
      allowOtherDrives(ts, sys);
      mountProvided(sys, sys.getCurrentDirectory(), snapshot !== undefined);
      // The other builders recompute the dependency graph of all files for each cell, which takes longer than
      // everything else.
      const host = createHost(
        roots,
        options,
        sys,
        withCachedDeclarations(ts.createAbstractBuilder),
        ...others,
      );
      const cell = roots.find(isCellFile) as string;
      resolver = createResolver(ts, options, host as never, cell);
      host.resolveModuleNameLiterals = resolver.resolveModuleNameLiterals;
      host.hasInvalidatedResolutions = resolver.hasInvalidatedResolutions;
      host.getModuleResolutionCache = resolver.getModuleResolutionCache;
      host.resolveTypeReferenceDirectiveReferences = resolver.resolveTypeReferenceDirectiveReferences;
      return host;
    },
    createWatchProgram: (host: Ts.WatchCompilerHost<Builder>) => {
      const created = host.afterProgramCreate;
      host.afterProgramCreate = (updated) => {
        current = updated.getProgram();
        emitOnlyTheCell(ts, updated);
        nameFiles(current);
        bindCell(ts, updated);
        created?.call(host, updated);
      };
      // tslab fires the compiler's update timer itself. If the update throws, tslab keeps the timer and rejects all
      // later updates, so defer the error until it asks for diagnostics.
      const { setTimeout } = host;
      host.setTimeout = (update, ms) =>
        setTimeout?.(() => {
          try {
            update();
          } catch (error) {
            failure = { error };
          }
        }, ms);
      return createProgram(host);
    },
    getPreEmitDiagnosticsOfFiles: (updated: Ts.Program, [cell]: Ts.SourceFile[]) => {
      if (failure) throw failure.error;
      if (!cell) return [];
      modules = findUserModules(updated, cell);
      const forAwaitErrors = modules.flatMap((file) => checkTopLevelForAwait(ts, file));
      diagnostics = filterDiagnostics([
        ...checkFile(updated, cell),
        ...checkModules(updated, modules),
        ...forAwaitErrors,
      ]);
      return diagnostics;
    },
    getPreEmitDiagnostics: (updated: Ts.Program, file?: Ts.SourceFile) => {
      diagnostics = file
        ? filterDiagnostics([...checkFile(updated, file), ...checkTopLevelForAwait(ts, file)])
        : [];
      return diagnostics;
    },
  };

  function filterDiagnostics(diagnostics: readonly Ts.Diagnostic[]): readonly Ts.Diagnostic[] {
    return diagnostics.filter((one) => one.code !== NOT_UNDER_ROOT && !isImplicitAny(one, options));
  }

  return {
    patches: patches as unknown as Partial<typeof Ts>,
    program: {
      refresh() {
        failure = undefined;
        watch.poll();
        resolver?.refresh();
      },
      get failed() {
        return failure !== undefined;
      },
      get current() {
        return current;
      },
      get modules() {
        return modules.map(({ fileName }) => fileName);
      },
      get diagnostics() {
        return diagnostics;
      },
      lookedFor: (specifier, file) => resolver?.lookedFor(specifier, file) ?? [],
    },
  };
}

/**
 * Reads files on other drives directly. tslab takes every path that it cannot reach with `..` for one of its own, so
 * on Windows a notebook on D: would have no types from a kernel on C:.
 */
function allowOtherDrives(ts: typeof Ts, sys: Ts.System): void {
  const cwd = sys.getCurrentDirectory();
  const tslabSystem = { ...sys };
  const chooseSystem = (path: string): Ts.System => (isAbsolute(relative(cwd, path)) ? ts.sys : tslabSystem);
  sys.fileExists = (path) => chooseSystem(path).fileExists(path);
  sys.directoryExists = (path) => chooseSystem(path).directoryExists(path);
  sys.readFile = (path, encoding) => chooseSystem(path).readFile(path, encoding);
}

/** tslab reads the cell's symbols before the type checker has bound them. */
function bindCell(ts: typeof Ts, builder: Builder): void {
  const cell = builder.getSourceFile(builder.getProgram().getRootFileNames().find(isCellFile) as string);
  if (!cell) return;
  bindFile(ts, cell, builder.getCompilerOptions());
  // Hide the cell's names from tslab, which would build a second program to export them. `exportAllDeclarations` has
  // already done so.
  const { locals } = cell as Bound;
  if (locals) locals.forEach = () => {};
}

/** `Program.emit`, with its internal last parameter. */
type Emit = (
  ...args: [...Parameters<Ts.Program['emit']>, forceDtsEmit?: boolean]
) => ReturnType<Ts.Program['emit']>;

/**
 * Hides the cell's dependencies, which tslab would emit too. Also forces the cell's declarations to be emitted despite
 * declaration errors, since only later cells use them.
 */
function emitOnlyTheCell(ts: typeof Ts, builder: Builder): void {
  const program = builder.getProgram();
  const emit = program.emit as Emit;
  builder.emit = (file, write, token, onlyDts, given) => {
    const ours = [shareVariables(ts), rewriteEarlierVariables(ts, program.getTypeChecker())];
    return emit(file, write, token, onlyDts, { ...given, after: [...(given?.after ?? []), ...ours] }, true);
  };
  builder.getAllDependencies = (file) => [file.fileName];
}

/**
 * Names package files by URL, so that emitted declarations can refer to inferred types from modules that a package
 * does not export. The compiler rejects names that contain `node_modules`, hence the escape.
 */
function nameFiles(program: Ts.Program): void {
  for (const file of program.getSourceFiles()) {
    if (file.moduleName !== undefined || !isInNodeModules(file.fileName)) continue;
    const path = file.fileName.replace(/\.d\.ts$/, '').replace(/\.d\.([cm])ts$/, '.$1js');
    file.moduleName = pathToFileURL(path).href.replaceAll('/node_modules/', '/%6eode_modules/');
  }
}

/** Replaces the URLs from `nameFiles`, and the paths of provided packages, with package names in a compiler message. */
export function shortenPackageUrls(text: string): string {
  return shortenProvidedPaths(text).replace(
    /file:[^"']*\/%6eode_modules\/(?:@types\/)?((?:@[^/"']+\/)?[^/"']+)[^"']*/g,
    '$1',
  );
}
