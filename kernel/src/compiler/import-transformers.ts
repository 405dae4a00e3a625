import type * as Ts from '@tslab/typescript-for-tslab';

/**
 * Rewrites `import(x)` to `require.import(x)` and `import.meta` to `require.importMeta`, both provided by
 * `module-loader.ts`. Node's own `import()` would not compile TypeScript or see edits, and `import.meta` is a syntax
 * error in CommonJS.
 */
export function rewriteDynamicImports(ts: typeof Ts): Ts.TransformerFactory<Ts.SourceFile> {
  const ofRequire = (name: string): Ts.Expression =>
    ts.factory.createPropertyAccessExpression(ts.factory.createIdentifier('require'), name);
  return (context) => (file) => {
    const visit = (node: Ts.Node): Ts.Node => {
      if (ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword) {
        return ofRequire('importMeta');
      }
      const visited = ts.visitEachChild(node, visit, context);
      return ts.isCallExpression(visited) && visited.expression.kind === ts.SyntaxKind.ImportKeyword
        ? ts.factory.updateCallExpression(visited, ofRequire('import'), undefined, visited.arguments)
        : visited;
    };
    return ts.visitNode(file, visit) as Ts.SourceFile;
  };
}

/**
 * Renames a module's own `require` (`const require = createRequire(import.meta.url)`), because the compiled module
 * needs that name.
 */
export function renameLocalRequire(ts: typeof Ts): Ts.TransformerFactory<Ts.SourceFile> {
  return (context) => (file) => {
    const declares = file.statements.some(
      (statement) =>
        ts.isVariableStatement(statement) &&
        statement.declarationList.declarations.some(({ name }) => isRequire(name)),
    );
    if (!declares) return file;
    const renamed = ts.factory.createUniqueName('require');
    const visit = (node: Ts.Node): Ts.Node => {
      if (ts.isShorthandPropertyAssignment(node) && isRequire(node.name)) {
        return ts.factory.createPropertyAssignment(node.name, renamed);
      }
      return isRequire(node) && !isPropertyName(node) ? renamed : ts.visitEachChild(node, visit, context);
    };
    return ts.visitNode(file, visit) as Ts.SourceFile;
  };

  function isRequire(node: Ts.Node): boolean {
    return ts.isIdentifier(node) && node.text === 'require';
  }

  function isPropertyName(node: Ts.Node): boolean {
    const { parent } = node;
    return (ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent)) && parent.name === node;
  }
}
