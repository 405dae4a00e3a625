/** JupyterLite refetches a notebook whenever it saves it. Caching the responses lets readers save while offline. */
import { site } from '../page/base-urls.js';

export function cacheSiteFiles(): void {
  const { fetch } = globalThis;
  const files = new URL('files/', site).href;
  const cache = new Map<string, Response>();
  globalThis.fetch = async (request, options) => {
    const { href } = new URL(request instanceof Request ? request.url : request, site);
    if (!href.startsWith(files)) return fetch(request, options);
    const response = await fetch(request, options).catch((error) => {
      const cached = cache.get(href);
      if (cached) return cached;
      throw error;
    });
    cache.set(href, response);
    return response.clone();
  };
}
