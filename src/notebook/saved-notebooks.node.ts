import { ArgumentError } from '../util/arguments/errors.js';

/** A notebook as it was last saved. */
export interface SavedNotebook {
  readonly file: string;
  readonly bytes: Uint8Array;
}

/** Reads the notebooks of the current folder, sorted by name. The website replaces this module. */
export async function readSavedNotebooks(): Promise<readonly SavedNotebook[]> {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs === undefined)
    throw new ArgumentError('myPoints reads notebooks from disk, so it only works in Node.js.');
  const files = fs.readdirSync('.').filter((file) => file.endsWith('.ipynb'));
  return files.sort().map((file) => ({ file, bytes: fs.readFileSync(file) }));
}
