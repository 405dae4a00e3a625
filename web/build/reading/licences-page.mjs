/** The page with the licences of everything that the site contains. */
import { readdirSync } from 'node:fs';
import { sep } from 'node:path';
import { escapeHtml } from '../../../export/dist/report/web-page/index.js';
import { collectNotices, readOwnNotice, readWheelNotice } from '../../../scripts/lib/licence-notices.mjs';
import { places, sitePackagesOf } from '../../../scripts/lib/paths.mjs';
import { site } from '../paths.mjs';

/** The page without its content, which is known only after VitePress has run. */
export const LICENCES_PAGE = {
  file: '',
  address: 'licences.html',
  title: 'Licences',
  lead: 'This site contains code and fonts from the projects below. If you publish a copy of it, keep this page.',
  html: '',
};

/** The Python packages whose prebuilt front ends are copied to the site. */
const WHEELS = { jupyterlite_core: places.siteVenv, anywidget: places.venv, jupyterlab_widgets: places.venv };

/**
 * @param {readonly string[]} bundled the files that went into the site's bundles
 * @returns {string} the page's content
 */
export function renderLicences(bundled) {
  const wheels = Object.entries(WHEELS).map(([name, venv]) =>
    readWheelNotice(sitePackagesOf(venv) ?? venv, name),
  );
  const lists = readdirSync(site, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('third-party-licenses.json'))
    .map((path) => escapeHtml(path.replaceAll(sep, '/')))
    .sort();
  return `<h1>${LICENCES_PAGE.title}</h1>
<p>${LICENCES_PAGE.lead}</p>
${renderNotice(readOwnNotice())}
<h2 id="jupyter">JupyterLite and its widgets</h2>
${wheels.map(renderNotice).join('\n')}
<p>These files list the licences of the packages inside them:</p>
<ul>${lists.map((path) => `<li><a href="${path}">${path}</a></li>`).join('')}</ul>
<h2 id="packages">Bundled packages and fonts</h2>
${collectNotices(bundled).map(renderNotice).join('\n')}`;
}

/** @param {import('../../../scripts/lib/licence-notices.mjs').Notice} notice */
function renderNotice({ packages, texts }) {
  const blocks = texts.map((text) => `<pre>${escapeHtml(text)}</pre>`).join('');
  return `<details class="licence"><summary>${escapeHtml(packages.join(', '))}</summary>${blocks}</details>`;
}
