/** Typesets the sheets and the key of `quorumlab course exam`. All text reaches `exam.typ` as JSON, never as markup. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeMissingGlyphs, findFallbackFonts } from '../font-fallback.js';
import { checkNode } from '../node-version.js';
import { cleanText, PAPERS, type Paper } from './document-model.js';
import { compile, createCompiler } from './pdf.js';

checkNode();

export interface ExamOptions {
  readonly name: string;
  readonly paper: Paper;
  /** Whether each page of a sheet has a line for the student's name. */
  readonly asksName: boolean;
}

/** Writes PDF files from the library's `ExamSheet` and `ExamKey`. */
export interface ExamWriter {
  /** Starts each sheet on an odd page. */
  writeSheets(sheets: readonly object[]): Uint8Array;
  writeKeys(keys: readonly object[]): Uint8Array;
  /** Lists the warnings about everything written so far. */
  listWarnings(): string[];
}

export function createExamWriter({ name, paper, asksName }: ExamOptions): ExamWriter {
  const template = readFileSync(join(import.meta.dirname, 'exam.typ'), 'utf8');
  const compiler = createCompiler();
  const characters = new Set<string>();

  function typeset(layout: 'sheets' | 'keys', copies: readonly object[]): Uint8Array {
    const exam = JSON.stringify({ name, asksName, ...PAPERS[paper], copies }, (_, value) =>
      typeof value === 'string' ? cleanText(value) : value,
    );
    for (const character of exam) characters.add(character);
    const pdf = compile(compiler, `${template}\n#${layout}()`, { exam });
    compiler.evictCache(2);
    return pdf;
  }

  return {
    writeSheets: (sheets) => typeset('sheets', sheets),
    writeKeys: (keys) => typeset('keys', keys),
    listWarnings() {
      const { missing } = findFallbackFonts([...characters].join(''));
      return missing.length > 0 ? [describeMissingGlyphs(missing)] : [];
    },
  };
}
