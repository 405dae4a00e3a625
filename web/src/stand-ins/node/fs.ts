/** A read-only file system. URLs name the files of `data/`, which the build embeds. Paths name the reader's files. */
import files from 'site:data';
import { requestFile } from '../../worker/request-file.js';

export function readFileSync(path: string | URL, encoding?: 'utf8'): string | Uint8Array {
  if (typeof path === 'string' && encoding === undefined) return requestFile(path);
  const text = files[String(path).replace(/^.*\//, '')];
  if (text !== undefined) return text;
  throw new Error(`'${path}' cannot be read on the site. Use a local installation.`);
}

export function readdirSync(): string[] {
  return Object.keys(files);
}

export function existsSync(path: string): boolean {
  try {
    requestFile(path);
    return true;
  } catch {
    return false;
  }
}

export const statSync = (path: string) => ({ size: requestFile(path).length, isFile: () => true });
