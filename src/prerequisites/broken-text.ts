/** Reads what it can from the rest of a cell after a syntax error. */
import type { Piece } from '../syntax/split-cell.js';
import { assumeEffects } from '../syntax/statement-effects.js';
import { MUTATING_METHODS } from '../util/side-effects/mutating-methods.js';

/** A line's indentation, and the start of the declaration on it. */
const DECLARATION =
  /^([ \t]*)((?:export |abstract |async )*(?:const|let|var|class|function|enum|namespace|import)\b[^=(;]*)/gm;

/** Lists the names that are declared on lines with no more indentation than the first. The others are taken to be local. */
export function listOuterDeclarations(
  source: string,
  { start, end }: Pick<Piece, 'start' | 'end'>,
): string[] {
  const line = source.slice(source.lastIndexOf('\n', start) + 1, start);
  const indentation = line.length - line.trimStart().length;
  const heads = [...source.slice(start, end).matchAll(DECLARATION)]
    .filter(([, spaces = '']) => spaces.length <= indentation)
    .map(([, , head]) => head);
  return [...new Set(assumeEffects(heads.join(';')).declares)];
}

// These match tokens, which have a space between each two.
const NAME = String.raw`[\p{ID_Continue}$]+`;
const MEMBERS = String.raw`(?: (?:\??\. ${NAME}|\[(?:[^\[\]]|\[[^\[\]]{0,80}\]){1,80}\]|!)){0,8}?`;
const WRITE = String.raw`(?:[-+*/%&|^?]{0,2}=|\+\+|--|\??\. (?:${MUTATING_METHODS.join('|')}) \()`;
const CHANGE = new RegExp(
  String.raw`(?<![^ ]|\. )(${NAME})(?=${MEMBERS} ${WRITE}(?: |$))|(?:\+\+|--) (${NAME})`,
  'gu',
);
const PARAMETERS = new RegExp(
  String.raw`function (?:${NAME} )?\( [^)]{0,200}|\( [^()]{0,200}\) (?:: [^=]{1,80})?=>|(?<![^ ])${NAME} =>`,
  'gu',
);

/** Lists the names that the text assigns to or modifies, apart from those that it declares itself. */
export function listChangedNames({ tokens }: Piece): string[] {
  const parameters = tokens.match(PARAMETERS)?.join(' ').split(' ') ?? [];
  const local = new Set([...assumeEffects(tokens).declares, ...parameters]);
  const names = Array.from(tokens.matchAll(CHANGE), ([, before, after]) => (before ?? after) as string);
  return [...new Set(names)].filter((name) => !local.has(name));
}
