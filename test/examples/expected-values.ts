/* Runs documentation examples, to compare each line's value with the one in its trailing comment. */
import { createRequire } from 'node:module';
import { normalize } from 'node:path';
import { expect, vi } from 'vitest';

// biome-ignore lint/suspicious/noExplicitAny: tslab's compiler is TypeScript 5.0.4, whose types are not the project's
export const ts: any = createRequire(import.meta.url)('@tslab/typescript-for-tslab');
// biome-ignore lint/suspicious/noExplicitAny: its nodes, likewise
export type Node = any;

export const parse = (path: string, text: string): Node =>
  ts.createSourceFile(path, text, ts.ScriptTarget.ES2022, true);

/** The expected value in a comment: a literal, optionally followed by prose. */
export function parseExpectation(comment: string): (value: unknown) => void {
  const about = /^about (-?[\d.]+)/.exec(comment);
  if (about !== null) {
    const wanted = Number(about[1]);
    return (value) => {
      expect(value).toBeTypeOf('number');
      expect(Math.abs((value as number) - wanted)).toBeLessThanOrEqual(Math.abs(0.02 * wanted));
    };
  }
  const prefix = /^(-?[\d.]+)…/.exec(comment);
  if (prefix !== null)
    return (value) => expect(String(value)).toMatch(new RegExp(`^${prefix[1]?.replace('.', '\\.')}`));
  const literal = literalAt(comment);
  if (literal === undefined) throw new Error(`"// ${comment}" is no value`);
  const wanted = new Function(`return (${literal})`)();
  return (value) => expect(value).toEqual(wanted);
}

/** The longest prefix of a comment that is a literal followed only by prose. */
function literalAt(comment: string): string | undefined {
  const ends = [...comment.matchAll(/(?=[:,;] |$| \()/g)].map(({ index: end }) => comment.slice(0, end));
  return ends.reverse().find((text) => {
    const source = parse('literal.ts', `(${text})`);
    if (source.parseDiagnostics.length > 0 || source.statements.length !== 1) return false;
    return isLiteral(source.statements[0].expression?.expression);
  });
}

function isLiteral(node: Node): boolean {
  if (node === undefined) return false;
  if (ts.isArrayLiteralExpression(node)) return node.elements.every(isLiteral);
  if (ts.isObjectLiteralExpression(node)) {
    return node.properties.every((one: Node) => ts.isPropertyAssignment(one) && isLiteral(one.initializer));
  }
  if (ts.isPrefixUnaryExpression(node)) return isLiteral(node.operand);
  const words = ['true', 'false', 'null', 'undefined'];
  return ts.isStringLiteral(node) || ts.isNumericLiteral(node) || words.includes(node.getText());
}

/** The expression to compare: what the line prints, or else the line itself. */
function printedBy(expression: Node): Node {
  const isLog = ts.isCallExpression(expression) && expression.expression.getText() === 'console.log';
  return isLog && expression.arguments.length === 1 ? expression.arguments[0] : expression;
}

/** Instruments an example so that each line with an expected value reports its actual one. */
export function instrument(code: string): { code: string; claims: { line: string; comment: string }[] } {
  const source = parse('example.ts', code);
  const claims: { line: string; comment: string }[] = [];
  let output = '';
  let done = 0;
  for (const statement of source.statements) {
    if (!ts.isExpressionStatement(statement)) continue;
    const [comment] = ts.getTrailingCommentRanges(code, statement.end) ?? [];
    if (comment === undefined) continue;
    const expression = printedBy(statement.expression);
    claims.push({
      line: expression.getText(),
      comment: code.slice(comment.pos, comment.end).replace(/^\/\/\s*/, ''),
    });
    output += `${code.slice(done, expression.getStart())}told(${expression.getText()});`;
    done = statement.end;
  }
  return { code: output + code.slice(done), claims };
}

const listNodes = (node: Node): Node[] => [node, ...node.getChildren().flatMap(listNodes)];

/** Names each statement that makes a figure which never reaches `show`, so that a reader who pastes it sees no plot. */
export function findHiddenFigures(source: Node, checker: Node): string[] {
  const makesFigure = (node: Node): boolean =>
    (ts.isCallExpression(node) || ts.isNewExpression(node)) &&
    ['layout', 'save'].every((member) => checker.getTypeAtLocation(node).getProperty(member));
  const isShow = (node: Node): boolean => ts.isCallExpression(node) && node.expression.getText() === 'show';
  const shownNames = new Set<string>();
  const hidden: string[] = [];
  // Backwards, because a variable is shown after its declaration.
  for (const statement of [...source.statements].reverse()) {
    const nodes = listNodes(statement);
    const declared: Node[] = statement.declarationList?.declarations ?? [];
    if (nodes.some(isShow) || declared.some(({ name }) => shownNames.has(name.getText()))) {
      for (const { text } of nodes.filter(ts.isIdentifier)) shownNames.add(text);
    } else if (nodes.some(makesFigure)) hidden.unshift(`Pass this figure to show(): ${statement.getText()}`);
  }
  return hidden;
}

/** Parsing the declarations of the DOM, Node and the library takes longer than checking most examples. */
const declarations = new Map<string, unknown>();

/**
 * The compiler's diagnostics for examples, by path. The files need not exist.
 *
 * @param lint finds further problems in an example
 */
export function collectDiagnostics(
  examples: ReadonlyMap<string, string>,
  lint: (source: Node, checker: Node) => string[] = () => [],
): ReadonlyMap<string, readonly string[]> {
  // As strictly as the kernel compiles cells, with the library found as a program finds it.
  const options = {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    lib: ['lib.es2022.d.ts', 'lib.dom.d.ts'],
    types: ['node'],
    skipLibCheck: true,
    noEmit: true,
  };
  const host = ts.createCompilerHost(options);
  const { getSourceFile, fileExists } = host;
  // The compiler uses forward slashes on Windows too.
  host.fileExists = (path: string) => examples.has(normalize(path)) || fileExists(path);
  host.getSourceFile = (path: string, ...rest: unknown[]) => {
    const text = examples.get(normalize(path));
    if (text !== undefined) return ts.createSourceFile(path, text, rest[0], true);
    if (!path.endsWith('.d.ts')) return getSourceFile(path, ...rest);
    if (!declarations.has(path)) declarations.set(path, getSourceFile(path, ...rest));
    return declarations.get(path);
  };
  const program = ts.createProgram([...examples.keys()], options, host);
  return new Map(
    [...examples.keys()].map((path) => {
      const file = program.getSourceFile(path);
      const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
      const messages = found.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
      return [path, [...messages, ...lint(file, program.getTypeChecker())]];
    }),
  );
}

const IMPORT = /^import (?:type )?\{([^}]*)\} from '([^']+)';$/gm;

/** The modules that an example imports from. */
export const importedBy = (example: string): string[] =>
  [...example.matchAll(IMPORT)].map(({ 2: module }) => module as string);

/** Runs an example with its imports, and returns the values of its checked lines and the output of the others. */
export async function runExample(
  example: string,
  library: Readonly<Record<string, unknown>>,
): Promise<{ claims: { line: string; comment: string }[]; actualValues: unknown[]; printed: string }> {
  // Imports are passed in as arguments, and a function body cannot export.
  const { code, claims } = instrument(example.replace(IMPORT, '').replace(/^export (?=const )/gm, ''));
  const actualValues: unknown[] = [];
  const compiled = ts.transpileModule(code, {
    compilerOptions: { module: ts.ModuleKind.ES2022, target: ts.ScriptTarget.ES2022 },
  }).outputText;
  const lines: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((...args) => void lines.push(args.join(' ')));
  try {
    const AsyncFunction = (async () => {}).constructor as FunctionConstructor;
    const names = Object.keys(library);
    // A block lets an example shadow a name from the library.
    const body = AsyncFunction(...names, 'told', `{ ${compiled}\n}`);
    await body(...names.map((each) => library[each]), (value: unknown) => actualValues.push(value));
  } finally {
    log.mockRestore();
  }
  return { claims, actualValues, printed: lines.join('\n') };
}
