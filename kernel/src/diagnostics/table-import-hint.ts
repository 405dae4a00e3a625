import { quoteString } from '../util/quote-string.js';

/** Says how to read a table that a cell tries to import. Returns undefined for any other specifier. */
export function adviseOnTableImport(specifier: string): { message: string; details: string[] } | undefined {
  if (!/\.[ct]sv$/i.test(specifier)) return undefined;
  return {
    message: `'${specifier}' is a table, and cannot be imported. Read it with readRows.`,
    details: [
      `Write: import { readRows } from 'quorumlab'; const rows = readRows(${quoteString(specifier)});`,
    ],
  };
}
