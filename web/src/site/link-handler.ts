/**
 * Where the links of a notebook lead. JupyterLab opens a file beside the notebook. The page with a single document asks a server
 * for the page that shows the other one; here is none.
 */
import { site } from '../page/base-urls.js';
import type { RenderMime } from '../page/jupyterlab.js';

export function installLinkHandler({ linkHandler }: RenderMime): void {
  if (document.body.dataset.notebook === 'lab') return;
  linkHandler.handleLink = (node, path, fragment = '') => {
    if (node.hasAttribute('download')) return;
    node.addEventListener('click', (event) => {
      event.preventDefault();
      open(addressOf(path, fragment), '_blank');
    });
  };
}

function addressOf(path: string, fragment: string): URL {
  const address = new URL(`${path.endsWith('.ipynb') ? 'notebooks' : 'lab'}/index.html${fragment}`, site);
  address.searchParams.set('path', path);
  return address;
}
