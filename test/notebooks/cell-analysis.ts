/** Static analysis of code cells. docs/administration/jupyter.md explains the rules for plain tslab. */
import { parse } from 'acorn';
import { analyze } from 'eslint-scope';
import { transform } from 'sucrase';
import { mapParents, type SyntaxNode } from '../../src/syntax/free-variables.js';
import { isWritten } from '../../src/syntax/mutations.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import type { Cell } from './load-notebooks.js';

function analyzeCell(source: string) {
  const options = { disableESTransforms: true, keepUnusedImports: true };
  const { code } = transform(source, { transforms: ['typescript'], ...options });
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true });
  const parents = mapParents(program as unknown as SyntaxNode);
  const { globalScope } = analyze(program as never, { ecmaVersion: 2026, sourceType: 'module' });
  const free = (globalScope?.through ?? []).map(({ identifier }) => identifier as unknown as SyntaxNode);
  const declared = globalScope?.childScopes[0]?.variables.map(({ name }) => name) ?? [];
  return { parents, free, declared };
}

/** The variables that a cell declares or imports, and those that it takes from elsewhere. */
export function listVariables(source: string): { declared: string[]; used: string[] } {
  const { declared, free } = analyzeCell(source);
  return { declared, used: [...new Set(free.map(({ name }) => name as string))] };
}

/** Finds the values and types that a visible cell uses, although so far only collapsed cells have imported them. */
export function findHiddenImports(cells: readonly Pick<Cell, 'id' | 'source' | 'metadata'>[]): string[] {
  const imported = new Set<string>();
  const visible = new Set<string>();
  return cells.flatMap(({ id, source, metadata }) => {
    const statements = splitStatements(source);
    const isCollapsed = metadata.jupyter?.source_hidden === true;
    for (const { text, declares } of statements)
      for (const name of declares) {
        if (!isCollapsed) visible.add(name);
        else if (text.startsWith('import ')) imported.add(name);
        else imported.delete(name);
      }
    if (isCollapsed) return [];
    const used = new Set(statements.flatMap(({ uses }) => uses));
    return [...used]
      .filter((name) => imported.has(name) && !visible.has(name))
      .map((name) => `${id}: ${name}`);
  });
}

const AFTER_ES2022 =
  /^(findLast(Index)?|toSorted|toReversed|toSpliced|groupBy|fromAsync|withResolvers|isSubsetOf|isSupersetOf|isDisjointFrom|symmetricDifference)$/;

/** Finds code that runs on our kernel, but fails or behaves differently on plain tslab. */
export function findTslabProblems(source: string, earlierCode = ''): string[] {
  if (/^%/m.test(source)) return ['tslab has no % commands'];
  const { parents, free } = analyzeCell(source);
  const problems: string[] = [];
  const report = (node: SyntaxNode, text: string) => problems.push(`line ${node.loc?.start.line}: ${text}`);
  for (const node of free) {
    const name = node.name as string;
    if (name === 'jupyter' || name === 'prompt') report(node, `tslab has no \`${name}\``);
    else if (name in globalThis) continue;
    else if (isWritten(node, parents)) report(node, `do not assign to \`${name}\` of an earlier cell`);
    else if (parents.get(node)?.shorthand) report(node, `write \`${name}: ${name}\``);
  }
  for (const node of parents.keys()) {
    const member = node.type === 'MemberExpression' && !node.computed && (node.property as SyntaxNode).name;
    if (member && AFTER_ES2022.test(member as string)) report(node, `\`${member}\` is newer than ES2022`);
    const isRenamed =
      parents.get(node)?.type === 'ObjectPattern' && node.type === 'Property' && !node.shorthand;
    const key = isRenamed && ((node.key as SyntaxNode).name as string);
    // Without types, any mention of the name counts as a declaration of the property.
    if (key && earlierCode.split(/[^\w$]+/).includes(key))
      report(node, `read \`.${key}\` instead of destructuring it`);
    if (node.type === 'ForOfStatement' && node.await) report(node, 'tslab has no top-level `for await`');
    if (node.type === 'ImportDeclaration' && /^\.\./.test((node.source as SyntaxNode).value as string)) {
      report(node, 'tslab cannot import from a parent folder');
    }
  }
  return problems;
}

/** Finds guesses that are filled in, and answers that can be read in the code. */
export function findSpoiledGuesses(source: string): string[] {
  const problems = source
    .split('\n')
    .filter((line) => line.includes('// yours') && !/^const \w+ = null; \/\/ yours: \S/.test(line))
    .map((line) => `write \`const name = null; // yours: what to enter\` instead of \`${line}\``);
  for (const node of analyzeCell(source).parents.keys()) {
    if (node.type !== 'CallExpression' || (node.callee as SyntaxNode).name !== 'guessed') continue;
    const [, answer, options] = node.arguments as SyntaxNode[];
    if (answer?.type === 'Literal') problems.push(`compute the answer ${answer.raw}`);
    if (
      (options?.properties as SyntaxNode[] | undefined)?.some(
        ({ key }) => (key as SyntaxNode)?.name === 'why',
      )
    ) {
      problems.push('move `why` to the text below the result');
    }
  }
  return problems;
}
