/**
 * Lets one type checker check cell after cell. To make a program and its checker takes longer than to check a cell, and a new checker
 * has to work out the types of all libraries again.
 *
 * Two files differ from cell to cell: the cell, and the declarations of earlier ones. Both are modules that nothing imports. So
 * the checker can take new ones as further files, as long as they bring no other file and declare nothing global.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isCellFile } from './cell-source.js';
import type { WithResolvedModules } from './check-modules.js';
import { bindFile, rootFile } from './source-files.js';

type Builder = Ts.BuilderProgram;
type Host = Ts.WatchCompilerHost<Builder>;

/** A checker keeps all that it has checked: it is replaced after so many cells. */
const MOST_CELLS = 40;

/** These find too much, as in comments. That only costs time. */
const GLOBAL = /\b(?:global|module)\b|<reference\b/;
const IMPORTS = /\bimport\b|\bfrom\s*['"/]/;
/** The modules that declarations name, as the compiler writes them. */
const SPECIFIERS = /(?<=\b(?:from |import[ (]|require\())(["']).*?(?<!\\)\1/g;

/** Whether a cell surely brings no other file, and declares nothing global. */
export const isSelfContained = (code: string): boolean => !GLOBAL.test(code) && !IMPORTS.test(code);

const isEarlier = (fileName: string): boolean => fileName.endsWith('/__prev__.d.ts');
const specifiersIn = (text: string): string => [...new Set(text.match(SPECIFIERS))].sort().join();

/** What the compiler keeps to itself. */
interface Checker {
  getDiagnostics(file: Ts.SourceFile): readonly Ts.Diagnostic[];
}
type File = Ts.SourceFile & WithResolvedModules;

export class SameChecker {
  readonly #ts: typeof Ts;
  readonly #host: Host;
  /** The program whose checker may go on, with the last cell; and how many cells it was given. */
  #last: Builder | undefined;
  #cells = 0;

  constructor(ts: typeof Ts, host: Host) {
    this.#ts = ts;
    this.#host = host;
    const { watchFile } = host;
    host.watchFile = (path, onNews, ...rest) => {
      const forgetting: Ts.FileWatcherCallback = (...news) => {
        this.forget();
        onNews(...news);
      };
      return watchFile(path, isCellFile(path) || isEarlier(path) ? onNews : forgetting, ...rest);
    };
  }

  /** Goes on with the checker of a program that was just made. */
  keep(builder: Builder): void {
    this.#last = builder;
    this.#cells = 0;
  }

  forget(): void {
    this.#last = undefined;
  }

  /** The last program with the present cell in it; undefined where a new one is needed. */
  next(): Builder | undefined {
    const last = this.#last;
    if (!last || this.#cells >= MOST_CELLS) return undefined;
    const program = last.getProgram();
    const cell = rootFile(last, isCellFile) as File;
    const earlier = rootFile(last, isEarlier) as File;
    const code = this.#host.readFile(cell.fileName) ?? '';
    const declared = this.#host.readFile(earlier.fileName) ?? '';
    if (![cell.text, code].every(isSelfContained) || GLOBAL.test(earlier.text + declared)) return undefined;
    if (code === cell.text && declared === earlier.text) return last;
    if (specifiersIn(declared) !== specifiersIn(earlier.text)) return undefined;
    // It keeps its complaints by the name of the file, also those that a comment silences.
    if ((program.getTypeChecker() as unknown as Checker).getDiagnostics(cell).length > 0) return undefined;
    this.#cells += 1;
    const files = [this.#inPlaceOf(cell, code, program), this.#inPlaceOf(earlier, declared, program)];
    this.#last = {
      ...last,
      getSourceFile: (name) => files.find(({ fileName }) => fileName === name) ?? program.getSourceFile(name),
    };
    return this.#last;
  }

  #inPlaceOf({ fileName, languageVersion, resolvedModules }: File, text: string, program: Ts.Program): File {
    // A program remembers its verdict on a file by the path.
    const path = `${fileName}${this.#cells}`;
    const file = Object.assign(this.#ts.createSourceFile(fileName, text, languageVersion), {
      path,
      resolvedPath: path,
      originalFileName: fileName,
      imports: [],
      moduleAugmentations: [],
      ...(resolvedModules && { resolvedModules }),
    });
    bindFile(this.#ts, file, program.getCompilerOptions());
    return file;
  }
}
