import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Formats a location such as `lease.ts:12`. The path is relative if the file is under the working directory. */
export function formatFileLocation(url: string, line?: number): string {
  const path = fileURLToPath(url);
  const relativePath = relative(process.cwd(), path);
  return `${relativePath.startsWith('..') ? path : relativePath}${line === undefined ? '' : `:${line}`}`;
}

/** Formats the location of the first line that matches, or only the file if none does. */
export function locateLine(url: string, pattern: RegExp): string {
  const line = readFileSync(fileURLToPath(url), 'utf8')
    .split('\n')
    .findIndex((text) => pattern.test(text));
  return formatFileLocation(url, line === -1 ? undefined : line + 1);
}
