/** The menus of the reading edition, in the form of VitePress's default theme. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../paths.mjs';

/** @typedef {import('./convert-pages.mjs').Page} Page */

const toItem = (/** @type {Page} */ { title, address }) => ({
  // The theme takes these labels as HTML.
  text: title.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  link: `/${address}`,
});

/**
 * @param {Page[]} pages
 * @param {Page[]} chapters
 */
export function createNavigation(pages, chapters) {
  const groups = groupManual(pages);
  const select = (/** @type {string} */ heading) => groups.filter(({ text }) => text === heading);
  // Administrators and contributors have menus of their own, which they reach from the index.
  const manual = groups.filter(({ text }) => text !== 'Administrators' && text !== 'Contributors');
  return {
    nav: [
      { text: 'Chapters', link: `/${chapters[0]?.address}`, activeMatch: '^/chapters/' },
      { text: 'Glossary', link: '/docs/glossary.html' },
      { text: 'Manual', link: '/docs/index.html' },
      { text: 'JupyterLab', link: '/lab/index.html' },
    ],
    sidebar: {
      '/chapters/': groupChapters(chapters).map(({ title, members }) => ({
        text: title,
        items: members.map(toItem),
      })),
      '/docs/': manual,
      '/docs/administration/': select('Administrators'),
      '/docs/contributing/': select('Contributors'),
      '/source/': manual,
    },
  };
}

/**
 * Splits the chapters into those of the routes and the core, which the notebooks' index lists, and the rest. A page's "Next" link follows this order.
 * @param {Page[]} chapters
 */
export function groupChapters(chapters) {
  const sections = readFileSync(join(root, 'notebooks', 'README.md'), 'utf8').split(/^## /m);
  const core = sections.filter((section) => /^(Three routes|The core)/.test(section)).join('');
  const isCore = (/** @type {Page} */ { file }) => core.includes(`](${posix.basename(file)})`);
  return [
    { title: 'The core', members: chapters.filter(isCore) },
    { title: 'Going further', members: chapters.filter((chapter) => !isCore(chapter)) },
  ].filter(({ members }) => members.length > 0);
}

/**
 * Groups the manual by reader, as the sections of its index do.
 * @param {Page[]} pages
 */
function groupManual(pages) {
  const [, ...sections] = readFileSync(join(root, 'docs', 'README.md'), 'utf8').split(/^## /m);
  return sections.map((section) => {
    const [heading] = section.split(/\r?\n/);
    const links = Array.from(section.matchAll(/^\| \[.+?\]\((.+?)\)/gm), ([, link = '']) => link);
    const listed = links.flatMap((link) => pages.find(({ file }) => file === posix.join('docs', link)) ?? []);
    return { text: heading, items: listed.map(toItem) };
  });
}
