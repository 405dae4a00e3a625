/**
 * Opens a notebook's links in the single-notebook view, whose default handler needs a server. JupyterLab's works as it
 * is.
 */
import { site } from '../page/base-urls.js';
import type { RenderMime } from '../page/jupyterlab.js';

export function installLinkHandler({ linkHandler }: RenderMime): void {
  if (document.body.dataset.notebook === 'lab') return;
  linkHandler.handleLink = (node, path, fragment = '') => {
    if (node.hasAttribute('download')) return;
    node.addEventListener('click', (event) => {
      event.preventDefault();
      open(toUrl(path, fragment), '_blank');
    });
  };
}

function toUrl(path: string, fragment: string): URL {
  const address = new URL(`${path.endsWith('.ipynb') ? 'notebooks' : 'lab'}/index.html${fragment}`, site);
  address.searchParams.set('path', path);
  return address;
}
