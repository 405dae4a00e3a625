import type { SavedNotebook } from '../../../../dist/notebook/saved-notebooks.node.js';
import { page } from '../../worker/page-proxy.js';

/** On the site, the page stores the reader's notebooks. */
export const readSavedNotebooks = (): Promise<readonly SavedNotebook[]> => page.notebooks();
