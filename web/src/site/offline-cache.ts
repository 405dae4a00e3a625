/**
 * Whenever JupyterLite saves a notebook, it also asks the site for it, though the browser has it. So that a reader can save without a
 * network, the page keeps what it has read.
 */
import { site } from '../page/base-urls.js';

export function cacheSiteFiles(): void {
  const { fetch } = globalThis;
  const files = new URL('files/', site).href;
  const kept = new Map<string, Response>();
  globalThis.fetch = async (asked, options) => {
    const { href } = new URL(asked instanceof Request ? asked.url : asked, site);
    if (!href.startsWith(files)) return fetch(asked, options);
    const answer = await fetch(asked, options).catch((error) => {
      const known = kept.get(href);
      if (known) return known;
      throw error;
    });
    kept.set(href, answer);
    return answer.clone();
  };
}
