import { csvParseRows } from 'd3-dsv';
import { ArgumentError } from '../util/errors.js';

/**
 * The students' e-mail addresses, from a list of the class as Moodle writes it: `First name,Last name,Email address`, in any language, and
 * with whatever other columns.
 *
 * @param name of the file, for errors
 * @returns by what a student may be called: any cell of the row, or two that stand side by side. A name that two have is nobody's.
 * @throws ArgumentError where no column has addresses
 */
export function parseEmailAddresses(text: string, name: string): (student: string) => string | null {
  const [header = [], ...rows] = csvParseRows(text.replace(/^\ufeff/, ''));
  const column = header.findIndex(
    (_, i) => rows.length > 0 && rows.every((row) => /^[^@\s]+@[^@\s]+$/.test(row[i]?.trim() ?? '')),
  );
  if (column === -1) {
    throw new ArgumentError(
      `${name} must be a .csv file with a row for each student, and their e-mail addresses in a column.`,
    );
  }
  const found = new Map<string, string | null>();
  for (const row of rows) {
    const address = (row[column] as string).trim();
    const pairs = row.slice(1).flatMap((cell, i) => [`${row[i]} ${cell}`, `${cell} ${row[i]}`]);
    for (const called of new Set([...row, ...pairs].map(plain)))
      found.set(called, found.has(called) ? null : address);
  }
  return (student) => found.get(plain(student)) ?? null;
}

const plain = (name: string): string => name.normalize('NFC').trim().toLowerCase().replace(/\s+/g, ' ');
