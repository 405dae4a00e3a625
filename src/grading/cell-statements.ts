import { type Node, parse } from 'acorn';
import { transform } from 'sucrase';
import { namesIn } from '../engines/batches/serializer/parse-function.js';
import type { SyntaxNode } from '../syntax/free-variables.js';

/**
 * A statement at the top of a cell, for a script in sloppy mode. Its declarations have become assignments to global variables: cells
 * share what they declare, and may declare it again.
 */
export interface Statement {
  readonly code: string;
  /** What it declares, or sets. */
  readonly names: readonly string[];
  /** All names that occur in it. */
  readonly uses: ReadonlySet<string>;
  /** A module that it imports, and the box does not have. */
  readonly foreign?: string;
}

/** @throws SyntaxError where it is no TypeScript */
export function parseStatements(cell: string): Statement[] {
  const { code } = transform(cell, {
    transforms: ['typescript'],
    disableESTransforms: true,
    // Other cells may use them.
    keepUnusedImports: true,
  });
  const { body } = parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    allowAwaitOutsideFunction: true,
  });
  const textOf = ({ start, end }: Node) => code.slice(start, end);
  return (body as unknown as SyntaxNode[]).flatMap((node): Statement[] => {
    const statement =
      (node.type === 'ExportNamedDeclaration' && (node.declaration as SyntaxNode | null)) || node;
    const uses = namesIn(statement);
    const text = textOf(statement);
    switch (statement.type) {
      case 'ImportDeclaration':
        return [imported(statement)];
      case 'VariableDeclaration': {
        const declared = statement.declarations as readonly (SyntaxNode & {
          id: SyntaxNode;
          init: SyntaxNode | null;
        })[];
        const names = declared.flatMap(({ id }) => [...namesIn(id)]);
        const set = declared.map(({ id, init }) => `(${textOf(id)} = ${init ? textOf(init) : 'undefined'});`);
        return [{ code: set.join(' '), names, uses }];
      }
      case 'ClassDeclaration': {
        const name = (statement.id as SyntaxNode).name as string;
        return [{ code: `${name} = ${text}`, names: [name], uses }];
      }
      case 'FunctionDeclaration':
        return [{ code: text, names: [(statement.id as SyntaxNode).name as string], uses }];
      case 'ExpressionStatement': {
        const { type, left } = statement.expression as SyntaxNode;
        return [{ code: text, names: type === 'AssignmentExpression' ? [...namesIn(left)] : [], uses }];
      }
      default:
        return [{ code: text, names: [], uses }];
    }
  });
}

/** In the box all names of the library are there without an import. */
function imported({ source, specifiers }: SyntaxNode): Statement {
  const module = (source as SyntaxNode).value as string;
  const pairs = (specifiers as SyntaxNode[]).map(({ imported, local }) => ({
    name: (imported as SyntaxNode | undefined)?.name as string | undefined,
    as: (local as SyntaxNode).name as string,
  }));
  const names = pairs.map(({ as }) => as);
  if (!/^quorumlab(\/|$)/.test(module)) return { code: '', names, uses: new Set(), foreign: module };
  const renamed = pairs.filter(({ name, as }) => name !== as);
  return {
    // A default import, or `* as library`, is all of it.
    code: renamed.map(({ name = 'globalThis', as }) => `${as} = ${name};`).join(' '),
    names: renamed.map(({ as }) => as),
    uses: new Set(renamed.flatMap(({ name }) => name ?? [])),
  };
}

/**
 * Of the cells above an assignment, the statements that its own need, directly or through others: the last one that declares a name
 * is the one that counts.
 */
export function findDependencies(above: readonly Statement[], own: readonly Statement[]): Statement[] {
  const wanted = new Set(own.flatMap(({ uses }) => [...uses]));
  const done = new Set<string>();
  return above
    .toReversed()
    .filter(({ names, uses }) => {
      if (!names.some((name) => wanted.has(name) && !done.has(name))) return false;
      for (const name of names) done.add(name);
      for (const name of uses) wanted.add(name);
      return true;
    })
    .toReversed();
}
