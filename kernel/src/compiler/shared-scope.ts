/**
 * The variables of all cells: one scope, as in a file. A cell shares its own by getters and setters, so that its loops
 * run on plain variables, and what another cell assigns is seen by its functions. tslab writes `exports.a` for a
 * variable `a` of an earlier cell.
 */
import type * as Ts from '@tslab/typescript-for-tslab';

type Variables = Record<string, unknown>;

export interface Scope {
  /** What cells call `exports`. */
  readonly exports: Variables;
  /** Takes over the variables of the cell that begins: an accessor each. */
  share(variables: Variables): void;
  /** One that no cell declares. */
  add(name: string, value: unknown): void;
  /** The last cell has failed: some of its variables may never have got a value. */
  failed(): void;
}

export function createScope(): Scope {
  // V8 is ten times as fast where accessors are those of a prototype.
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
        Object.defineProperty(shared, name, { ...descriptor, get: () => currentOf(name, descriptor) });
      }
      last = {};
    },
  };
}

function currentOf(name: string, { get }: PropertyDescriptor): unknown {
  try {
    return get?.();
  } catch {
    throw new ReferenceError(
      `'${name}' has no value: the cell that declares it ended before it got one. Run that cell again.`,
    );
  }
}

/** tslab has a cell export its variables and its result. Without other modules' syntax it is a plain script, and shares them. */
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
  /** The value of the last expression is no variable: a function that stands there has no name. */
  const asResult = (statement: Ts.Statement): Ts.Statement => {
    if (!ts.isVariableStatement(statement)) return statement;
    const isExported = statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
    const initializer = statement.declarationList.declarations[0]?.initializer;
    if (!isExported || !initializer) return statement;
    const result = factory.createExpressionStatement(
      factory.createAssignment(ofTslab('result'), initializer),
    );
    // The statement was typed, but for its beginning: a debugger can stop there.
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
    // A 'use strict' stays first.
    const start = rest.findIndex(
      (statement) => !ts.isExpressionStatement(statement) || !ts.isStringLiteral(statement.expression),
    );
    return factory.updateSourceFile(file, [...rest.slice(0, start), call, ...rest.slice(start)]);
  };
}
