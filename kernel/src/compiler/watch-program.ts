/**
 * The compiler's program, which tslab makes and keeps: what it is given, and what is asked of it.
 *
 * Types come from here; running does not. So of all the files in the program only the cell is emitted,
 * and the modules it imports are left to our loader (`loader.ts`).
 */
import { pathToFileURL } from 'node:url';
import type * as Ts from '@tslab/typescript-for-tslab';
import { mountProvided } from '../modules/provided-packages.js';
import { withCachedDeclarations } from '../snapshot/snapshot-contents.js';
import { createWatch } from '../util/file-changes.js';
import { isCellFile } from './cell-source.js';
import { checkFile, createModuleChecker, findUserModules, isInNodeModules } from './check-modules.js';
import { createCompilerOptions } from './compiler-options.js';
import { withAugmentationsHidden } from './global-augmentations.js';
import { deferDocComments } from './lazy-doc-comments.js';
import { mergeDeclarations } from './merge-lib-declarations.js';
import { createResolver, type Resolver } from './module-resolver.js';
import { isSelfContained, SameChecker } from './same-checker.js';
import { shareVariables } from './shared-scope.js';
import { resolveShorthandsToVariables } from './shorthand-properties.js';
import { bindFile, rootFile } from './source-files.js';
import { isImplicitAny } from './strictness.js';
import { checkTopLevelForAwait } from './top-level-await.js';

type Builder = Ts.BuilderProgram;

/** A file that knows the names it declares. */
type Bound = Ts.SourceFile & { readonly locals?: Map<Ts.__String, unknown> };

/** What the kernel knows of the program. */
export interface Program {
  /**
   * Hears of every change to the files; before each question.
   *
   * @param isRun whether it is about a cell that is run. Only these share a checker; any other question gets a new one, and so
   * does the cell after it. The order of a union in a message is that in which the checker has met its types.
   */
  refresh(isRun: boolean): void;
  /** Whether the program could not be made since then. */
  readonly failed: boolean;
  /** The last one that was made. */
  readonly current: Ts.Program | undefined;
  /** The files of the user's that the last cell imports, and those that these import. */
  readonly modules: readonly string[];
  /** What the last check found wrong with the cell and the files it imports. */
  readonly diagnostics: readonly Ts.Diagnostic[];
  /** The files that were looked for when an import was not found. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
}

/** True of a cell's place in this project and nowhere else, and no mistake: the file is above the cell. */
const NOT_UNDER_ROOT = 6059;

/** The functions of the compiler that tslab gets from us, and what they know. */
export function patchProgram(ts: typeof Ts): { patches: Partial<typeof Ts>; program: Program } {
  const watch = createWatch();
  // tslab, and through it the compiler, asks here to be told of changes.
  ts.sys.watchFile = (path, callback) =>
    isInNodeModules(path) ? { close() {} } : watch.watchFile(path, callback);
  ts.sys.watchDirectory = () => ({ close() {} });

  const parseNoComments = deferDocComments(ts);
  const checkModules = createModuleChecker();
  let resolver: Resolver | undefined;
  let same: SameChecker | undefined;
  let isShared = false;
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
      // The compiler would look for packages that take the place of each of them, for each cell.
      const { lib = [], ...rest } = createCompilerOptions(ts, given, sys.getCurrentDirectory());
      options = rest;
      mountProvided(sys, sys.getCurrentDirectory());
      const library = mergeDeclarations(sys, lib);
      parseNoComments(sys);
      // The plainest kind of program: the others find out which files refer to which, for all files and
      // each cell anew, which takes longer than all the rest.
      const host = createHost(
        roots,
        options,
        sys,
        withCachedDeclarations(ts.createAbstractBuilder),
        ...others,
      );
      host.getDefaultLibFileName = () => library;
      const cell = roots.find(isCellFile) as string;
      resolver = createResolver(ts, options, host as never, cell);
      host.resolveModuleNameLiterals = resolver.resolveModuleNameLiterals;
      host.hasInvalidatedResolutions = resolver.hasInvalidatedResolutions;
      host.resolveTypeReferenceDirectiveReferences = resolver.resolveTypeReferenceDirectiveReferences;
      return host;
    },
    createWatchProgram: (host: Ts.WatchCompilerHost<Builder>) => {
      const created = host.afterProgramCreate;
      const handOver = (builder: Builder): void => {
        bindCell(ts, builder);
        created?.call(host, builder);
      };
      same = new SameChecker(ts, host);
      host.afterProgramCreate = (made) => {
        current = made.getProgram();
        checkLate(ts, current);
        emitOnlyTheCell(ts, made);
        nameFiles(current);
        if (isShared) same?.keep(made);
        handOver(made);
      };
      onUpdate(host, (makeProgram) => {
        // tslab keeps its timer when an update fails, and then refuses every other: so it does not hear of the failure
        // here, but when it asks what is wrong.
        try {
          const kept = same?.next();
          if (kept) handOver(kept);
          else makeProgram();
        } catch (error) {
          failure = { error };
        }
      });
      return createProgram(host);
    },
    getPreEmitDiagnosticsOfFiles: (made: Ts.Program, [cell]: Ts.SourceFile[]) => {
      if (failure) throw failure.error;
      if (!cell) return [];
      modules = findUserModules(made, cell);
      const waiting = modules.flatMap((file) => checkTopLevelForAwait(ts, file));
      diagnostics = real([...checkFile(made, cell), ...checkModules(made, modules), ...waiting]);
      return diagnostics;
    },
    getPreEmitDiagnostics: (made: Ts.Program, file?: Ts.SourceFile) => {
      diagnostics = file ? real([...checkFile(made, file), ...checkTopLevelForAwait(ts, file)]) : [];
      return diagnostics;
    },
  };

  function real(diagnostics: readonly Ts.Diagnostic[]): readonly Ts.Diagnostic[] {
    return diagnostics.filter((one) => one.code !== NOT_UNDER_ROOT && !isImplicitAny(one, options));
  }

  return {
    patches: patches as unknown as Partial<typeof Ts>,
    program: {
      refresh(isRun) {
        isShared = isRun;
        failure = undefined;
        watch.poll();
        if (resolver?.refresh() || !isRun) same?.forget();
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

/** The compiler sets a timer to update its program, which tslab runs at once. `update` is called in its place. */
function onUpdate(host: Ts.WatchCompilerHost<Builder>, update: (makeProgram: () => void) => void): void {
  const { setTimeout } = host;
  let timer: unknown;
  host.setTimeout = (makeProgram, ms) => {
    timer ??= setTimeout?.(() => {
      timer = undefined;
      update(makeProgram);
    }, ms);
    return timer;
  };
  // The compiler would clear a timer that has run without it, and tslab takes that for a mistake.
  host.clearTimeout = () => {};
}

/** tslab asks for names before it asks for types. */
function bindCell(ts: typeof Ts, builder: Builder): void {
  const cell = rootFile(builder, isCellFile);
  if (!cell) return;
  bindFile(ts, cell, builder.getCompilerOptions());
  hideNames(cell);
}

/** The checker is made when it is first asked for. */
function checkLate(ts: typeof Ts, program: Ts.Program): void {
  const { getTypeChecker } = program;
  program.getTypeChecker = () => {
    const checker = getTypeChecker();
    resolveShorthandsToVariables(ts, checker);
    return checker;
  };
}

/**
 * tslab asks which names a cell declares, and makes a second program in which it exports them. The cell does so already
 * (`compiler.ts`): to make a program takes a third of the time.
 */
function hideNames(cell: Ts.SourceFile): void {
  const { locals } = cell as Bound;
  if (locals) locals.forEach = () => {};
}

/** The emit of programs, with what the compiler keeps to itself. */
type Emit = (
  ...args: [...Parameters<Ts.Program['emit']>, forceDtsEmit?: boolean]
) => ReturnType<Ts.Program['emit']>;

/** The compiler's `EmitOnly.Js`, which it takes in the place of `emitOnlyDtsFiles`. */
const ONLY_JS = 0 as unknown as boolean;
/** Where tslab expects them. */
const CELL_DECLARATIONS = 'outDir/__tslab__.d.ts';

/**
 * tslab has the cell and all its modules emitted: so it is told of no modules. And the cell's declarations
 * are made whatever the compiler has against them: they are for later cells, and not for publishing.
 */
function emitOnlyTheCell(ts: typeof Ts, builder: Builder): void {
  const program = builder.getProgram();
  const emit = program.emit as Emit;
  builder.emit = (file, write, token, onlyDts, given) => {
    const after = [...(given?.after ?? []), shareVariables(ts)];
    const declaresNothing = file && (file as Bound).locals?.size === 0 && isSelfContained(file.text);
    if (declaresNothing) write?.(CELL_DECLARATIONS, '', false);
    return withAugmentationsHidden(ts, program.getTypeChecker(), () =>
      emit(file, write, token, declaresNothing ? ONLY_JS : onlyDts, { ...given, after }, true),
    );
  };
  builder.getAllDependencies = (file) => [file.fileName];
}

/**
 * Types that are inferred are written down, for later cells, with the module they are from. A package may
 * not let us import that module, but its file has an address; the compiler takes any that does not show
 * it a `node_modules`.
 */
function nameFiles(program: Ts.Program): void {
  for (const file of program.getSourceFiles()) {
    if (file.moduleName !== undefined || !isInNodeModules(file.fileName)) continue;
    const path = file.fileName.replace(/\.d\.ts$/, '').replace(/\.d\.([cm])ts$/, '.$1js');
    file.moduleName = pathToFileURL(path).href.replaceAll('/node_modules/', '/%6eode_modules/');
  }
}

/** `text` of the compiler's, with packages called by their names instead of the addresses of their files. */
export function shortenPackageUrls(text: string): string {
  return text.replace(/file:[^"']*\/%6eode_modules\/(?:@types\/)?((?:@[^/"']+\/)?[^/"']+)[^"']*/g, '$1');
}
