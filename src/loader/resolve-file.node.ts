import { statSync } from 'node:fs';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Each ending in an import that may stand for the TypeScript it would be built from. */
const BUILT_FROM: { readonly [ending: string]: string } = { '.js': '.ts', '.mjs': '.mts', '.cjs': '.cts' };

const LEFT_OUT = ['.ts', '.mts', '.js', '.mjs', '.cts', '.cjs', '.json', '/index.ts', '/index.js'];

/** The file behind `./role`, or behind `./role.js` where there is only a role.ts; undefined where there is none. */
export function resolveFile(specifier: string, from?: string): string | undefined {
  if (!URL.canParse(specifier, from)) return undefined;
  const { href } = new URL(specifier, from);
  const ending = extname(href);
  const built = BUILT_FROM[ending];
  return [
    href,
    ...(built === undefined ? [] : [href.slice(0, -ending.length) + built]),
    ...LEFT_OUT.map((more) => href + more),
  ].find(isFile);
}

const isFile = (href: string): boolean =>
  href.startsWith('file:') && (statSync(fileURLToPath(href), { throwIfNoEntry: false })?.isFile() ?? false);
