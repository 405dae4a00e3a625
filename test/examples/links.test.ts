/** Checks the links and test commands of the docs, and the links of earlier releases, without building the site. */
// @module-tag main
import { globSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createMovedNotice, MOVED_FILES, REDIRECTS } from '../../web/build/redirects.mjs';
import { listReleasedLinks } from '../support/releases.js';
import { isValidLink, listLinks, pages, readPage, repository } from './markdown-pages.js';

/** Returns a page's links as links from the root of the repository. */
const resolveLinks = (page: string): string[] =>
  listLinks(page).map((link) => (link.startsWith('#') ? page + link : posix.join(posix.dirname(page), link)));

describe('the docs', () => {
  test.each(pages)('%s has no broken links or anchors', (page) => {
    expect(resolveLinks(page).filter((link) => !isValidLink(link))).toEqual([]);
  });

  test('the index lists every page of the manual', () => {
    const listed = [...resolveLinks('docs/README.md'), 'docs/README.md', ...MOVED_FILES];
    expect(pages.filter((page) => page.startsWith('docs/') && !listed.includes(page))).toEqual([]);
  });

  // At its prompt, the shell of macOS passes a comment to the command as arguments.
  test('no documented or suggested command ends in a comment', () => {
    const helpTexts = ['scripts/lib/arguments.mjs', ...globSync('src/cli/**/*.ts', { cwd: repository })];
    const commented = /^\s*(\$ )?(npm|npx|node|quorumlab|git|pip|\.venv\S+) .* # .*/gm;
    expect([...pages, ...helpTexts].flatMap((file) => readPage(file).match(commented) ?? [])).toEqual([]);
  });

  test('every page that names the supported versions of Python names the same ones', () => {
    const findVersions = (page: string) => /Python\S* (3\.\d+( to 3\.\d+)?)/.exec(readPage(page))?.[1];
    const versions = ['README.md', 'docs/setup.md'].map(findVersions);
    expect([...new Set(versions)]).toEqual([expect.stringContaining(' to ')]);
  });

  test('every filter in a documented `npm test` command matches a test file', () => {
    const files = globSync('{,kernel/,export/}test/**/*.test.ts', { cwd: repository }).map((file) =>
      file.replaceAll('\\', '/'),
    );
    const filters = pages
      .flatMap((page) => [...readPage(page).matchAll(/npm test --((?:\s+[a-z][\w./-]*)+?) *(?:`|#|$)/gm)])
      .flatMap(([, words = '']) => words.trim().split(/\s+/))
      .filter((filter) => !['quick', 'ci', 'all'].includes(filter));
    expect(filters).toContain('test/model');
    expect(filters.filter((filter) => !files.some((file) => file.includes(filter)))).toEqual([]);
  });
});

describe('links from earlier releases', () => {
  test('every released page and anchor still exists, or is in docs/redirects.json', () => {
    const links = listReleasedLinks();
    expect(links).toContain('docs/scale.md#estimates');
    expect(links.filter((link) => !REDIRECTS.has(link) && !isValidLink(link))).toEqual([]);
  });

  test('every redirect leads directly to an existing page and anchor', () => {
    const targets = [...REDIRECTS.values()];
    expect(targets.filter((target) => !isValidLink(target) || REDIRECTS.has(target))).toEqual([]);
  });

  test('no redirect is defined for a section that still exists', () => {
    expect([...REDIRECTS.keys()].filter((link) => link.includes('#') && isValidLink(link))).toEqual([]);
  });

  // Students' copies of the notebooks link to the first, and an installed export menu names the second in an error.
  test.each(['docs/labs.md', 'docs/jupyterhub.md'])(
    'the moved page %s remains as a redirect notice',
    (page) => {
      expect(readPage(page).replaceAll('\r\n', '\n')).toBe(createMovedNotice(page));
    },
  );
});
