/** Runs lines of a cell above for the requested cell, which shows only their warnings and errors. */
import type { CellRunner } from '../compiler/cell-runner.js';
import type { HiddenRun, SuppliedLines } from '../contract.js';
import { type CellError, interrupted, plainError } from '../diagnostics/format-errors.js';
import { getUserFrames } from '../diagnostics/stack-traces.js';
import { withOutput } from '../output/capture-streams.js';
import { CellOutput, type StreamName } from '../output/output-queue.js';

/** The name differs from the cause's, because the grader takes a saved TypeScriptError for a fault of its cell. */
export const createPrerequisiteError = (message: string): CellError =>
  plainError('PrerequisiteError', message);

export class SuppliedRun implements HiddenRun {
  readonly output: CellOutput;
  readonly #lines: SuppliedLines;
  #hasStarted = false;
  #refusal: string | undefined;

  /** @param visible the output of the requested cell */
  constructor(lines: SuppliedLines, visible: CellOutput) {
    this.#lines = lines;
    this.output = new HiddenOutput((text) => {
      // The compiler's warnings name their lines.
      const place = this.#hasStarted ? this.#locate() : lines.label;
      visible.write('stderr', `From ${place}:\n${text}`);
    }, visible);
  }

  /** Returns the error that the requested cell must show instead of running, if any. */
  async run(runner: CellRunner): Promise<CellError | undefined> {
    const { code, source, label, names, record } = this.#lines;
    const onStart = (): void => {
      this.#hasStarted = true;
    };
    const outcome = await withOutput(this.output, () =>
      runner.run({ code, label, whole: source }, { onStart }),
    );
    this.output.abandon();
    // The lines may have caught the refusal.
    const hasFinished = outcome.ok && this.#refusal === undefined;
    if (this.#hasStarted) record(hasFinished);
    if (this.#hasStarted && !hasFinished) runner.scope.discard(names);
    if (this.#refusal !== undefined) return createPrerequisiteError(this.#refusal);
    if (outcome.ok) return undefined;
    if (outcome.error === interrupted) return interrupted;
    const error = createPrerequisiteError(
      `This cell needs ${this.#describeLines()}, where an error occurred. Run that cell, and correct it if it fails.`,
    );
    return { ...error, traceback: [...error.traceback, ...outcome.error.traceback] };
  }

  refuse(action: string): never {
    this.#refusal ??= `This cell needs ${this.#locate()}, which ${action}. Run that cell yourself, and then this one.`;
    throw new Error(this.#refusal);
  }

  /** Describes the running line, or all the lines if the stack does not show it. */
  #locate(): string {
    const { code, label } = this.#lines;
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = Number.POSITIVE_INFINITY;
    const probe = new Error();
    Error.stackTraceLimit = stackTraceLimit;
    const frame = getUserFrames(probe).findLast(({ source }) => source.code === code);
    return frame ? `line ${frame.place.line + 1} of ${label}` : this.#describeLines();
  }

  #describeLines(): string {
    const { code, label } = this.#lines;
    const numbers = code.split('\n').flatMap((line, index) => (line.trim() === '' ? [] : index + 1));
    return `${numbers.length > 1 ? `lines ${numbers[0]} to` : 'line'} ${numbers.at(-1)} of ${label}`;
  }
}

class HiddenOutput extends CellOutput {
  readonly #warn: (text: string) => void;

  constructor(warn: (text: string) => void, visible: CellOutput) {
    // Comm messages keep the front end in sync.
    super((type, ...rest) => {
      if (type.startsWith('comm_')) visible.message(type, ...rest);
    });
    this.#warn = warn;
  }

  override write(name: StreamName, text: string): void {
    if (name === 'stderr') this.#warn(text);
  }
}
