import { formatCsv } from '../../sweep-files/format-csv.js';
import { ArgumentError } from '../../util/errors.js';
import type { FigureParts } from '../core/figure-types.js';

/**
 * The numbers behind a figure: a header, then a line for each row. Numbers are written with as many digits as
 * it takes to read the very same number back; what is missing is empty.
 *
 * @throws ArgumentError for a figure that has no numbers
 */
export function formatFigureCsv({ name, rows }: FigureParts): string {
  if (rows.length === 0) {
    throw new ArgumentError(`Figure '${name}' has no numbers, so there is no CSV file to write.`);
  }
  return formatCsv(rows);
}
