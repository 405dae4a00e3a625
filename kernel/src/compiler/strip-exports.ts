/**
 * Handles `export` in cells. Later cells see all declarations anyway, so the keyword is ignored on a declaration.
 * Other forms of export are errors.
 */
import type { Modifier, Statement } from '@tslab/typescript-for-tslab';
import { type CellDiagnostic, PREFIX } from './cell-source.js';
import { parseCell, positionInCell } from './cell-syntax.js';
import type { Tslab } from './load-tslab.js';

const NO_EXPORTS =
  'This export is not supported in a cell. Later cells can already use everything that it declares.';

/** Replaces redundant `export` keywords with spaces, and reports the unsupported ones. */
export function stripExports(
  tslab: Tslab,
  code: string,
): { readonly code: string; readonly diagnostics: readonly CellDiagnostic[] } {
  const diagnostics: CellDiagnostic[] = [];
  if (!/\bexport\b/.test(code)) return { code, diagnostics };
  const { ts } = tslab;
  const source = parseCell(tslab, code);
  let blanked = source.text;
  // Spaces preserve the positions of the remaining code.
  const blank = (start: number, end: number): void => {
    blanked = blanked.slice(0, start) + ' '.repeat(end - start) + blanked.slice(end);
  };
  for (const statement of source.statements) {
    const details = suggestReplacement(statement);
    if (details) {
      const start = positionInCell(source, statement.getStart(source));
      diagnostics.push({
        message: NO_EXPORTS,
        details: [details],
        start,
        end: positionInCell(source, statement.end),
      });
    }
    for (const keyword of exportKeywords(statement)) blank(keyword.getStart(source), keyword.end);
  }
  return { code: blanked.slice(PREFIX.length), diagnostics };

  /** Suggests a replacement if `statement` is an unsupported export. */
  function suggestReplacement(statement: Statement): string | undefined {
    if (ts.isExportDeclaration(statement)) {
      if (statement.moduleSpecifier) return 'Write import instead of export.';
      const { exportClause } = statement;
      // `export {}` is a common way to mark a file as a module.
      const names = exportClause && ts.isNamedExports(exportClause) ? exportClause.elements : undefined;
      if (names?.length === 0) return undefined;
      const other = names?.find(({ propertyName }) => propertyName !== undefined);
      return other
        ? `Write const ${other.name.text} = ${other.propertyName?.text}; instead.`
        : 'Remove this statement.';
    }
    const isDefault = exportKeywords(statement).some(({ kind }) => kind === ts.SyntaxKind.DefaultKeyword);
    const isNamed = (statement as { name?: unknown }).name !== undefined;
    return ts.isExportAssignment(statement) || (isDefault && !isNamed)
      ? 'Give the value a name instead: const name = …'
      : undefined;
  }

  function exportKeywords(statement: Statement): Modifier[] {
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
    return (modifiers ?? []).filter(
      ({ kind }) => kind === ts.SyntaxKind.ExportKeyword || kind === ts.SyntaxKind.DefaultKeyword,
    );
  }
}
