/**
 * Type-checks the user's modules that a cell imports. Results are cached until a module or one of its imports changes.
 */
import type * as Ts from '@tslab/typescript-for-tslab';

interface CachedCheck {
  /** The versions of the file and of its transitive imports. */
  readonly versions: string;
  readonly diagnostics: readonly Ts.Diagnostic[];
}

/**
 * Returns the syntax errors of `file`, or else its type errors. Declaration errors are omitted, because the
 * declarations are never published.
 */
export function checkFile(program: Ts.Program, file: Ts.SourceFile): readonly Ts.Diagnostic[] {
  const syntactic = program.getSyntacticDiagnostics(file);
  return syntactic.length > 0 ? syntactic : program.getSemanticDiagnostics(file);
}

/** Lists the user's modules that `cell` imports, directly or transitively. */
export function findUserModules(program: Ts.Program, cell: Ts.SourceFile): Ts.SourceFile[] {
  return listWithImports(program, cell).filter(
    (file) => file !== cell && !file.isDeclarationFile && !isInNodeModules(file.fileName),
  );
}

export function createModuleChecker(): (program: Ts.Program, modules: Ts.SourceFile[]) => Ts.Diagnostic[] {
  const cache = new Map<string, CachedCheck>();
  return (program, modules) =>
    modules.flatMap((file) => {
      const versions = joinVersions(program, file);
      let cached = cache.get(file.fileName);
      if (cached?.versions !== versions) {
        cached = { versions, diagnostics: checkFile(program, file) };
        cache.set(file.fileName, cached);
      }
      return cached.diagnostics;
    });
}

export function isInNodeModules(path: string): boolean {
  return path.includes('/node_modules/');
}

/** An internal field of source files. */
interface WithResolvedModules {
  readonly resolvedModules?: {
    forEach(use: (found: { resolvedModule?: Ts.ResolvedModuleFull | undefined }, name: string) => void): void;
  };
}

/** Lists `file` and its transitive imports. */
function listWithImports(program: Ts.Program, file: Ts.SourceFile): Ts.SourceFile[] {
  const files = new Set([file]);
  // Iterating a Set also visits the elements added meanwhile.
  for (const importer of files) {
    (importer as WithResolvedModules).resolvedModules?.forEach(({ resolvedModule }) => {
      const found = resolvedModule && program.getSourceFile(resolvedModule.resolvedFileName);
      if (found) files.add(found);
    });
  }
  return [...files];
}

function joinVersions(program: Ts.Program, file: Ts.SourceFile): string {
  return listWithImports(program, file)
    .map((imported) => `${imported.fileName} ${(imported as { version?: string }).version}`)
    .join('\n');
}
