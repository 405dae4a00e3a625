/** Takes a short call of a function from its doc comment. */
import type { Ts } from '../../compiler/typescript-api.js';
import type { TypedSource } from '../habits/typed-source.js';

const MAX_LINES = 6;
/** Pasting an example must not overwrite a file of the user's. */
const WRITES_FILE = /\.save\(|\bwriteFile/;

/** Returns the lines of the `@example` of `symbol` up to its first call, unless they are many or write a file. */
export function findExample(symbol: Ts.Symbol, { ts, checker }: TypedSource): string[] | undefined {
  const tag = symbol.getJsDocTags(checker).find(({ name }) => name === 'example');
  const example = ts.createSourceFile(
    'example.ts',
    ts.displayPartsToString(tag?.text),
    ts.ScriptTarget.Latest,
  );
  const call = new RegExp(`(?<![\\w.])${symbol.name}[(<.]`);
  const index = example.statements.findIndex((statement) => call.test(statement.getText(example)));
  const first = example.statements[index];
  if (!first) return undefined;
  // A declaration shows nothing, so the statement that uses it is included if it fits.
  const next = ts.isVariableStatement(first) ? example.statements[index + 1] : undefined;
  return [next ?? first, first]
    .map(({ end }) => example.text.slice(0, end).split(/\r?\n/))
    .find((lines) => lines.length <= MAX_LINES && !lines.some((line) => WRITES_FILE.test(line)));
}
