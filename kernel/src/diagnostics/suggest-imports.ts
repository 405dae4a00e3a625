/** Where a name that no one has declared could be imported from: a package that is lent, or one of Node's modules. */
import { readFileSync } from 'node:fs';
import type * as Ts from '@tslab/typescript-for-tslab';
import { providedTypes } from '../modules/provided-packages.js';

/** The import statements that would bring `name`: one, or where two of Node's modules have it, two. */
export function suggestImports(ts: typeof Ts, name: string): readonly string[] {
  lent ??= new Map(providedTypes().map((types) => [types.name, exportedBy(ts, types.path)]));
  const lender = [...lent].find(([, names]) => names.has(name))?.[0];
  if (lender !== undefined) return [`import { ${name} } from '${lender}';`];
  if (NODE_MODULES.includes(name)) return [`import ${name} from 'node:${name}';`];
  nodes ??= exportedByNode();
  return (nodes.get(name) ?? []).slice(0, 2).map((module) => `import { ${name} } from '${module}';`);
}

/** The names that lent packages export, by package. */
let lent: ReadonlyMap<string, ReadonlySet<string>> | undefined;
let nodes: ReadonlyMap<string, readonly string[]> | undefined;

/** The names, of values and types, that a file of declarations exports by name. */
function exportedBy(ts: typeof Ts, path: string): Set<string> {
  const file = ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest);
  return new Set(
    file.statements.flatMap((statement) =>
      ts.isExportDeclaration(statement) && statement.exportClause && ts.isNamedExports(statement.exportClause)
        ? statement.exportClause.elements.map((element) => element.name.text)
        : [],
    ),
  );
}

/**
 * The built-in modules whose names are suggested, the likeliest first. The list is explicit because loading an
 * experimental module prints a warning, and new versions of Node add such modules.
 */
const NODE_MODULES = [
  ...['fs', 'path', 'util', 'events', 'fs/promises', 'assert', 'assert/strict', 'async_hooks', 'buffer'],
  ...['child_process', 'crypto', 'dgram', 'dns', 'dns/promises', 'http', 'http2', 'https', 'net', 'os'],
  ...['perf_hooks', 'process', 'querystring', 'readline', 'readline/promises', 'stream', 'stream/consumers'],
  ...['stream/promises', 'stream/web', 'string_decoder', 'timers', 'timers/promises', 'tls', 'url'],
  ...['util/types', 'worker_threads', 'zlib', 'test'],
];

/** Node's modules by the names they export, the likeliest first. */
function exportedByNode(): Map<string, string[]> {
  const found = new Map<string, string[]>();
  for (const module of NODE_MODULES.map((name) => `node:${name}`)) {
    for (const name of Object.keys(process.getBuiltinModule(module) ?? {})) {
      const modules = found.get(name) ?? [];
      found.set(name, modules);
      modules.push(module);
    }
  }
  return found;
}
