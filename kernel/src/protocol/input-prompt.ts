/** The global `prompt()`, as in browsers and Deno: asks the user for a line of input. */
import { InterruptedError } from '../diagnostics/format-errors.js';

export interface InputChannel {
  /** Whether the client that sent the cell accepts input requests. */
  readonly allowed: boolean;
  /** Blocks until the user answers. Returns null if the user interrupts. */
  ask(question: string): string | null;
}

export class NoInputError extends Error {
  override readonly name = 'NoInputError';
}

/** `getChannel` returns the channel of the calling code's cell, if that cell is still running. */
export function installPrompt(getChannel: () => InputChannel | undefined, interrupt: () => void): void {
  const prompt = (question: unknown = 'Prompt', fallback?: unknown): string => {
    const cell = getChannel();
    if (!cell)
      throw new NoInputError(
        'prompt() was called after its cell ended. Await the code that calls it, so that the cell is still running.',
      );
    if (!cell.allowed) {
      throw new NoInputError(
        'prompt() is not available, because the program running this notebook does not accept input. ' +
          'Open the notebook in JupyterLab, or write the value into the cell.',
      );
    }
    const answer = cell.ask(`${question}${fallback === undefined ? '' : ` [${fallback}]`} `);
    if (answer === null) {
      interrupt();
      throw new InterruptedError();
    }
    return answer === '' && fallback !== undefined ? String(fallback) : answer;
  };
  Object.defineProperty(globalThis, 'prompt', { value: prompt, configurable: true, writable: true });
}
