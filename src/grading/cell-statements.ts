import { type Node, parse } from 'acorn';
import { transform } from 'sucrase';
import { findDeclaredVariables, findFreeVariables, type SyntaxNode } from '../syntax/free-variables.js';

/**
 * A top-level statement of a cell, rewritten for a sloppy-mode script. Declarations become assignments to globals,
 * because cells share their variables and may redeclare them.
 */
export interface Statement {
  readonly code: string;
  /** The names that it declares or assigns. */
  readonly names: readonly string[];
  /** Its free variables. */
  readonly uses: ReadonlySet<string>;
  /** The module that it imports, if the sandbox does not provide it. */
  readonly foreign?: string;
}

/** Splits a cell into statements. Throws a SyntaxError if it is not valid TypeScript. */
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
    const uses = new Set(findFreeVariables(statement).keys());
    const text = textOf(statement);
    switch (statement.type) {
      case 'ImportDeclaration':
        return [rewriteImport(statement)];
      case 'VariableDeclaration': {
        const declared = statement.declarations as readonly (SyntaxNode & {
          id: SyntaxNode;
          init: SyntaxNode | null;
        })[];
        const names = findDeclaredVariables(statement);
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
        const names =
          type === 'AssignmentExpression' ? [...findFreeVariables(left as SyntaxNode).keys()] : [];
        return [{ code: text, names, uses }];
      }
      default:
        return [{ code: text, names: [], uses }];
    }
  });
}

/** The library's names are globals in the sandbox, so only renamed imports need code. */
function rewriteImport({ source, specifiers }: SyntaxNode): Statement {
  const module = (source as SyntaxNode).value as string;
  const pairs = (specifiers as SyntaxNode[]).map(({ imported, local }) => ({
    name: (imported as SyntaxNode | undefined)?.name as string | undefined,
    as: (local as SyntaxNode).name as string,
  }));
  const names = pairs.map(({ as }) => as);
  if (!/^quorumlab(\/|$)/.test(module)) return { code: '', names, uses: new Set(), foreign: module };
  const renamed = pairs.filter(({ name, as }) => name !== as);
  return {
    // A default or namespace import refers to the whole library.
    code: renamed.map(({ name = 'globalThis', as }) => `${as} = ${name};`).join(' '),
    names: renamed.map(({ as }) => as),
    uses: new Set(renamed.flatMap(({ name }) => name ?? [])),
  };
}

/** Selects the earlier statements that `own` depends on, directly or indirectly. The last declaration of a name wins. */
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
