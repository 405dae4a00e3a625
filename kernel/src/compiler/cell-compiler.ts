/**
 * tslab's converter, with what it leaves out: a cell's own syntax errors, structured diagnostics, source
 * maps, and the memory of what earlier cells declared.
 */
import { resolve } from 'node:path';
import type { Diagnostic } from '@tslab/typescript-for-tslab';
import { convertDiagnostics } from '../diagnostics/convert-diagnostics.js';
import { InterruptedError } from '../diagnostics/format-errors.js';
import { originalPosition, type Position } from '../diagnostics/source-map.js';
import { critical, isInterrupted } from '../interrupt/shared-state.js';
import { createLoader, type Loader } from '../modules/module-loader.js';
import { evictOldest } from '../util/evict-oldest.js';
import { CellDeclarations, exportAllDeclarations, findDeclarationLine } from './cell-declarations.js';
import { type CellDiagnostic, type CellSource, isCellFile, type Script } from './cell-source.js';
import { parseCell } from './cell-syntax.js';
import { defineDirname } from './define-dirname.js';
import { declareInferredFields } from './infer-class-fields.js';
import type { Converter, ConvertResult, Tslab } from './load-tslab.js';
import { stripExports } from './strip-exports.js';
import { AWAIT_OUTSIDE_ASYNC, findTopLevelAwaits } from './top-level-await.js';

/** It has something of what many cells have. */
const PRACTICE = `
const votes = [1, 2].map((by) => ({ by, yes: by > 1 }));
for (const { by } of votes) console.log(by.toFixed(1));
export { votes };`;

/** How many cells are remembered, to name them in errors. */
const REMEMBERED = 1000;

export class Compiler {
  readonly #tslab: Tslab;
  /** Undefined after it failed: it is made anew then. */
  #inner: Converter | undefined;
  readonly #scripts = new Map<string, Script>();
  readonly #cwd: string;
  readonly #loader: Loader;
  /** The files that the compiler takes for modules that cells defined, by tslab's `@module` comment. */
  readonly #modules = new Map<string, Parameters<Converter['addModule']>>();
  readonly #declared: CellDeclarations;
  readonly #history: (text: string) => readonly string[];
  #runs = 0;
  #cell: CellSource = { label: '', code: '' };
  /** What the last conversion found wrong; empty when nothing. */
  mistakes: readonly CellDiagnostic[] = [];

  /** `history` gives the cells with a text in them, also those before the kernel was started, the last first. */
  constructor(tslab: Tslab, cwd: string, history: (text: string) => readonly string[]) {
    this.#history = history;
    this.#tslab = tslab;
    this.#cwd = cwd;
    this.#declared = new CellDeclarations(tslab);
    this.#inner = tslab.createConverter();
    this.#loader = createLoader(tslab, cwd);
  }

  /** `require` for cells: it runs what the compiler finds. */
  get require(): NodeJS.Require {
    return this.#loader.require;
  }

  /** The same converter, for tslab's executor. */
  readonly converter: Converter = {
    convert: (_previous, code) => critical(() => this.#convert(code)),
    // tslab forgets the declarations of a cell that threw, though its variables are there: we do not.
    inspect: (_previous, code, position) =>
      critical(() => this.#ask((inner) => inner.inspect(this.#declared.for(code), code, position))),
    complete: (_previous, code, position) =>
      critical(() => this.#ask((inner) => inner.complete(this.#declared.for(code), code, position))),
    addModule: (name, code, meta) => critical(() => this.#addModule(name, code, meta)),
    close: () => this.#inner?.close(),
  };

  /** Converts a cell that nobody has typed, and forgets it: what has run often runs faster. */
  practise(turn: number): void {
    // A text that it knows would give it nothing to do.
    const code = `${PRACTICE} ${turn};`;
    critical(() => this.#ask((inner) => inner.convert(this.#declared.for(code), code)));
  }

  /** Names the cell that is converted next. */
  begin(label: string, code: string): void {
    this.#cell = { label, code };
    this.mistakes = [];
  }

  /** What the kernel ran under this name: a cell, or a module of the user's. */
  script(name: string): Script | undefined {
    return this.#scripts.get(name) ?? this.#loader.script(name);
  }

  /** Tells the compiler of a variable that no cell declares. */
  declare(name: string): void {
    const code = `let ${name}: any;`;
    this.#declared.add(code, `${this.#declared.for(code)}declare ${code}\n`);
  }

  /** What was typed, and where in it a place in a script is; undefined for code that no one typed. */
  typed(
    name: string,
    place: Position,
  ): { readonly source: CellSource; readonly place: Position } | undefined {
    const script = this.script(name);
    if (!script?.chain) return script && { source: script, place };
    const line = place.line - script.above;
    // Behind the last line stands tslab's wrapper.
    if (line >= script.lines) return undefined;
    const original = originalPosition(script.chain, { line, column: place.column });
    if (!original || original.line < script.prefix) return undefined;
    return { source: script, place: { line: original.line - script.prefix, column: original.column } };
  }

  /**
   * Asks tslab's converter. Where the compiler fails (at code that nests too deep, say), it is left with half
   * a program, and would fail at every cell from then on: the next question goes to a new one.
   */
  #ask<T>(question: (inner: Converter) => T, isRun = false): T {
    const { program } = this.#tslab;
    let answered = false;
    try {
      this.#inner ??= this.#renewed();
      program.refresh(isRun);
      const answer = question(this.#inner);
      answered = !program.failed;
      return answer;
    } finally {
      if (!answered) {
        this.#inner?.close();
        this.#inner = undefined;
      }
    }
  }

  #renewed(): Converter {
    const inner = this.#tslab.createConverter();
    for (const module of this.#modules.values()) inner.addModule(...module);
    return inner;
  }

  #addModule: Converter['addModule'] = (name, code, meta) => {
    const path = resolve(this.#cwd, `${name}.ts${meta?.jsx ? 'x' : ''}`);
    this.#modules.set(path.replaceAll('\\', '/'), [name, code, meta]);
    this.#loader.define(path, code);
    const diagnostics = this.#ask((inner) => inner.addModule(name, code, meta));
    this.mistakes = this.#mistakes(this.#tslab.program.diagnostics);
    return diagnostics;
  };

  #convert(typed: string): ConvertResult {
    this.#loader.begin();
    const { code: bare, mistakes } = stripExports(this.#tslab, typed);
    this.mistakes = mistakes;
    if (mistakes.length > 0) return { diagnostics: [STOP] };
    let code = bare;
    let compiled = this.#compile(code);
    if (this.mistakes.length > 0) {
      code = declareInferredFields(this.#tslab, bare, this.#tslab.program.diagnostics);
      if (code !== bare) compiled = this.#compile(code);
    }
    const { result, awaits } = compiled;
    // tslab does not tell of mistakes above the notebook's folder, and would have the cell run.
    if (this.mistakes.length > 0) return { diagnostics: [STOP] };
    if (isInterrupted()) throw new InterruptedError();
    for (const path of this.#tslab.program.modules) this.#loader.prepare(path);
    this.#declared.add(code, result.declOutput ?? '');
    if (result.output === undefined) return result;
    this.#runs += 1;
    const name = `quorumlab-cell-${this.#runs}`;
    const chain = this.#tslab.mapOf(result.output);
    this.#remember(name, {
      ...this.#cell,
      chain,
      above: 1,
      lines: result.output.split('\n').length,
      prefix: 1,
    });
    const { lastExpressionVar: _, ...rest } = result;
    // The wrapper tslab puts before the output gets a line of its own, so that columns stay right.
    const above = defineDirname(result.output);
    return {
      ...rest,
      hasToplevelAwait: awaits.size > 0,
      // By its map, which it has here, a debugger tells a cell from other scripts.
      output: `${above}\n${result.output}\n//# sourceMappingURL=${name}\n//# sourceURL=${name}`,
    };
  }

  #compile(code: string): { result: ConvertResult; awaits: ReadonlySet<number> } {
    const whole = exportAllDeclarations(this.#tslab, code);
    const result = this.#ask((inner) => inner.convert(this.#declared.for(code), whole), true);
    const awaits = findTopLevelAwaits(this.#tslab.ts, parseCell(this.#tslab, code));
    this.mistakes = this.#mistakes(this.#tslab.program.diagnostics, awaits);
    return { result, awaits };
  }

  /** `awaits` are those of the cell itself, which are right. */
  #mistakes(diagnostics: readonly Diagnostic[], awaits: ReadonlySet<number> = new Set()): CellDiagnostic[] {
    const isTolerated = ({ code, file, start }: Diagnostic): boolean =>
      code === AWAIT_OUTSIDE_ASYNC &&
      file !== undefined &&
      isCellFile(file.fileName) &&
      awaits.has(start ?? 0);
    return convertDiagnostics(
      diagnostics.filter((diagnostic) => !isTolerated(diagnostic)),
      {
        ts: this.#tslab.ts,
        cwd: this.#cwd,
        prefixOf: (file) => (isCellFile(file) || this.#modules.has(file) ? 1 : 0),
        lookedFor: this.#tslab.program.lookedFor,
        declaring: (name) => {
          for (const code of this.#history(name)) {
            const line = findDeclarationLine(this.#tslab, code, name);
            if (line !== undefined) return line;
          }
          return undefined;
        },
      },
    );
  }

  #remember(name: string, script: Script): void {
    evictOldest(this.#scripts, REMEMBERED);
    this.#scripts.set(name, script);
  }
}

/** Tells tslab's executor not to run the cell. What is wrong with it is in `mistakes`. */
const STOP: ConvertResult['diagnostics'][number] = {
  start: { offset: 0, line: 0, character: 0 },
  end: { offset: 0, line: 0, character: 0 },
  messageText: '',
  category: 1,
  code: 0,
};
