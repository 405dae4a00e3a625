import { formatCsv } from '../../sweep-files/format-csv.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { FigureParts } from '../core/figure-types.js';

/**
 * Formats a figure's rows as CSV. Numbers keep all their digits, and missing values are empty.
 *
 * @throws ArgumentError if the figure has no rows
 */
export function formatFigureCsv({ name, rows }: FigureParts): string {
  if (rows.length === 0) {
    throw new ArgumentError(
      `Figure '${name}' has no data rows, so it cannot be saved as CSV. Choose another format.`,
    );
  }
  return formatCsv(rows);
}
