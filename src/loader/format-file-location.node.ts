import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A place in a file as people and editors read it: `lease.ts:12`, from the working directory where it lies below that. */
export function formatFileLocation(url: string, line?: number): string {
  const path = fileURLToPath(url);
  const near = relative(process.cwd(), path);
  return `${near.startsWith('..') ? path : near}${line === undefined ? '' : `:${line}`}`;
}

/** The place of the first line that looks so; the file alone where none does. */
export function locateLine(url: string, looks: RegExp): string {
  const line = readFileSync(fileURLToPath(url), 'utf8')
    .split('\n')
    .findIndex((text) => looks.test(text));
  return formatFileLocation(url, line === -1 ? undefined : line + 1);
}
