/** Cuts a cell into top-level statements that can run by themselves, however they are laid out. */
import { parse, type Token, tokenizer } from 'acorn';
import { transform } from 'sucrase';
import type { SyntaxNode } from './syntax-node.js';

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

/** Each attempt parses a statement from its start. Without a limit, the lines after a syntax error would take quadratic time. */
const MAX_ATTEMPTS = 100;

export function* splitCell(source: string): Generator<Piece> {
  const { tokens, isComplete } = listTokens(source);
  let first = 0;
  let attempts = 0;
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
    if (parsed) {
      yield { start, end: token.end, tokens: joinTokens(source, tokens.slice(first, index + 1)), parsed };
      [first, attempts] = [index + 1, 0];
    } else if (++attempts === MAX_ATTEMPTS) break;
  }
  if (isComplete && first === tokens.length) return;
  const lastEnd = tokens.at(-1)?.end ?? 0;
  const start = tokens[first]?.start ?? lastEnd;
  const words = `${joinTokens(source, tokens.slice(first))} ${isComplete ? '' : source.slice(lastEnd)}`;
  yield { start, end: source.length, tokens: words.trim(), parsed: parseTypeScript(source.slice(start)) };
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

/** TypeScript source, parsed without its types. */
export interface ParsedSource {
  readonly body: readonly SyntaxNode[];
  /** The names that may occur in its types. */
  readonly erased: readonly string[];
}

/** Returns undefined if `text` has a syntax error. */
function parseTypeScript(text: string): ParsedSource | undefined {
  // Type imports are read as ordinary ones, so that they are not stripped.
  const source = /^import\b/.test(text) ? text.replace(/\btype\s+(?=[{\w$])/g, '') : text;
  try {
    const { code } = transform(source, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    });
    // Not parsed as a module, which would reject an `export { name }` of an earlier statement's variable.
    const { body } = parse(code, {
      ecmaVersion: 'latest',
      allowImportExportEverywhere: true,
      allowAwaitOutsideFunction: true,
    });
    return { body: body as unknown as SyntaxNode[], erased: findErasedNames(source, code) };
  } catch {
    return undefined;
  }
}

/** Lists the names that stripping types removed, apart from keys and string literals. Scope analysis sees only the JavaScript. */
export function findErasedNames(source: string, code: string): string[] {
  if (source === code) return [];
  const surplus = new Map<string, number>();
  for (const word of source.split(/[^\w$]+/)) surplus.set(word, (surplus.get(word) ?? 0) + 1);
  for (const word of code.split(/[^\w$]+/)) surplus.set(word, (surplus.get(word) ?? 0) - 1);
  const names = new Set(
    source.replace(/'[^'\n]*'|"[^"\n]*"/g, '').match(/(?<![\w$]|(?<!\.)\.)[A-Za-z_$][\w$]*(?![\w$]|\??:)/g),
  );
  return [...names].filter((name) => (surplus.get(name) ?? 0) > 0);
}
