/** The URL that this extension was loaded from. */
export const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
/** The site's root, three levels above `extensions/quorumlab-lite/static/`. */
export const site = new URL('../../../', base);
