import type { Exploration, Verdict } from '../engines/explore/explore.js';
import type { Fuzzing } from '../engines/fuzz/fuzz.js';
import { formatValue, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/** Results of `explore` or `fuzz`, each under the label of its row. */
export type LabelledSearches = { readonly [label: string]: Exploration | Fuzzing };

const isSearch = (value: unknown): value is Exploration | Fuzzing =>
  isRecord(value) && Array.isArray(value.properties) && ('states' in value || 'runs' in value);

export const hasSearches = (value: unknown): value is LabelledSearches =>
  isRecord(value) && !Array.isArray(value) && Object.values(value).some(isSearch);

/** Gives each search a row with its label, its verdicts and its size. A column that does not apply to a search is empty. */
export function tabulateSearches(
  searches: LabelledSearches,
  heading: string,
): Record<string, string | number>[] {
  const rows = Object.entries(searches).map(([label, search]) => {
    if (!isSearch(search)) {
      throw new ArgumentError(
        `The row '${label}' of a table of searches must be a result of explore() or fuzz(), but is ${formatValue(search)}.`,
      );
    }
    const verdicts = search.properties.map((one) => [one.name, describeVerdict(one, search)] as const);
    const size = 'states' in search ? (['states', search.states] as const) : (['runs', search.runs] as const);
    const names = [heading, ...verdicts.map(([name]) => name), size[0]];
    const repeated = names.find((name, i) => names.indexOf(name) !== i);
    if (repeated !== undefined) {
      throw new ArgumentError(
        `The row '${label}' of a table would have two columns called '${repeated}'. Rename the property, or choose another \`label\`.`,
      );
    }
    return { label, verdicts, size };
  });
  const columns = new Set([
    ...rows.flatMap(({ verdicts }) => verdicts.map(([name]) => name)),
    ...rows.map(({ size }) => size[0]),
  ]);
  const blank = [...columns].map((column) => [column, '']);
  return rows.map(({ label, verdicts, size }) =>
    Object.fromEntries([[heading, label], ...blank, ...verdicts, size]),
  );
}

/** A table has no room to explain 'open', so the cell says why the property is not settled. */
function describeVerdict({ kind, verdict }: Verdict, search: Exploration | Fuzzing): string {
  if (verdict !== 'open') return verdict;
  if ('states' in search) return 'open (search cut off)';
  return kind === 'sometimes' ? 'not found' : 'no violation found';
}
