import { statSync } from 'node:fs';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The TypeScript extension that each JavaScript extension in an import may refer to. */
const SOURCE_EXTENSIONS: { readonly [extension: string]: string } = {
  '.js': '.ts',
  '.mjs': '.mts',
  '.cjs': '.cts',
};

const IMPLIED_SUFFIXES = ['.ts', '.mts', '.js', '.mjs', '.cts', '.cjs', '.json', '/index.ts', '/index.js'];

/**
 * Resolves `./role` or `./role.js` to the URL of an existing file, such as role.ts. Returns undefined if there is none.
 */
export function resolveFile(specifier: string, from?: string): string | undefined {
  if (!URL.canParse(specifier, from)) return undefined;
  const { href } = new URL(specifier, from);
  const extension = extname(href);
  const sourceExtension = SOURCE_EXTENSIONS[extension];
  return [
    href,
    ...(sourceExtension === undefined ? [] : [href.slice(0, -extension.length) + sourceExtension]),
    ...IMPLIED_SUFFIXES.map((suffix) => href + suffix),
  ].find(isFile);
}

const isFile = (href: string): boolean =>
  href.startsWith('file:') && (statSync(fileURLToPath(href), { throwIfNoEntry: false })?.isFile() ?? false);
