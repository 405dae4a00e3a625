/** What the compiler found wrong, as errors show it: where it is in what was typed, and what to do. */
import { dirname } from 'node:path';
import type * as Ts from '@tslab/typescript-for-tslab';
import { mentionsSuperseded, restoreNames } from '../compiler/cell-declarations.js';
import { type CellDiagnostic, isCellFile } from '../compiler/cell-source.js';
import { shortenPackageUrls } from '../compiler/watch-program.js';
import { relativeLabel } from '../modules/resolve-local-file.js';
import { adviseOnReadonly } from './readonly-array-hints.js';
import type { Position } from './source-map.js';
import { suggestImports } from './suggest-imports.js';
import { adviseOnDiagnostic } from './type-error-hints.js';

const DECLARED_AGAIN = 'The type has been declared again since: run the cells again, too, that use it.';

/** Where diagnostics come from. */
export interface DiagnosticContext {
  readonly ts: typeof Ts;
  readonly cwd: string;
  /** How many lines the compiler was given before the text of a file. */
  prefixOf(fileName: string): number;
  /** The files that were looked for when an import was not found. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
  /** The line of an earlier cell that declares a name. */
  declaring(name: string): string | undefined;
}

/** Mistakes from `diagnostics`; those at the same place are told as one. */
export function convertDiagnostics(
  diagnostics: readonly Ts.Diagnostic[],
  origin: DiagnosticContext,
): CellDiagnostic[] {
  const mistakes: (CellDiagnostic & { readonly details: string[] })[] = [];
  for (const diagnostic of diagnostics) {
    const mistake = mistakeOf(diagnostic, origin);
    if (!mistake) continue;
    const last = mistakes.at(-1);
    if (last && last.file === mistake.file && samePlace(last.start, mistake.start)) {
      const more = [mistake.message, ...mistake.details];
      last.details.push(...more.filter((text) => text !== last.message && !last.details.includes(text)));
    } else mistakes.push({ ...mistake, details: [...mistake.details] });
  }
  return mistakes;
}

function mistakeOf(diagnostic: Ts.Diagnostic, origin: DiagnosticContext): CellDiagnostic | undefined {
  const { file, start = 0, length = 0 } = diagnostic;
  // About the options, which are ours.
  if (!file) return undefined;
  const prefix = origin.prefixOf(file.fileName);
  const place = (offset: number): Position => {
    const { line, character } = file.getLineAndCharacterOfPosition(offset);
    return { line: line - prefix, column: character };
  };
  const found = { start: place(start), end: place(start + length) };
  const told = messages(diagnostic.messageText);
  const [message = '', ...details] = told.map(restoreNames);
  if (told.some(mentionsSuperseded)) details.push(DECLARED_AGAIN);
  const advice =
    adviseOnReadonly(origin.ts, diagnostic, message, details) ??
    adviseOnDiagnostic(diagnostic.code, message, {
      isCell: isCellFile(file.fileName),
      importer: (specifier) => ({
        folder: dirname(file.fileName),
        lookedFor: origin.lookedFor(specifier, file.fileName),
        nearest: (name, names) => spellings(origin.ts).getSpellingSuggestion(name, names, (other) => other),
      }),
      label: (path) => relativeLabel(path, origin.cwd),
      importsOf: (name) => suggestImports(origin.ts, name),
      declaring: origin.declaring,
    });
  const text = { message: advice?.message ?? message, details: advice?.details ?? details };
  if (isCellFile(file.fileName)) return { ...text, ...found };
  const code = file.text.split('\n').slice(prefix).join('\n');
  return { ...text, ...found, file: relativeLabel(file.fileName, origin.cwd), code };
}

/** How the compiler finds what it asks `Did you mean …?` of. */
function spellings(ts: typeof Ts): {
  getSpellingSuggestion(
    name: string,
    names: readonly string[],
    nameOf: (name: string) => string,
  ): string | undefined;
} {
  return ts as never;
}

/** A chain of messages, each the reason for the one before. */
function messages(text: string | Ts.DiagnosticMessageChain): string[] {
  if (typeof text === 'string') return [shortenPackageUrls(text)];
  return [shortenPackageUrls(text.messageText), ...(text.next ?? []).flatMap(messages)];
}

function samePlace(one: Position, other: Position): boolean {
  return one.line === other.line && one.column === other.column;
}
