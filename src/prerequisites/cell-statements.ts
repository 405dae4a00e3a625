/** Describes a cell's statements for the planner. It sorts the effects that the grader's analysis finds by when they happen. */
import { mapParents, type Parents, type SyntaxNode } from '../syntax/free-variables.js';
import { readMethodCall } from '../syntax/mutations.js';
import { type ParsedSource, type Piece, splitCell } from '../syntax/split-cell.js';
import {
  classify,
  findEffects,
  findRoot,
  hasAncestor,
  isFresh,
  isFunction,
} from '../syntax/statement-effects.js';
import { listChangedNames, listOuterDeclarations } from './broken-text.js';

/**
 * When code runs: with its statement, in a function of the statement, in a function that such a function creates, or in a
 * handler, which only the engines call.
 */
export type Time = 'now' | 'function' | 'inner function' | 'handler';

/** One occurrence of a top-level variable. */
export interface Use {
  readonly name: string;
  readonly time: Time;
  /** Whether it or one of its methods is called. */
  readonly isCalled: boolean;
  /** Whether its value is put into a variable or a literal as it is. */
  readonly isStored: boolean;
  /** Whether only its elements or properties are read. */
  readonly isOpened: boolean;
  /** Whether it is made part of a role as it is, like `adopt` in `machine({ Vote: adopt })`. */
  readonly isPartOfRole: boolean;
}

export interface Change {
  /** Null for an object that is reached indirectly, such as a parameter. */
  readonly name: string | null;
  /** What changes: the variable, its object, an object within that, or the state of a closure. */
  readonly of: 'variable' | 'object' | 'part' | 'closure';
  readonly time: Time;
}

export interface CellStatement {
  /** The offset in the cell at which `text` belongs. */
  readonly start: number;
  readonly text: string;
  /** Equal for statements that differ only in comments and layout. */
  readonly signature: string;
  /** A 'definition' of functions, classes, constants or types runs no other code. */
  readonly kind: 'import' | 'definition' | 'code' | 'unparsable';
  readonly declares: readonly string[];
  readonly uses: readonly Use[];
  /** The other names that its types mention. */
  readonly types: readonly string[];
  readonly changes: readonly Change[];
  /** What it calls as it runs. */
  readonly calls: 'nothing' | 'constructors' | 'functions';
  /** Whether what it declares is a new object, to which no other variable refers. */
  readonly isFresh: boolean;
  /** What it declares, as far as the syntax shows. A 'flat' list or object holds only primitives, and a 'table' only new rows. */
  readonly shape: 'primitive' | 'flat' | 'table' | 'any';
  /** Whether calling it may create something that has code of its own: a closure, an instance or an iterator. */
  readonly isFactory: boolean;
  /** Whether it may throw on purpose, which also narrows the types of the statements after it. */
  readonly isGuard: boolean;
  /** How many expressions in it read the clock. */
  readonly clockReadings: number;
  /** How many statements of the source it stands for. */
  readonly count: number;
}

/** Planning takes quadratic time in the number of statements that change one value. */
export const MAX_STATEMENTS = 3000;
/** Fewer statements of one form were probably typed, and may be edited or split one by one. */
const MIN_REPEATS = 50;

const INERT = {
  uses: [],
  types: [],
  changes: [],
  calls: 'nothing',
  isFresh: false,
  shape: 'any',
  isFactory: false,
  isGuard: false,
  clockReadings: 0,
  count: 1,
} as const;

/** The library's functions that store handlers without calling them. */
export const ROLE_BUILDERS: readonly string[] = ['role', 'machine', 'inRounds'];

/** The methods that call their callback before they return. */
const ITERATING_METHOD =
  /^(forEach|map|flatMap|filter|find(Last)?(Index)?|some|every|reduce|sort|toSorted|from)$/;
/** The nodes that hand a value on as it is. */
const CARRIER = /^((Array|Object|Conditional|Logical)Expression|Property|SpreadElement)$/;
/** Matches the tokens of an expression that reads the clock. */
const CLOCK_READING =
  /\b(?:Date|performance) \. now \(|\bnew Date\b(?! \( [^)])|\bprocess \. (?:hrtime|cpuUsage)\b/g;
/** A declaration that vanishes with the types. */
const ERASED_DECLARATION =
  /^(?:export |declare |async )*(?:type|interface|function|const|let|var|class|namespace) (\S+)/;

export const blankOut = (text: string): string => text.replace(/[^\n]/g, ' ');

export function readStatements(cellSource: string): CellStatement[] {
  // Such a cell defines a module to import, and declares nothing.
  if (/^\s*\/\*\*(?:(?!\*\/).)*@module\b/s.test(cellSource)) return [];
  const source = cellSource.replace(/^[ \t]*%(npm|whos?)\b.*$/gm, blankOut);
  const statements: CellStatement[] = [];
  let above = 0;
  for (const piece of splitCell(source)) {
    // A comment such as @ts-expect-error belongs to the statement below it.
    const start = source.slice(above, piece.start).includes('@ts-') ? above : piece.start;
    const text = source.slice(start, piece.end);
    statements.push(
      ...(piece.parsed
        ? describePiece(piece, piece.parsed, start, text)
        : [describeBroken(source, piece, start)]),
    );
    above = piece.end;
    if (statements.length > MAX_STATEMENTS) {
      // Such a cell is never planned, so only its names matter.
      const declares = listOuterDeclarations(source, { start: 0, end: source.length });
      return [
        {
          ...INERT,
          start: 0,
          text: source,
          signature: source,
          kind: 'unparsable',
          declares,
          count: statements.length,
        },
      ];
    }
  }
  // Overloads, or a type and a value of one name, are edited as one.
  const declaring = statements.filter(({ declares }) => declares.length > 0);
  return joinRepeats(statements, source).map((one) => {
    if (one.declares.length === 0) return one;
    const parts = declaring.filter((other) => areNamesakes(one, other));
    return { ...one, signature: parts.map(({ signature }) => signature).join('\n') };
  });
}

/** Equal for statements that differ only in their data. Undefined for a declaration, which stands alone. */
const describeForm = ({ declares, kind, uses, changes, types, calls }: CellStatement): string | undefined =>
  declares.length > 0 ? undefined : JSON.stringify([kind, uses, changes, types, calls]);

/**
 * Joins pasted data, such as a thousand calls of `rows.push(…)`, into one statement, so that it is planned in linear time.
 * That is each sequence of statements whose forms occur many times in the cell.
 */
function joinRepeats(statements: readonly CellStatement[], source: string): CellStatement[] {
  const counts = new Map<string | undefined, number>();
  const forms = new Map(statements.map((one) => [one, describeForm(one)]));
  for (const form of forms.values()) if (form) counts.set(form, (counts.get(form) ?? 0) + 1);
  const isRepeated = (one: CellStatement): boolean => (counts.get(forms.get(one)) ?? 0) >= MIN_REPEATS;
  const groups: CellStatement[][] = [];
  for (const [index, one] of statements.entries()) {
    const above = statements[index - 1];
    if (above && isRepeated(above) && isRepeated(one)) groups.at(-1)?.push(one);
    else groups.push([one]);
  }
  return groups.map((group) => {
    const [first, last] = [group[0], group.at(-1)] as [CellStatement, CellStatement];
    if (first === last) return first;
    const samples = [...new Map(group.map((one) => [forms.get(one), one])).values()];
    return {
      ...(samples.find(({ calls }) => calls === 'functions') ?? first),
      start: first.start,
      text: source.slice(first.start, last.start + last.text.length),
      signature: group.map(({ signature }) => signature).join('\n'),
      kind: 'code',
      uses: samples.flatMap(({ uses }) => uses),
      changes: samples.flatMap(({ changes }) => changes),
      types: samples.flatMap(({ types }) => types),
      count: group.length,
    };
  });
}

export const areNamesakes = (one: CellStatement, other: CellStatement): boolean =>
  one.declares.some((name) => other.declares.includes(name));

function describeBroken(source: string, piece: Piece, start: number): CellStatement {
  return {
    ...INERT,
    start,
    text: source.slice(start, piece.end),
    signature: piece.tokens,
    kind: 'unparsable',
    // Its names must fail when they are needed, and not give way to earlier ones.
    declares: listOuterDeclarations(source, piece),
    changes: listChangedNames(piece).map((name) => ({ name, of: 'object', time: 'now' })),
  };
}

function describePiece(
  { tokens }: Piece,
  { body, erased }: ParsedSource,
  start: number,
  text: string,
): CellStatement[] {
  if (tokens === '') return [];
  const [first] = body;
  if (first?.type === 'ImportDeclaration' && body.length === 1)
    return splitImport(first, tokens, start, text);

  const program: SyntaxNode = { type: 'Program', sourceType: 'module', start: 0, end: text.length, body };
  const parents = mapParents(program);
  const nodes = [...parents.keys()];
  const { variables, uses, writes } = findEffects(program, parents);
  const declares =
    variables.length > 0
      ? variables.map(({ name }) => name)
      : (ERASED_DECLARATION.exec(tokens)?.slice(1) ?? []);
  const runs = (type: RegExp): boolean =>
    nodes.some((node) => type.test(node.type) && findTime(node, parents) === 'now');
  const construction = runs(/^NewExpression/) ? 'constructors' : 'nothing';
  const calls = runs(/^(Call|TaggedTemplate)Expression/) ? 'functions' : construction;
  const isDefinition = (node: SyntaxNode): boolean =>
    classify(node) !== 'code' || /^(Class|Empty)/.test(node.type);
  const declarators = (first?.declarations ?? []) as { id: SyntaxNode; init: SyntaxNode | null }[];
  const words = tokens.split(' ');
  const [written, queried] = [new Set(words), new Set(words.filter((_, at) => words[at - 1] === 'typeof'))];
  const evaluated = new Set(nodes.map(({ name }) => name));
  // The erased words also include those of comments, and keys that are named like a local variable.
  const isType = (name: string): boolean =>
    evaluated.has(name) ? queried.has(name) || /^[A-Z]/.test(name) : written.has(name);
  return [
    {
      start,
      text,
      // A line break or a semicolon can end a statement, and so change the syntax without changing a token.
      signature: `${tokens} ${nodes.filter((node) => !isSpareSemicolon(node, parents)).length}`,
      kind: calls === 'nothing' && body.every(isDefinition) ? 'definition' : 'code',
      declares,
      uses: uses.map((node) => describeUse(node, parents)),
      types: erased.filter((name) => !declares.includes(name) && isType(name)),
      changes: writes.map(({ node, name, target, isLocal }): Change => {
        const time = findTime(node, parents);
        if (isLocal) return { name, time, of: 'closure' };
        if (!target) return { name, time, of: 'variable' };
        return { name, time, of: findRoot(target) === target ? 'object' : 'part' };
      }),
      calls,
      isFresh: declarators.every(
        ({ id, init }) => id.type === 'Identifier' && init !== null && isFresh(init),
      ),
      shape: first?.kind === 'const' && declarators.length === 1 ? findShape(declarators[0]?.init) : 'any',
      isFactory: nodes.some(
        (node) =>
          (/^(Class|New|Yield)/.test(node.type) && parents.get(node)?.type !== 'ThrowStatement') ||
          isInnerFunction(node, parents),
      ),
      isGuard: (first?.type === 'IfStatement' && runs(/^ThrowStatement/)) || tokens.startsWith('assert '),
      clockReadings: tokens.match(CLOCK_READING)?.length ?? 0,
      count: 1,
    },
  ];
}

/** Unlike the one in `if (isLost);`, the semicolon after a function's declaration has no effect. */
const isSpareSemicolon = (node: SyntaxNode, parents: Parents): boolean =>
  node.type === 'EmptyStatement' && Array.isArray(parents.get(node)?.body);

function findShape(node: SyntaxNode | null | undefined): CellStatement['shape'] {
  if (!node || node.regex) return 'any';
  if (/Literal$|^(Binary|Unary)/.test(node.type)) return 'primitive';
  if ((node.callee as SyntaxNode | undefined)?.name === 'range') return 'flat';
  const call = readMethodCall(node);
  const row = call?.name === 'map' ? (call.firstArgument?.body as SyntaxNode | undefined) : undefined;
  if (row?.type === 'ObjectExpression') return 'table';
  const parts = (node.elements ?? (node.properties as SyntaxNode[] | undefined)?.map(({ value }) => value)) as
    | SyntaxNode[]
    | undefined;
  // An empty one is there to be filled.
  return parts?.length && parts.every((one) => findShape(one) === 'primitive') ? 'flat' : 'any';
}

/** Gives each name a statement of its own, because an import is the same whichever names stand beside it. */
function splitImport(node: SyntaxNode, tokens: string, start: number, text: string): CellStatement[] {
  const module = JSON.stringify((node.source as SyntaxNode).value);
  const specifiers = node.specifiers as {
    type: string;
    local: { name: string };
    imported?: { name?: string; raw?: string };
  }[];
  if ((node.attributes as unknown[] | undefined)?.length || text.includes('@ts-'))
    return [
      {
        ...INERT,
        start,
        text,
        signature: tokens,
        kind: 'import',
        declares: specifiers.map(({ local }) => local.name),
      },
    ];
  return specifiers.map(({ type, local: { name }, imported }) => {
    const original = imported?.name ?? imported?.raw;
    const whole = type === 'ImportNamespaceSpecifier' ? `* as ${name}` : name;
    const clause = imported ? `{ ${original === name ? name : `${original} as ${name}`} }` : whole;
    const isType = tokens.startsWith('import type ') || tokens.includes(` type ${original} `);
    const signature = `${clause} from ${module}`;
    return {
      ...INERT,
      start,
      text: `import ${isType ? 'type ' : ''}${signature};`,
      signature,
      kind: 'import',
      declares: [name],
    };
  });
}

function describeUse(node: SyntaxNode, parents: Parents): Use {
  const climb = (from: SyntaxNode, isPassed: (parent: SyntaxNode) => boolean): SyntaxNode => {
    const parent = parents.get(from) as SyntaxNode;
    return isPassed(parent) ? climb(parent, isPassed) : from;
  };
  const member = climb(node, (parent) => parent.type === 'MemberExpression' && findRoot(parent) === node);
  const literal = climb(node, ({ type }) => CARRIER.test(type));
  const holder = parents.get(literal) as SyntaxNode;
  // The third parameter of a callback is the list.
  const callback = readMethodCall(parents.get(member) as SyntaxNode)?.firstArgument;
  const passesItself = ((callback?.params ?? []) as unknown[]).length > 2;
  const isAssigned = holder.init === literal || (holder.operator === '=' && holder.right === literal);
  return {
    name: node.name as string,
    time: findTime(node, parents),
    isCalled: parents.get(member)?.callee === member || isCallback(node, parents),
    isStored: isAssigned && parents.get(node)?.type !== 'SpreadElement',
    isOpened:
      !passesItself &&
      /^(MemberExpression|ForOfStatement|SpreadElement)$/.test(parents.get(node)?.type ?? ''),
    isPartOfRole: buildsRole(holder) && holder.callee !== node,
  };
}

function isCallback(node: SyntaxNode, parents: Parents): boolean {
  const parent = parents.get(node) as SyntaxNode;
  return ITERATING_METHOD.test(readMethodCall(parent)?.name ?? '');
}

const buildsRole = ({ callee }: SyntaxNode): boolean =>
  ROLE_BUILDERS.includes((callee as SyntaxNode | undefined)?.name as string);

/** Whether a node is a function that runs later than the code around it. */
const isDeferred = (node: SyntaxNode, parents: Parents): boolean =>
  isFunction(node) &&
  node.static !== true &&
  !isCallback(node, parents) &&
  parents.get(node)?.callee !== node;

const isInnerFunction = (node: SyntaxNode, parents: Parents): boolean =>
  isDeferred(node, parents) && hasAncestor(node, parents, (one) => isDeferred(one, parents));

function findTime(node: SyntaxNode, parents: Parents): Time {
  const holdsHandlers = (one: SyntaxNode): boolean =>
    buildsRole(one) || (one.key as SyntaxNode | undefined)?.name === 'outcomes';
  const isHandler = (one: SyntaxNode): boolean =>
    isDeferred(one, parents) && hasAncestor(one, parents, holdsHandlers);
  if (hasAncestor(node, parents, isHandler)) return 'handler';
  if (hasAncestor(node, parents, (one) => isInnerFunction(one, parents))) return 'inner function';
  return hasAncestor(node, parents, (one) => isDeferred(one, parents)) ? 'function' : 'now';
}
