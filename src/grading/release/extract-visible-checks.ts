/**
 * Extracts the part of a course's bundle that students may see. A bundler's tree shaking is not enough, because it keeps
 * every call, such as the `role({ … })` of a reference solution. This keeps only what the visible checks refer to.
 */
import { parse } from 'acorn';
import {
  findDeclaredVariables,
  findFreeVariables,
  mapParents,
  type SyntaxNode,
} from '../../syntax/free-variables.js';
import { distinct } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** A top-level declaration, or one member of a top-level object literal. */
interface Part {
  readonly declares: readonly string[];
  readonly node: SyntaxNode;
  readonly text: string;
  readonly member?: string;
}

const FORM = "export const … = assignment({ name: '…', … })";

/**
 * Returns two ES modules: `checks` exports the named assignments, without their hidden checks, and `values` exports an object
 * with the variables that those refer to.
 *
 * @param bundle the result of `bundleAssignments`
 * @throws ArgumentError if the bundle is written so that hidden and visible code cannot be told apart
 */
export function extractVisibleChecks(
  bundle: string,
  names: readonly string[],
): { checks: string; values: string } {
  const text = removeHiddenOptions(bundle);
  const body = parseModule(text);
  const definitions = findDefinitions(body);
  const roots = names.map((name) => {
    const found = definitions.find(({ options }) => getValue(options, 'name')?.value === name);
    if (found !== undefined) return found.variable;
    throw new ArgumentError(`To be released, the assignment '${name}' must be written as ${FORM}.`);
  });
  const parts = body.flatMap((statement) => splitStatement(statement, text));
  const kept = new Set<Part>();
  const keep = (variable: string, member?: string | null): void => {
    const all = parts.filter(({ declares }) => declares.includes(variable));
    const named = all.filter((part) => typeof member === 'string' && part.member === member);
    for (const part of named.length > 0 ? named : all) {
      if (kept.has(part)) continue;
      kept.add(part);
      for (const [name, references] of findFreeVariables(part.node))
        for (const { members } of references) keep(name, members[0]);
    }
  };
  for (const root of roots) keep(root);

  const isDefinition = createDefinitionTest(body);
  const calls = [...kept].flatMap(({ node }) => [...mapParents(node).keys()].filter(isDefinition));
  if (calls.some((call) => !definitions.some((one) => one.call === call)))
    throw new ArgumentError(
      `A visible check uses an assignment that is not written as ${FORM}. Rewrite it so.`,
    );

  const imports = body.filter(isImport).map(({ start, end }) => text.slice(start, end));
  const declarations = joinParts(parts.filter((part) => kept.has(part)));
  const toModule = (exported: string): string =>
    [...imports, ...declarations, `export default [{ ${exported} }];`].join('\n');
  const assignments = definitions.map(({ variable }) => variable);
  const variables = distinct([...kept].flatMap(({ declares }) => declares)).filter(
    (name) => !assignments.includes(name),
  );
  return { checks: toModule(roots.join(', ')), values: toModule(`values: { ${variables.join(', ')} }`) };
}

const parseModule = (text: string): SyntaxNode[] =>
  parse(text, { ecmaVersion: 'latest', sourceType: 'module' }).body as unknown as SyntaxNode[];

const isImport = ({ type }: SyntaxNode): boolean => type === 'ImportDeclaration';
const getName = (node: unknown): string => String((node as SyntaxNode).name ?? (node as SyntaxNode).value);
const getProperties = (node: SyntaxNode): SyntaxNode[] => node.properties as SyntaxNode[];

const getValue = (object: SyntaxNode, key: string): SyntaxNode | undefined =>
  getProperties(object).find((one) => getName(one.key) === key)?.value as SyntaxNode | undefined;

/** Whether a node is an object literal whose keys are all written out. */
const isPlainLiteral = (node: SyntaxNode | null | undefined): node is SyntaxNode =>
  node?.type === 'ObjectExpression' &&
  getProperties(node).every((one) => one.type === 'Property' && !one.computed);

/** Returns a test for calls of the library's `assignment`, under whatever name it is imported. */
function createDefinitionTest(body: readonly SyntaxNode[]): (node: SyntaxNode | null) => boolean {
  const specifiers = body.filter(isImport).flatMap(({ specifiers }) => specifiers as SyntaxNode[]);
  return (node) => {
    if (node?.type !== 'CallExpression') return false;
    const callee = node.callee as SyntaxNode;
    const isMember = callee.type === 'MemberExpression';
    const specifier = specifiers.find(
      ({ local }) => getName(local) === getName(isMember ? callee.object : callee),
    );
    return (
      specifier !== undefined &&
      getName(isMember ? callee.property : (specifier.imported ?? {})) === 'assignment'
    );
  };
}

/** Finds the top-level variables that hold `assignment({ … })`. */
function findDefinitions(body: readonly SyntaxNode[]) {
  const isDefinition = createDefinitionTest(body);
  return body
    .flatMap(({ declarations = [] }) => declarations as SyntaxNode[])
    .flatMap(({ id, init }) => {
      const call = init as SyntaxNode;
      const [options] = isDefinition(call) ? (call.arguments as SyntaxNode[]) : [];
      return isPlainLiteral(options) ? [{ variable: getName(id), call, options }] : [];
    });
}

/** What takes the place of each option that students must not see. */
const STAND_INS = new Map([
  ['hidden', 'withheld: true'],
  ['cases', 'cases() {}'],
]);

const removeHiddenOptions = (bundle: string): string =>
  findDefinitions(parseModule(bundle))
    .flatMap(({ options }) => getProperties(options).filter(({ key }) => STAND_INS.has(getName(key))))
    .reduceRight(
      (text, { key, start, end }) => text.slice(0, start) + STAND_INS.get(getName(key)) + text.slice(end),
      bundle,
    );

function splitStatement(statement: SyntaxNode, source: string): Part[] {
  const slice = ({ start, end }: SyntaxNode): string => source.slice(start, end);
  if (/^(Function|Class)Declaration$/.test(statement.type))
    return [{ declares: [getName(statement.id)], node: statement, text: slice(statement) }];
  if (statement.type !== 'VariableDeclaration') {
    // `__export` is the bundler's record of a file's exports.
    if (/^(import\b|export\b|__export\(|console\.|;)/.test(slice(statement))) return [];
    throw new ArgumentError(
      `An assignment file has the top-level statement \`${slice(statement).split('\n')[0]}\`, which could belong to a hidden check or a visible one. Move it into a function that returns its result.`,
    );
  }
  return (statement.declarations as SyntaxNode[]).flatMap((declarator): Part[] => {
    const node = { ...statement, declarations: [declarator] };
    const declares = findDeclaredVariables(node);
    const init = declarator.init as SyntaxNode | null;
    const isNamed = (declarator.id as SyntaxNode).type === 'Identifier';
    if (!isNamed || !isPlainLiteral(init) || getProperties(init).length === 0 || /\bthis\b/.test(slice(init)))
      return [{ declares, node, text: `${statement.kind} ${slice(declarator)};` }];
    // One object may hold both visible and hidden cases.
    return getProperties(init).map((one) => ({
      declares,
      node: one.value as SyntaxNode,
      text: slice(one),
      member: getName(one.key),
    }));
  });
}

/** Returns the source of each declaration, with the members of an object put together again. */
function joinParts(parts: readonly Part[]): string[] {
  return parts.flatMap((part) => {
    if (part.member === undefined) return [part.text];
    const members = parts.filter(({ declares }) => declares === part.declares);
    return members[0] === part
      ? [`var ${part.declares[0]} = { ${members.map(({ text }) => text).join(', ')} };`]
      : [];
  });
}
