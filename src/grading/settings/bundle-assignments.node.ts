import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { ArgumentError } from '../../util/arguments/errors.js';
import { decodeUnicode } from '../../util/text/decode-text.js';

/** Source files, apart from hidden files, declarations and tests. */
const SOURCE_FILE = /^(?!\.)(?!.*\.(d|test|spec)\.).*\.m?[jt]s$/;

/** The code and the data that esbuild can import. */
const LOADED_FILE = /\.([cm]?[jt]sx?|json|txt)$/;

/** The entries whose names the root entry also exports. */
const LIBRARY_ENTRY = /^quorumlab(\/(?!play$|parallel$)[a-z]+)?$/;

/** Lists the names of the source files in a course's `assignments` folder. */
export function listAssignmentFiles(course: string): string[] {
  const folder = resolve(course, 'assignments');
  return existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => SOURCE_FILE.test(name))
        .sort()
    : [];
}

/**
 * Bundles the files in a course's `assignments` folder into one ES module that imports only the library. Its default
 * export lists the exports of each file. Returns '' if there are no files.
 *
 * @param edit changes the text of each source or data file before it is compiled
 * @throws ArgumentError if a file does not compile
 */
export async function bundleAssignments(
  course: string,
  edit: (text: string, file: string) => string = (text) => text,
  files: readonly string[] = listAssignmentFiles(course),
): Promise<string> {
  const folder = resolve(course, 'assignments');
  if (files.length === 0) return '';
  const imports = files.map((name, i) => `import * as file${i} from ${JSON.stringify(`./${name}`)};`);
  const plugin: Plugin = {
    name: 'assignments',
    setup(build) {
      build.onResolve({ filter: /^quorumlab(\/|$)/ }, ({ path }) =>
        LIBRARY_ENTRY.test(path)
          ? { path: 'quorumlab', external: true }
          : { errors: [{ text: `A check cannot import '${path}'. Import from 'quorumlab'` }] },
      );
      build.onLoad({ filter: LOADED_FILE }, ({ path }) => ({
        contents: edit(decodeUnicode(readFileSync(path)), path),
        loader: path.endsWith('ts') ? 'ts' : 'default',
      }));
    },
  };
  const { build } = await loadEsbuild();
  try {
    const { outputFiles } = await build({
      stdin: {
        contents: `${imports.join('')} export default [${files.map((_, i) => `file${i}`)}];`,
        resolveDir: folder,
      },
      // Relative paths in the bundle keep its hash the same when the course moves.
      absWorkingDir: resolve(course),
      bundle: true,
      write: false,
      format: 'esm',
      target: 'es2022',
      tsconfigRaw: {},
      logLevel: 'silent',
      plugins: [plugin],
    });
    return outputFiles[0]?.text ?? '';
  } catch (error) {
    const [first] = (error as BuildFailure).errors ?? [];
    if (first === undefined) throw error;
    if (first.detail instanceof ArgumentError) throw first.detail;
    const where = first.location ? `${join(course, first.location.file)}:${first.location.line}` : folder;
    const hint = /resolve "node:/.test(first.text)
      ? ' Checks also run in a browser, so they cannot use Node modules.'
      : '';
    throw new ArgumentError(`${where}: ${first.text}.${hint}`);
  }
}

async function loadEsbuild(): Promise<typeof import('esbuild')> {
  try {
    return await import('esbuild');
  } catch {
    throw new ArgumentError(
      "A course's own assignments need the package esbuild. Run `npm install esbuild`.",
    );
  }
}

/** Converts a bundle to the `program` of a course: CommonJS without comments or a source map. */
export async function toProgram(bundle: string): Promise<string> {
  if (bundle === '') return '';
  const { transform } = await loadEsbuild();
  const options = { format: 'cjs', minifyWhitespace: true, legalComments: 'none' } as const;
  return `'use strict';${(await transform(bundle, options)).code}`;
}
