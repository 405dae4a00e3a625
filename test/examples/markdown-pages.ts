/** Lists the documentation's pages, and reads their links and anchors. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readAnchors, readLinks } from '../support/markdown-links.mjs';

export const repository = resolve(import.meta.dirname, '..', '..');

/** The written pages, and the core page of the generated API reference. */
export const pages: readonly string[] = globSync(
  [
    '*.md',
    'docs/{,administration/,contributing/}*.md',
    'docs/api/core.md',
    '{bench,data,examples,export,jupyterlab,kernel,notebooks,scripts,src,test,test/stored,web}/README.md',
  ],
  { cwd: repository },
)
  .map((page) => page.replaceAll('\\', '/'))
  .sort();

export const readPage = (page: string): string => readFileSync(join(repository, page), 'utf8');

/** Returns the targets of a page's links within the repository, as they are written. */
export const listLinks = (page: string): string[] => readLinks(join(repository, page));

const anchorsByFile = new Map<string, ReadonlySet<string>>();

/** Whether a link from the root of the repository leads to an existing file, and to an anchor in it. */
export function isValidLink(link: string): boolean {
  const [file = '', anchor] = link.split('#');
  if (!existsSync(join(repository, file))) return false;
  if (anchor === undefined) return true;
  const anchors = anchorsByFile.get(file) ?? readAnchors(join(repository, file));
  anchorsByFile.set(file, anchors);
  return anchors.has(anchor);
}
