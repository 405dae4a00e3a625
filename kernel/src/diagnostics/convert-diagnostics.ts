/** Converts the compiler's diagnostics to positions in the user's source, and adds hints. */
import { dirname } from 'node:path';
import { mentionsSuperseded, restoreNames } from '../compiler/cell-declarations.js';
import { type CellDiagnostic, isCellFile } from '../compiler/cell-source.js';
import { shortenPackageUrls } from '../compiler/patch-tslab-program.js';
import { suggestSpelling, type Ts } from '../compiler/typescript-api.js';
import { relativeLabel } from '../modules/resolve-local-file.js';
import { ADVICE } from './habits/find-habits.js';
import { breakAdvice } from './habits/habit.js';
import { LibraryAdvisor } from './library/library-advisor.js';
import { mergeUnknownNames } from './merge-unknown-names.js';
import { suggestOlderForm } from './newer-typescript-hints.js';
import type { Position } from './source-map.js';
import { suggestImports } from './suggest-imports.js';
import {
  adviseOnDiagnostic,
  adviseOnReadonly,
  adviseOnUndefined,
  type EarlierDeclaration,
  type HintContext,
  suggestOtherMeaning,
} from './type-error-hints.js';

const REDECLARED = 'This type was redeclared after the value was created. Rerun the cells that use it.';

export interface DiagnosticContext {
  readonly ts: typeof Ts;
  /** The program in which the diagnostics were found. */
  readonly program: Ts.Program | undefined;
  readonly cwd: string;
  /** Returns how many generated lines precede the source of a file. */
  prefixOf(fileName: string): number;
  /** Returns the paths that were tried for an unresolved import. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
  /** Finds the declaration of `name` in the cell history. */
  declaring(name: string): EarlierDeclaration | undefined;
}

/** Converts `diagnostics`, merging those at the same position and those about unknown names. */
export function convertDiagnostics(
  diagnostics: readonly Ts.Diagnostic[],
  context: DiagnosticContext,
): CellDiagnostic[] {
  const converted: (CellDiagnostic & { readonly details: string[] })[] = [];
  const advisor = context.program && new LibraryAdvisor(context.ts, context.program);
  for (const diagnostic of diagnostics) {
    const current = convertDiagnostic(diagnostic, context, advisor);
    if (!current) continue;
    const last = converted.at(-1);
    if (last && last.file === current.file && isSamePosition(last.start, current.start)) {
      const more = [current.message, ...current.details];
      last.details.push(...more.filter((text) => text !== last.message && !last.details.includes(text)));
    } else converted.push({ ...current, details: [...current.details] });
  }
  return mergeUnknownNames(converted, (name) => suggestImports(context.ts, name));
}

/** Formats advice about code that runs. */
export function formatWarnings(warnings: readonly Ts.Diagnostic[], context: DiagnosticContext): string {
  return warnings
    .flatMap((warning) => convertDiagnostic(warning, context) ?? [])
    .map(({ message, start, file }) => {
      // Code and proper names keep their capitals.
      const clause = message.replace(
        /^(An?|The|This|Only|Two|Arrays|Objects|Sets|Brackets|Several|Comparisons) /,
        (word) => word.toLowerCase(),
      );
      return `Warning: in ${file === undefined ? '' : `${file}, `}line ${start.line + 1}, ${breakAdvice(clause)}\n`;
    })
    .join('');
}

function convertDiagnostic(
  diagnostic: Ts.Diagnostic,
  context: DiagnosticContext,
  advisor?: LibraryAdvisor,
): CellDiagnostic | undefined {
  const { file, start = 0, length = 0 } = diagnostic;
  // Diagnostics without a file concern our compiler options.
  if (!file) return undefined;
  const prefix = context.prefixOf(file.fileName);
  const place = (offset: number): Position => {
    const { line, character } = file.getLineAndCharacterOfPosition(offset);
    return { line: line - prefix, column: character };
  };
  const found = { start: place(start), end: place(start + length) };
  const chain = flattenMessages(diagnostic.messageText);
  const [message = '', ...reasons] = chain.map(restoreNames);
  const olderForm = suggestOlderForm(diagnostic, chain.join(' '));
  const remedies = [
    ...(chain.some(mentionsSuperseded) ? [REDECLARED] : []),
    ...(olderForm.length > 0 ? olderForm : adviseOnUndefined(chain.join(' '))),
  ];
  const details = [...reasons, ...remedies];
  const hints: HintContext = {
    isCell: isCellFile(file.fileName),
    importer: (specifier) => ({
      folder: dirname(file.fileName),
      lookedFor: context.lookedFor(specifier, file.fileName),
      nearest: (name, names) => suggestSpelling(context.ts, name, names),
    }),
    label: (path) => relativeLabel(path, context.cwd),
    importsOf: (name) => suggestImports(context.ts, name),
    declaring: context.declaring,
  };
  const isAdvice = diagnostic.code === ADVICE;
  const general = isAdvice
    ? { message, details: [...details, ...suggestOtherMeaning(message, hints)] }
    : (adviseOnReadonly(context.ts, diagnostic, message, details) ??
      adviseOnDiagnostic(diagnostic.code, message, hints) ?? { message, details });
  const advice = advisor ? advisor.advise(diagnostic, general, remedies.length > 0) : general;
  if (!advice) return undefined;
  const text = { ...advice, ...(isAdvice && { isAdvice }) };
  if (isCellFile(file.fileName)) return { ...text, ...found };
  const code = file.text.split('\n').slice(prefix).join('\n');
  return { ...text, ...found, file: relativeLabel(file.fileName, context.cwd), code };
}

/** Flattens a message chain, in which each message explains the previous one. */
function flattenMessages(text: string | Ts.DiagnosticMessageChain): string[] {
  if (typeof text === 'string') return [shortenPackageUrls(text)];
  return [shortenPackageUrls(text.messageText), ...(text.next ?? []).flatMap(flattenMessages)];
}

function isSamePosition(one: Position, other: Position): boolean {
  return one.line === other.line && one.column === other.column;
}
