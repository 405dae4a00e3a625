/* A test double of Canvas's gradebook import. It follows a reading of lib/gradebook_importer.rb. */
import { csvParse } from 'd3-dsv';

type Grades = Readonly<Record<string, number | undefined>>;

/** Returns an assignment's grades by id. A student without a row keeps theirs, and an empty cell clears it. */
export function importGradebook(grades: Grades, text: string, assignment: string): Grades {
  const rows = csvParse(text).filter(({ ID }) => ID);
  return {
    ...grades,
    ...Object.fromEntries(rows.map((row) => [row.ID, row[assignment] ? Number(row[assignment]) : undefined])),
  };
}
