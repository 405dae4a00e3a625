/** The frame of the reading edition. web/build/reading writes the input and completes the output. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

const { base, navigation, searchText } = JSON.parse(readFileSync('out/input.json', 'utf8'));

const ICON = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path d="M16 7 6 25h20z" fill="none" stroke="#8a94a3" stroke-width="2"/><g fill="#1f87c7"><circle cx="16" cy="7" r="5.5"/><circle cx="6" cy="25" r="5.5"/></g><circle cx="26" cy="25" r="5.5" fill="#e0700f"/></svg>`;
const icon = `data:image/svg+xml,${encodeURIComponent(ICON)}`;

/** The root was JupyterLite's, so a link that names a file still opens it there. */
const OPEN_NAMED_FILE = `{
  const path = new URLSearchParams(location.search).get('path');
  if (path) location.replace((path.endsWith('.ipynb') ? 'notebooks' : 'lab') + '/index.html' + location.search + location.hash);
}`;

/** JupyterLite's pages fetch the root page, and fail unless it has this element. */
const JUPYTER_CONFIG = { id: 'jupyter-config-data', type: 'application/json', 'data-jupyter-lite-root': '.' };

/** Points the search results at the path where the site is served. */
const relocateSearchIndex = {
  name: 'relocate-search-index',
  transform: (code, id) =>
    id === '/@localSearchIndexroot'
      ? `${code}.replaceAll(/${base.replaceAll('/', '\\/')}/g, "${base}")`
      : null,
};

/** Only Algolia's search needs this style sheet, and its package has no licence text. */
const omitDocSearch = {
  name: 'omit-docsearch',
  enforce: 'pre',
  resolveId: (id) => (id === '@docsearch/css' ? '\0omitted' : null),
  load: (id) => (id === '\0omitted' ? '' : null),
};

/** Records the files that went into the browser's bundle, for the licences page. */
const listBundledFiles = {
  name: 'list-bundled-files',
  apply: (_config, { isSsrBuild }) => !isSsrBuild,
  generateBundle(_options, bundle) {
    const ids = Object.values(bundle).flatMap((file) => file.moduleIds ?? file.originalFileNames);
    // A null character marks a module that a plugin generated, and a query selects a part of a file.
    const files = ids
      .filter((id) => !id.startsWith('\0'))
      .map((id) => resolve('out/pages', id.split('?')[0]));
    writeFileSync('out/bundled-files.json', JSON.stringify(files));
  },
};

/**
 * Returns the factor for a search result's score. Most readers are students, who need no page for administrators or contributors.
 * The notes on releases mention every topic, but explain none.
 * VitePress sends the source of this function to the browser, so it can use nothing else in this file.
 */
function weighResult(address) {
  if (address.includes('/docs/students.html')) return 2;
  return /\/(docs\/(administration\/|contributing\/|upgrading\.html)|source\/CHANGELOG\.html)/.test(address)
    ? 0.1
    : 1;
}

export default {
  title: 'Quorumlab',
  base,
  srcDir: 'out/pages',
  outDir: 'out/dist',
  cacheDir: 'out/cache',
  head: [['link', { rel: 'icon', href: icon }]],
  transformHead: ({ page }) =>
    page === 'index.md'
      ? [
          ['script', JUPYTER_CONFIG, '{}'],
          ['script', {}, OPEN_NAMED_FILE],
        ]
      : [],
  router: { prefetchLinks: false },
  // The content arrives highlighted, and starting the default highlighter takes seconds.
  markdown: { highlight: (code) => code },
  vite: { plugins: [relocateSearchIndex, omitDocSearch, listBundledFiles] },
  themeConfig: {
    ...navigation,
    logo: icon,
    search: {
      provider: 'local',
      options: {
        // It would render the pages' empty stubs.
        disableDetailedView: true,
        miniSearch: { searchOptions: { boostDocument: weighResult } },
        _render: (_source, { relativePath }) => searchText[relativePath.replace(/md$/, 'html')] ?? '',
      },
    },
  },
};
