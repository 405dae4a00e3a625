/** A line `%who` in a cell lists the variables of the notebook, with their types and values, as in Python's kernel. */
import { getTypeName, previewValue } from '../debugger/value-preview.js';

const LINE = /^[ \t]*%whos?(?:[ \t]+(.*))?$/gm;
/** How many characters of a value are shown. */
const SHOWN = 80;

/** A cell without its lines `%who`, which leave their place, and the names that each of them asks for: none for all. */
export function extractWhoMagics(code: string): {
  readonly code: string;
  readonly asked: readonly (readonly string[])[];
} {
  const asked = [...code.matchAll(LINE)].map(([, words = '']) => words.split(/[\s,]+/).filter(Boolean));
  return { code: code.replace(LINE, (line) => ' '.repeat(line.length)), asked };
}

/**
 * The list, a line for each variable.
 *
 * @throws Error where a name that is asked for is no variable
 */
export function formatVariables(variables: Record<string, unknown>, asked: readonly string[]): string {
  const all = notebookVariables(variables);
  const unknown = asked.find((name) => !(name in all));
  if (unknown !== undefined)
    throw new Error(`There is no variable ${unknown}: %who without a name lists those that there are.`);
  const rows = (asked.length > 0 ? asked : Object.keys(all)).map((name) => {
    const value = previewValue(all[name]);
    return [
      name,
      getTypeName(all[name]),
      value.length > SHOWN ? `${value.slice(0, SHOWN - 1)}…` : value,
    ] as const;
  });
  if (rows.length === 0) return 'No cell has declared a variable yet.\n';
  const width = (column: 0 | 1): number => Math.max(...rows.map((row) => row[column].length));
  const [names, types] = [width(0), width(1)];
  return rows
    .map(([name, type, value]) => `${name.padEnd(names)}  ${type.padEnd(types)}  ${value}\n`)
    .join('');
}

/** The variables that have a value, functions and classes last. */
export function notebookVariables(variables: Record<string, unknown>): Record<string, unknown> {
  const found: [name: string, value: unknown][] = [];
  for (const name in variables) {
    try {
      found.push([name, variables[name]]);
    } catch {
      // Its cell has not come so far, or never did.
    }
  }
  const isCode = (value: unknown): boolean => /^(function|class)$/.test(getTypeName(value));
  const sorted = [
    ...found.filter(([, value]) => !isCode(value)),
    ...found.filter(([, value]) => isCode(value)),
  ];
  return Object.assign(Object.create(null), Object.fromEntries(sorted));
}
