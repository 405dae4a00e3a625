/** Where this extension was loaded from, and the site that it is of. */
export const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
/** `extensions/quorumlab-lite/static/` is three folders below it. */
export const site = new URL('../../../', base);
