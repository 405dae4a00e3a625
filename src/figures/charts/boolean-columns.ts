import { distinct } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';

/**
 * Refuses a formula that compares a boolean with 'true' or 'false', which never holds. Such a formula tells the two words apart, but
 * not the two booleans.
 *
 * @throws ArgumentError with the test to write instead
 */
export function refuseWordTests<Row extends object>(
  rows: readonly Row[],
  formula: (row: Row) => unknown,
): void {
  const columns = distinct(
    rows.flatMap((row) => Object.keys(row).filter((name) => typeof Reflect.get(row, name) === 'boolean')),
  );
  const evaluate = (row: Row): string | undefined => {
    try {
      return JSON.stringify(runMuted(() => formula(row)));
    } catch {
      // The chart reports the errors of a formula.
      return undefined;
    }
  };
  const tellsApart = (name: string, one: unknown, other: unknown): boolean =>
    rows.some((row) => evaluate({ ...row, [name]: one }) !== evaluate({ ...row, [name]: other }));
  const name = columns.find((one) => !tellsApart(one, true, false) && tellsApart(one, 'true', 'false'));
  if (name === undefined) return;
  const column = /^[A-Za-z_$][\w$]*$/.test(name) ? `row.${name}` : `row[${JSON.stringify(name)}]`;
  throw new ArgumentError(
    `The formula compares \`${name}\` with a word, but it is a boolean. Write ${column} === true or ${column} === false, without quotes.`,
  );
}
