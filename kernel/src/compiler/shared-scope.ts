/**
 * The single scope that all cells share. Each cell publishes its variables as getters and setters, so its own loops
 * use plain variables and its functions see assignments from other cells. A variable `a` of an earlier cell is
 * compiled to `__cells__.a`.
 */
import type * as Ts from '@tslab/typescript-for-tslab';

type Variables = Record<string, unknown>;

export interface Scope {
  /** The object that compiled cells call `__cells__`. */
  readonly exports: Variables;
  /** Adds the accessors of the cell that is starting. */
  share(variables: Variables): void;
  /** Adds a variable that no cell declares. */
  add(name: string, value: unknown): void;
  /** Records that the last cell failed, so some of its variables may be uninitialized. */
  failed(): void;
  /** Makes variables unreadable until they are declared again, because their values are unfinished. */
  discard(names: readonly string[]): void;
  /** Returns a function that makes these names refer to their present variables again. */
  preserve(names: readonly string[]): () => void;
}

export function createScope(): Scope {
  // V8 calls accessors ten times faster when they are on a prototype.
  const shared: Variables = Object.create(null);
  let last: PropertyDescriptorMap = {};
  return {
    exports: Object.create(shared),
    share(variables) {
      last = Object.getOwnPropertyDescriptors(variables);
      Object.defineProperties(shared, last);
    },
    add(name, value) {
      let current = value;
      Object.defineProperty(shared, name, {
        configurable: true,
        enumerable: true,
        get: () => current,
        set: (next) => {
          current = next;
        },
      });
    },
    failed() {
      for (const [name, descriptor] of Object.entries(last)) {
        Object.defineProperty(shared, name, { ...descriptor, get: () => readOrExplain(name, descriptor) });
      }
      last = {};
    },
    preserve(names) {
      const saved = names.map((name) => [name, Object.getOwnPropertyDescriptor(shared, name)] as const);
      return () => {
        for (const [name, descriptor] of saved) {
          if (descriptor) Object.defineProperty(shared, name, descriptor);
          delete last[name];
        }
      };
    },
    discard(names) {
      for (const name of names.filter((one) => one in shared)) {
        const refuse = () => throwUninitialized(name);
        Object.defineProperty(shared, name, { get: refuse, set: refuse });
        delete last[name];
      }
    },
  };
}

function readOrExplain(name: string, { get }: PropertyDescriptor): unknown {
  try {
    return get?.();
  } catch {
    return throwUninitialized(name);
  }
}

function throwUninitialized(name: string): never {
  throw new ReferenceError(
    `'${name}' is not initialized, because the cell that declares it stopped early. Run that cell again.`,
  );
}

/**
 * Replaces the exports of a cell's variables and result with calls to `__tslab__`, which makes the cell a plain
 * script.
 */
export function shareVariables(ts: typeof Ts): Ts.TransformerFactory<Ts.SourceFile> {
  const { factory } = ts;
  const accessors = ({ name }: Ts.ExportSpecifier): Ts.AccessorDeclaration[] => {
    const value = factory.createUniqueName('value');
    const assignment = factory.createExpressionStatement(factory.createAssignment(name, value));
    const parameter = factory.createParameterDeclaration(undefined, undefined, value);
    return [
      factory.createGetAccessorDeclaration(
        undefined,
        name.text,
        [],
        undefined,
        factory.createBlock([factory.createReturnStatement(name)]),
      ),
      factory.createSetAccessorDeclaration(
        undefined,
        name.text,
        [parameter],
        factory.createBlock([assignment]),
      ),
    ];
  };
  const ofTslab = (name: string): Ts.Expression =>
    factory.createPropertyAccessExpression(factory.createIdentifier('__tslab__'), name);
  /** Assigns the last expression to a property, so that an anonymous function does not get a variable's name. */
  const asResult = (statement: Ts.Statement): Ts.Statement => {
    if (!ts.isVariableStatement(statement)) return statement;
    const isExported = statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
    const initializer = statement.declarationList.declarations[0]?.initializer;
    if (!isExported || !initializer) return statement;
    const result = factory.createExpressionStatement(
      factory.createAssignment(ofTslab('result'), initializer),
    );
    // Map the generated statement to the expression, so that the debugger can stop there.
    return ts.setSourceMapRange(result, initializer);
  };
  return () => (file) => {
    const exported = file.statements.flatMap((statement) =>
      ts.isExportDeclaration(statement) && statement.exportClause && ts.isNamedExports(statement.exportClause)
        ? [...statement.exportClause.elements]
        : [],
    );
    const rest = file.statements.filter((statement) => !ts.isExportDeclaration(statement)).map(asResult);
    if (exported.length === 0) return factory.updateSourceFile(file, rest);
    const variables = factory.createObjectLiteralExpression(exported.flatMap(accessors));
    const call = factory.createExpressionStatement(
      factory.createCallExpression(ofTslab('share'), undefined, [variables]),
    );
    return factory.updateSourceFile(file, insertAfterDirectives(ts, rest, call));
  };
}

/** Puts a statement first, except for directives such as 'use strict', which work only there. */
export function insertAfterDirectives(
  ts: typeof Ts,
  statements: readonly Ts.Statement[],
  inserted: Ts.Statement,
): Ts.Statement[] {
  const start = statements.findIndex(
    (statement) => !ts.isExpressionStatement(statement) || !ts.isStringLiteral(statement.expression),
  );
  return [...statements.slice(0, start), inserted, ...statements.slice(start)];
}
