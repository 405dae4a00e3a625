import * as library from '../../dist/index.js';
import { toCommonJs } from '../../src/syntax/strip-types.node.js';
import { splitStatements } from '../../src/syntax/typescript-statements.js';
import { listVariables } from './cell-analysis.js';
import { type Notebook, notebooks } from './load-notebooks.js';

// biome-ignore lint/suspicious/noExplicitAny: the kernel checks a cell's types; a test cannot know them
type Values = Record<string, any>;

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

const listStatements = ({ cells }: Notebook) =>
  cells.flatMap(({ id, cell_type, source }, cell) =>
    cell_type === 'code'
      ? splitStatements(source).map(({ text }) => ({ id, cell, text, ...listVariables(text) }))
      : [],
  );

type Statement = ReturnType<typeof listStatements>[number];

/** Parsing a notebook takes longer than evaluating most of its declarations. */
const statementsByNotebook = new Map<Notebook, Statement[]>();

/**
 * Evaluates declarations from a notebook's cells against the built library. Only the declarations that they depend on
 * are run, so figures and searches in the same cells cost nothing. Statements that declare nothing are skipped.
 *
 * @param notebook the start of a file name, such as '05' or '07b'
 * @param wanted variable names (the last declaration counts), or cell ids (everything that the cell declares)
 * @param overrides values that replace the notebook's variables of the same name, such as `{ nodes: 5 }`
 */
export async function evaluateCells(
  notebook: string,
  wanted: readonly string[],
  overrides: Values = {},
): Promise<Values> {
  const found = notebooks.find(({ file }) => file.startsWith(`${notebook}-`) || file === notebook);
  if (!found) throw new Error(`There is no notebook ${notebook}.`);
  const statements = statementsByNotebook.get(found) ?? listStatements(found);
  statementsByNotebook.set(found, statements);
  const findDeclaration = (name: string, lastCell = Infinity): Statement | undefined =>
    statements.findLast(({ cell, declared }) => cell <= lastCell && declared.includes(name));
  for (const name of Object.keys(overrides)) {
    if (!findDeclaration(name)) throw new Error(`${found.file} has no variable ${name} to override.`);
  }

  const results = new Map<Statement, Values>();
  const running = new Set<Statement>();
  async function evaluate(statement: Statement): Promise<Values> {
    const known = results.get(statement);
    if (known) return known;
    if (running.has(statement)) throw new Error(`Cell ${statement.id} has mutually recursive declarations.`);
    running.add(statement);
    const scope: Values = {};
    for (const name of statement.used) {
      const declaration = findDeclaration(name, statement.cell);
      if (Object.hasOwn(overrides, name)) scope[name] = overrides[name];
      else if (declaration) scope[name] = (await evaluate(declaration))[name];
    }
    const code = toCommonJs(
      `${statement.text}\nexport const values = [${statement.declared}];`,
      statement.id,
    );
    const exports: Values = {};
    await AsyncFunction(
      'exports',
      'require',
      ...Object.keys(scope),
      code,
    )(exports, requireLibrary, ...Object.values(scope));
    const values = Object.fromEntries(statement.declared.map((name, i) => [name, exports.values[i]]));
    results.set(statement, values);
    return values;
  }

  const values: Values = {};
  for (const name of wanted) {
    const declaration = findDeclaration(name);
    const inCell = statements.filter(({ id, declared }) => id === name && declared.length > 0);
    if (declaration) values[name] = (await evaluate(declaration))[name];
    else if (inCell.length > 0) for (const one of inCell) Object.assign(values, await evaluate(one));
    else throw new Error(`${found.file} has no variable or declaring cell named ${name}.`);
  }
  return { ...values, ...overrides };
}

function requireLibrary(name: string): typeof library {
  if (name !== 'quorumlab') throw new Error(`evaluateCells() provides only 'quorumlab', not '${name}'.`);
  return library;
}
