import type { SavedNotebook } from '../../../../dist/notebook/notebooks.node.js';
import { page } from '../../worker/page-proxy.js';

/** On the site, the page stores the reader's notebooks. */
export const notebooksHere = (): Promise<readonly SavedNotebook[]> => page.notebooks();
