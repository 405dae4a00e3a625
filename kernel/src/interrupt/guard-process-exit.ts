/** Stops `process.exit` in a cell or library from ending the kernel and losing all variables. */
import { owningCell } from '../output/capture-streams.js';

export class ExitError extends Error {
  override readonly name = 'ExitError';
}

export function guardProcessExit(): void {
  const { exit } = process;
  process.exit = (code) => {
    if (!owningCell()) return exit.call(process, code);
    throw new ExitError(
      'process.exit() is disabled in cells, because it would end the kernel and lose all variables. ' +
        'To stop a cell, throw an error. To stop the kernel, use the Kernel menu.',
    );
  };
}
