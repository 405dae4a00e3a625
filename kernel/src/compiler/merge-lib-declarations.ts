/**
 * The declarations of JavaScript and of Node, 130 files, as two: for each cell the compiler goes through all files, and
 * joins what is declared in several.
 */
import { dirname, resolve } from 'node:path';
import type * as Ts from '@tslab/typescript-for-tslab';

const REFERENCE = /^\/\/\/ <reference (lib|path|types)="(.+?)".*\/>$/gm;
/** What has imports or exports of its own cannot be joined with others. */
const MODULE = /^(import|export)\b/m;
const NODE = /\/@types\/node\/(ts[\d.]+\/)?index\.d\.ts$/;

/**
 * Half of what Node declares is in these files, which nothing needs that cells have without an import: modules, by what is
 * imported.
 */
const RARE = new Map([
  ...[
    ...['assert', 'assert/strict', 'async_hooks', 'child_process', 'cluster', 'dgram', 'diagnostics_channel'],
    ...['dns', 'dns/promises', 'http', 'http2', 'https', 'os', 'readline', 'readline/promises', 'repl'],
    ...['sqlite', 'test', 'tls', 'v8', 'vm', 'zlib'],
  ].map((name): [string, string] => [name, `${name}.d.ts`]),
  ['inspector', 'inspector.generated.d.ts'],
  ['inspector/promises', 'inspector.generated.d.ts'],
  ['test/reporters', 'test.d.ts'],
]);
/** What a program can name of the library behind `fetch`, which is 46 files. */
const FETCH = /^\.\/(eventsource|fetch|formdata|header|patch|utility|websocket)$/;

/** The file that declares Node's module `specifier`, where `importer` needs one beside the index, which is at `index`. */
export function findOnDemandTypes(specifier: string, importer: string, index: string): string | undefined {
  const name = RARE.get(specifier.replace(/^node:/, ''));
  // The index names all modules, as types of `process.getBuiltinModule`.
  return name && !NODE.test(importer) ? index.replace(/(ts[\d.]+\/)?index\.d\.ts$/, name) : undefined;
}

/** Whether a file of declarations has to have what it imports: nobody meets the rest of the library behind `fetch`. */
export const isImportNeeded = (specifier: string, importer: string): boolean =>
  !importer.includes('/undici-types/') || FETCH.test(specifier);

/**
 * Makes the compiler, which reads files through `sys`, find all of `libs` in the first, and Node's in their index.
 *
 * @returns the path of the first
 */
export function mergeDeclarations(sys: Ts.System, libs: readonly string[]): string {
  const { readFile } = sys;
  const folder = dirname(sys.getExecutingFilePath());
  const lib = (name: string): string => slashed(resolve(folder, name));
  /** What is read instead of files: all of them, or nothing. */
  const texts = new Map<string, string>();

  function join(paths: readonly string[]): void {
    const references: string[] = [];
    const parts: string[] = [];
    /** Whether `path` is in it now. */
    const add = (path: string): boolean => {
      if (texts.has(path)) return true;
      const text = readFile.call(sys, path);
      if (text === undefined || MODULE.test(text)) return false;
      texts.set(path, '');
      for (const [whole, kind, name = ''] of text.matchAll(REFERENCE)) {
        if (NODE.test(path) && [...RARE.values()].includes(name.replace(/^(\.\.?\/)+/, ''))) continue;
        const other = kind === 'lib' ? lib(`lib.${name}.d.ts`) : slashed(resolve(dirname(path), name));
        if (kind === 'types' || !add(other)) {
          references.push(kind === 'path' ? `/// <reference path="${other}" />` : whole);
        }
      }
      parts.push(text.replace(REFERENCE, ''));
      return true;
    };
    paths.forEach(add);
    // References count at the top alone.
    if (paths[0]) texts.set(paths[0], [...references, ...parts].join('\n'));
  }

  const paths = libs.map(lib);
  sys.readFile = (path, encoding) => {
    const isNodes = NODE.test(path);
    // Those of JavaScript first: Node's refer to some of them.
    if (texts.size === 0 && (isNodes || paths.includes(path))) join(paths);
    if (isNodes && !texts.has(path)) join([path]);
    return texts.get(path) ?? readFile.call(sys, path, encoding);
  };
  return paths[0] as string;
}

function slashed(path: string): string {
  return path.replaceAll('\\', '/');
}
