/** The worker's proxy for the page, which displays output, renders figures and stores files. */
import type { Remote } from 'comlink';
import type { Page } from '../worker-messages.js';

export let page: Remote<Page>;

export function setPage(given: Remote<Page>): void {
  page = given;
}
