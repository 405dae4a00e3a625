import { ArgumentError } from '../util/errors.js';

/** A notebook as it was last saved. */
export interface SavedNotebook {
  readonly file: string;
  readonly bytes: Uint8Array;
}

/** The notebooks in this one's folder, by name. On the site the page is asked for them. */
export async function notebooksHere(): Promise<readonly SavedNotebook[]> {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs === undefined)
    throw new ArgumentError('Notebooks are read from the disk, so myPoints works in Node only.');
  const files = fs.readdirSync('.').filter((file) => file.endsWith('.ipynb'));
  return files.sort().map((file) => ({ file, bytes: fs.readFileSync(file) }));
}
