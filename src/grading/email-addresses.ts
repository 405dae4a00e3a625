import { csvParseRows } from 'd3-dsv';
import { ArgumentError } from '../util/errors.js';

/**
 * Parses a class list as Moodle exports it: `First name,Last name,Email address`, in any language and with any other
 * columns.
 *
 * @param name the file's name, for errors
 * @returns a lookup by any cell of a student's row, or by two adjacent cells. It returns null for an unknown or
 * ambiguous name.
 * @throws ArgumentError if no column contains addresses
 */
export function parseEmailAddresses(text: string, name: string): (student: string) => string | null {
  const [header = [], ...rows] = csvParseRows(text.replace(/^\ufeff/, ''));
  const column = header.findIndex(
    (_, i) => rows.length > 0 && rows.every((row) => /^[^@\s]+@[^@\s]+$/.test(row[i]?.trim() ?? '')),
  );
  if (column === -1) {
    throw new ArgumentError(
      `${name} must be a .csv file with one row per student and a column of email addresses.`,
    );
  }
  const addresses = new Map<string, string | null>();
  for (const row of rows) {
    const address = (row[column] as string).trim();
    const pairs = row.slice(1).flatMap((cell, i) => [`${row[i]} ${cell}`, `${cell} ${row[i]}`]);
    for (const key of new Set([...row, ...pairs].map(normalizeName)))
      addresses.set(key, addresses.has(key) ? null : address);
  }
  return (student) => addresses.get(normalizeName(student)) ?? null;
}

const normalizeName = (name: string): string =>
  name.normalize('NFC').trim().toLowerCase().replace(/\s+/g, ' ');
