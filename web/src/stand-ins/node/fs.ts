/** A read-only file system with the one folder that the library reads: `data/`, embedded by the build. */
import files from 'site:data';

const nameIn = (path: string | URL): string => String(path).replace(/^.*\//, '');

export function readFileSync(path: string | URL): string {
  const text = files[nameIn(path)];
  if (text !== undefined) return text;
  throw new Error(
    `'${path}' cannot be read: the site has no file system. Use a local installation to read files.`,
  );
}

export function readdirSync(): string[] {
  return Object.keys(files);
}

export const existsSync = (): boolean => false;

export function statSync(): never {
  throw new Error(
    'the site loads only the built-in sweeps, by name; download the file and load it in a local notebook',
  );
}
