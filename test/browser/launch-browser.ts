import { type Browser, chromium } from 'playwright-core';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';

/**
 * Starts Chrome, Chromium or Edge in headless mode. A test that calls this needs the `browser` tag.
 *
 * @throws Error if none is installed
 */
export function openBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: requireProgram('browser'),
    timeout: PATIENCE,
    args: [
      // Chromium's sandbox does not work for root; the pages are our own.
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
}
