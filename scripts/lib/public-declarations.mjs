/** Compares the declarations that users of two builds can reach: what the entries export, and all that it refers to. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/** @typedef {typeof import('@tslab/typescript-for-tslab')} Compiler */
/** @typedef {import('@tslab/typescript-for-tslab').Node} Node */
/** @typedef {import('@tslab/typescript-for-tslab').Symbol} CompilerSymbol */

/**
 * Lists the declaration files of a package's entries.
 * @param {string} folder
 */
function listEntries(folder) {
  /** @type {{ name: string, exports: Record<string, { types?: string }> }} */
  const { name, exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return Object.entries(exports).flatMap(([key, { types }]) =>
    types && !key.includes('*') ? [{ specifier: name + key.slice(1), file: join(folder, types) }] : [],
  );
}

/**
 * @param {Compiler} ts
 * @param {string} root
 * @param {string[]} packages their folders
 * @returns {Map<string, string[]>} the lines of each declaration without comments, and the names of each entry
 */
function readDeclarations(ts, root, packages) {
  const entries = packages.flatMap((folder) => listEntries(join(root, folder)));
  const files = entries.map(({ file }) => file);
  const program = ts.createProgram(files, { module: ts.ModuleKind.NodeNext, types: [] });
  const checker = program.getTypeChecker();
  const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed });
  /** @type {Map<string, string[]>} */
  const declarations = new Map();
  /** @type {Set<CompilerSymbol>} */
  const reached = new Set();

  /** @param {CompilerSymbol | undefined} symbol */
  const reach = (symbol) => {
    if (symbol) reached.add(symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  };
  /** @param {Node} node */
  const reachNames = (node) => {
    if (ts.isIdentifier(node)) reach(checker.getSymbolAtLocation(node));
    ts.forEachChild(node, reachNames);
  };

  for (const { specifier, file } of entries) {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    const exported = module ? checker.getExportsOfModule(module) : [];
    declarations.set(`the names of ${specifier}`, exported.map(({ name }) => name).sort());
    exported.forEach(reach);
  }
  // The loop also visits the symbols that it adds.
  for (const symbol of reached) {
    for (const node of symbol.declarations ?? []) {
      const source = node.getSourceFile();
      const path = relative(root, source.fileName).replaceAll('\\', '/');
      if (path.includes('node_modules/')) continue;
      if (node === source) checker.getExportsOfModule(symbol).forEach(reach);
      // Members and parameters are printed with the declaration that contains them.
      else if ((ts.isVariableDeclaration(node) ? node.parent.parent : node).parent === source) {
        const key = `${symbol.name} in ${path}`;
        const lines = printer.printNode(ts.EmitHint.Unspecified, node, source).split('\n');
        declarations.set(key, [...(declarations.get(key) ?? []), ...lines]);
        reachNames(node);
      }
    }
  }
  return declarations;
}

/**
 * Describes each declaration that was added, removed or changed, with the lines that only one build has.
 * @param {Compiler} ts
 * @param {string} oldRoot
 * @param {string} newRoot
 * @param {string[]} packages their folders in both
 */
export function listChangedDeclarations(ts, oldRoot, newRoot, packages) {
  const before = readDeclarations(ts, oldRoot, packages);
  const after = readDeclarations(ts, newRoot, packages);
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((key) => {
    const [old, now] = [before.get(key), after.get(key)];
    if (old === undefined) return `added: ${key}`;
    if (now === undefined) return `removed: ${key}`;
    if (old.join('\n') === now.join('\n')) return [];
    const removed = old.filter((line) => !now.includes(line)).map((line) => `  - ${line.trim()}`);
    const added = now.filter((line) => !old.includes(line)).map((line) => `  + ${line.trim()}`);
    return [`changed: ${key}`, ...removed, ...added].join('\n');
  });
}
