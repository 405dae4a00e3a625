import { type Browser, chromium } from 'playwright-core';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';

/** For long waits with `waitForFunction`, which by default makes the page render a frame for every check. */
export const POLLING_MS = 200;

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
      // These pages are too short-lived to repay the background threads of V8's top tier and garbage collector.
      '--js-flags=--no-opt --single-threaded-gc',
    ],
  });
}
