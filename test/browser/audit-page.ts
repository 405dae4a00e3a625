import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** The rules of WCAG 2.1 at levels A and AA that axe-core can check. */
const WCAG_TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'];

/** Loads axe-core. Unlike a script element, this works in a page whose Content Security Policy forbids scripts. */
export async function loadAxe(page: Page): Promise<void> {
  await page.evaluate(`${readFileSync(AXE, 'utf8')}\n;undefined`);
}

/**
 * Lists the violations of WCAG in the elements that match `selector`, each as its rule, its element and axe-core's reason.
 * @throws Error if no element matches
 */
export async function auditPage(page: Page, selector = 'html'): Promise<string[]> {
  await loadAxe(page);
  const options = { runOnly: WCAG_TAGS, resultTypes: ['violations'] };
  return page.evaluate(`axe.run(${JSON.stringify(selector)}, ${JSON.stringify(options)}).then(({ violations }) =>
    violations.flatMap(({ id, nodes }) => nodes.map((node) => id + ': ' + node.html.slice(0, 200) + ' ' + node.failureSummary)))`);
}
