/** Strings that do not say what they seem to, and pasted characters that look like letters. */
import type { Ts } from '../../compiler/typescript-api.js';
import { isProvidedType } from '../../modules/provided-packages.js';
import { TEMPLATE, writeFormatted } from './foreign-syntax.js';
import { type Advice, type Habit, onError, onMethod, onNode, onOperator } from './habit.js';
import type { TypedSource } from './typed-source.js';

const LITERALS = ['StringLiteral', 'NoSubstitutionTemplateLiteral', 'TemplateExpression'] as const;
const EXTENSION = /\.(svg|png|pdf|jpe?g|html?|jsonl?|[ct]sv|txt|md|tex|docx|xlsx|ipynb|[cm]?[jt]s|zip|log)$/i;
/** Ligatures such as ﬁ, and invisible characters. */
const DISGUISED = /[\ufb00-\ufb06\u200b-\u200d]/;

const adviseOnPath = (path: string): string =>
  `A backslash in a string starts an escape, so this is not the path that it seems. Write ${path.replace(/\\+/g, '/')}`;

export const STRINGS: readonly Habit[] = [
  // \u and \x need digits, and a final backslash escapes the quote.
  {
    pattern:
      /(?<!\w)(['"`])(?:[A-Za-z]:\\[^'"`]*|[\w. -]+\\(?:u(?![\da-f]{4}|\{)|x(?![\da-f]{2}))[^'"`]*|[\w.\\-]*\w\\)\1/,
    advice: adviseOnPath,
    isRaw: true,
  },
  ...onNode(LITERALS, (node, { ts }) => {
    const text = node.getText();
    return (
      !ts.isTaggedTemplateExpression(node.parent) && isWindowsPath(text.slice(1, -1)) && adviseOnPath(text)
    );
  }),

  ...onNode('StringLiteral', (node, source) => {
    const name = /\$\{([A-Za-z_]\w*)[^{}]*\}/.exec(node.text)?.[1];
    return (
      isVariable(name, node, source) &&
      !isPattern(node, source) &&
      `Only a string in backticks inserts values. Write \`${source.quote(node).replace(/^['"]|['"]$/g, '')}\``
    );
  }),
  ...onNode(['NoSubstitutionTemplateLiteral', 'TemplateExpression'], (node, source) => {
    const parts = 'head' in node ? [node.head, ...node.templateSpans.map(({ literal }) => literal)] : [node];
    // Generated code and LaTeX have braces of their own.
    const text = parts.map((part) => part.text).join('…');
    const [, expression = '', name, digits, style] =
      /(?<=^|[ :=(])\{(([A-Za-z_]\w*)(?:\.\w+)*)(?::\d*(?:\.(\d+))?(?:([ef%])|[a-z]))?\}/.exec(text) ?? [];
    return (
      !/[;\\<$]|=>/.test(text) &&
      !source.ts.isTaggedTemplateExpression(node.parent) &&
      isVariable(name, node, source) &&
      !isPattern(node, source) &&
      `A value is inserted only after a dollar sign. Write ${style ? writeFormatted(expression, digits, style) : `\${${expression}}`}`
    );
  }),
  ...onOperator(
    '%',
    ({ left }, source) => source.is(left, 'string') && `% does not format a string. Write ${TEMPLATE}`,
  ),
  ...onNode('TemplateExpression', (node, source) =>
    source.ts.isTaggedTemplateExpression(node.parent)
      ? undefined
      : node.templateSpans.map(({ expression }) => adviseOnText(expression, source)).find(Boolean),
  ),
  ...onOperator(
    '+ +=',
    ({ left, right }, source) =>
      (source.is(left, 'string') && adviseOnText(right, source)) ||
      (source.is(right, 'string') && adviseOnText(left, source)),
  ),
  ...onNode(
    'CallExpression',
    ({ expression, arguments: [value] }, source) =>
      value && expression.getText() === 'String' && adviseOnText(value, source),
  ),
  ...onMethod('log', ({ receiver, args: [format, value] }, source) => {
    const text = format && source.ts.isStringLiteralLike(format) ? format.text : '';
    const [specifier, digits] = /%\d*\.(\d+)f/.exec(text) ?? [];
    return (
      receiver.getText() === 'console' &&
      value &&
      specifier &&
      `console.log does not know ${specifier}. Write %s, and pass the number as x.toFixed(${digits})`
    );
  }),
  ...onMethod('replace', ({ receiver, args: [pattern, replacement] }, source) => {
    if (!pattern || !source.ts.isStringLiteral(pattern) || !source.is(receiver, 'string')) return undefined;
    const value = source.resolve(receiver);
    const isRepeated = source.ts.isStringLiteralLike(value)
      ? value.text.split(pattern.text).length > 2
      : pattern.text === ' ' && /^['"][_-]?['"]$/.test(replacement?.getText() ?? '');
    return (
      isRepeated &&
      `replace() changes only the first match. Write ${source.quote(receiver)}.replaceAll(${source.quote(pattern)}, ${source.quote(replacement)})`
    );
  }),

  ...onError(
    'Identifier',
    (node) => DISGUISED.test(node.text) && { message: adviseRetyping(node.text), names: [node] },
  ),
  ...onNode(
    'StringLiteral',
    (node) =>
      DISGUISED.test(node.getText()) && /^[A-Za-z]{3,}$/.test(retype(node.text)) && adviseRetyping(node.text),
  ),
];

const retype = (word: string): string => word.normalize('NFKC').replace(/[\u200b-\u200d]/g, '');

const adviseRetyping = (word: string): string =>
  `This word has a ligature or an invisible character, as in text pasted from a PDF. Type it again: ${retype(word)}`;

/** Finds a value that becomes "[object Object]" in a string, where Python and Java would list its contents. */
function adviseOnText(value: Ts.Expression, source: TypedSource): Advice {
  const { Interface, ObjectLiteral, TypeLiteral } = source.ts.SymbolFlags;
  // Another interface may stand for a class with its own text, as Error does. The library's interfaces describe plain data.
  const isLibraryData = ({ flags, declarations }: Ts.Symbol): boolean =>
    flags === Interface && isProvidedType(declarations?.[0]?.getSourceFile().fileName ?? '');
  const isRecord = (type: Ts.Type | undefined): boolean =>
    /^(object|dictionary)$/.test(source.classify(type) ?? '') &&
    type?.symbol !== undefined &&
    ((type.symbol.flags & (ObjectLiteral | TypeLiteral)) !== 0 || isLibraryData(type.symbol)) &&
    !type.getProperties().some(({ name }) => /^(toString|valueOf|__@toPrimitive)/.test(name));
  const isCollection = source.is(value, 'set map');
  const type = source.is(value, 'array') ? source.itemTypeOf(value) : source.typeOf(value);
  if (!isCollection && !isRecord(type)) return undefined;
  const contents = isCollection ? `[...${source.quote(value)}]` : source.quote(value);
  const fields =
    !source.is(value, 'array') && type?.symbol && isLibraryData(type.symbol) ? type.getProperties() : [];
  const remedy =
    fields.length > 0
      ? `Choose one of its fields: ${fields.map(({ name }) => name).join(', ')}`
      : `Write JSON.stringify(${contents})`;
  return {
    message: `A string shows an object as [object …], without its contents. ${remedy}`,
    at: value,
  };
}

/** Checks whether the source text of a string is evidently a path with single backslashes. */
function isWindowsPath(raw: string): boolean {
  if (!raw.includes('\\')) return false;
  const text = raw.replaceAll('\\\\', '/').replace(/\$\{[^}]*\}/g, 'name');
  const [first = '', ...rest] = text.split('\\');
  if (rest.length === 0 || !/^([A-Za-z]:|~)?[\p{L}\d_ ()./\\-]+$/u.test(text)) return false;
  if (first === '' || rest.some((part) => /^(u[\da-f]{4}|x[\da-f]{2}|\.\w|$)/i.test(part))) return false;
  const isRooted = /^([C-Zc-z]:|\.\.?|~)$/.test(first);
  // Line breaks and tabs are usually meant.
  if (rest.every((part) => /^[nrt]/.test(part))) {
    const isList = [first, ...rest.slice(0, -1)].some((part) => EXTENSION.test(part));
    if (isList || rest.some((part) => !/^\w[\w.]/.test(part))) return false;
    return isRooted
      ? /^[C-E]:|^\W/i.test(first) || EXTENSION.test(text)
      : EXTENSION.test(text) && !text.includes(' ');
  }
  return isRooted || EXTENSION.test(text) || /^[\w-]{2,}(\\[a-z][\w-]{2,})+$/i.test(text);
}

/** Checks for a variable of the user's, as opposed to a global. */
function isVariable(name: string | undefined, place: Ts.Node, source: TypedSource): boolean {
  const declaration = name === undefined ? undefined : source.lookUp(name, place)?.declarations?.[0];
  return (
    declaration !== undefined &&
    !/\/(lib\.[\w.]+|@types\/.*)\.d\.ts$/.test(declaration.getSourceFile().fileName)
  );
}

/** Checks whether the file fills in placeholders itself, or searches for this one. */
function isPattern(node: Ts.Node, source: TypedSource): boolean {
  return (
    /^(includes|split|indexOf|startsWith|endsWith)$/.test(source.asMethodCall(node.parent)?.name ?? '') ||
    /\.replace(All)?\(\s*[/'"`][\\$]*\{/.test(source.file.text)
  );
}
