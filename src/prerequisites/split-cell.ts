/** Cuts a cell into top-level statements that can run by themselves, however they are laid out. */
import { type Token, tokenizer } from 'acorn';
import { type ParsedSource, parseTypeScript } from '../syntax/typescript-statements.js';

export interface Piece {
  /** The offsets of its first token, and of the end of its last. */
  readonly start: number;
  readonly end: number;
  /** Its tokens, with a space between each two, and without the differences that a formatter makes. */
  readonly tokens: string;
  /** Undefined for the rest of a cell, from the statement with a syntax error on. */
  readonly parsed: ParsedSource | undefined;
}

/** The words that continue a statement which would be complete without them. */
const CONTINUATION = /^(else|catch|finally|in|instanceof|as|satisfies|with)$/;
const CLOSING = [')', ']', '}'];

export function splitCell(source: string): Piece[] {
  const { tokens, isComplete } = listTokens(source);
  const pieces: Piece[] = [];
  let first = 0;
  let depth = 0;
  for (const [index, token] of tokens.entries()) {
    const { label } = token.type;
    if (['(', '[', '{', '${'].includes(label)) depth += 1;
    if (CLOSING.includes(label)) depth -= 1;
    const next = tokens[index + 1];
    const mayEnd = next ? depth === 0 && mayDivide(source, token, next) : isComplete;
    if (!mayEnd) continue;
    const { start } = tokens[first] as Token;
    const parsed = parseTypeScript(source.slice(start, token.end));
    if (!parsed) continue;
    pieces.push({
      start,
      end: token.end,
      tokens: joinTokens(source, tokens.slice(first, index + 1)),
      parsed,
    });
    first = index + 1;
  }
  if (isComplete && first === tokens.length) return pieces;
  const start = tokens[first]?.start ?? pieces.at(-1)?.end ?? 0;
  const rest = source.slice(start);
  return [...pieces, { start, end: source.length, tokens: rest, parsed: parseTypeScript(rest) }];
}

/** Leaves out semicolons and trailing commas, and gives all strings the same quotes. */
function joinTokens(source: string, tokens: readonly Token[]): string {
  const words = tokens.flatMap((token, index) => {
    const { label } = token.type;
    if (label === ';' || (label === ',' && CLOSING.includes(tokens[index + 1]?.type.label ?? ''))) return [];
    return label === 'string'
      ? JSON.stringify((token as Token & { value: string }).value)
      : source.slice(token.start, token.end).replaceAll('\r\n', '\n');
  });
  return words.join(' ');
}

/** Whether a new statement starts between two tokens, provided that the text before them parses. */
function mayDivide(source: string, before: Token, after: Token): boolean {
  const word = source.slice(after.start, after.end);
  if (CONTINUATION.test(word)) return false;
  if (before.type.label === ';') return true;
  const isApart = before.type.label === '}' || source.slice(before.end, after.start).includes('\n');
  return isApart && /^[\p{ID_Continue}$]/u.test(word);
}

/** Lists the tokens up to the first that JavaScript does not have. */
function listTokens(source: string): { readonly tokens: Token[]; readonly isComplete: boolean } {
  // After a non-null assertion, JavaScript would take a division for the start of a regular expression.
  const plain = source.replace(/(?<=[\w)\]])!(?= *\/)/g, ' ');
  const tokens: Token[] = [];
  try {
    for (const token of tokenizer(plain, { ecmaVersion: 'latest' })) tokens.push(token);
    return { tokens, isComplete: true };
  } catch {
    return { tokens, isComplete: false };
  }
}
