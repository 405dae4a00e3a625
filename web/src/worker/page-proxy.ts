/** The page, which shows what cells print, and draws and keeps files for them. */
import type { Remote } from 'comlink';
import type { Page } from '../worker-messages.js';

export let page: Remote<Page>;

export function setPage(given: Remote<Page>): void {
  page = given;
}
