import { type Browser, chromium } from 'playwright-core';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';

/** For long waits with `waitForFunction`, which by default makes the page render a frame for every check. */
export const POLLING_MS = 200;

/** The address bar's pop-ups. Chromium loads them for each new window, which takes two CPU seconds. */
const UNUSED_FEATURES = 'WebUIOmniboxPopup,WebUIOmniboxAimPopup';

let playwrightFeatures: string | undefined;

/**
 * Starts Chrome, Chromium or Edge in headless mode. A test that calls this needs the `browser` tag.
 *
 * @throws Error if none is installed
 */
export async function openBrowser(): Promise<Browser> {
  // Chromium reads only the last such option, so ours has to repeat Playwright's.
  playwrightFeatures ??= await readDisabledFeatures();
  return launchBrowser(`--disable-features=${playwrightFeatures},${UNUSED_FEATURES}`);
}

/** Returns the features that Playwright disables, from a browser that it has started. */
async function readDisabledFeatures(): Promise<string> {
  const browser = await launchBrowser();
  try {
    const session = await browser.newBrowserCDPSession();
    const { commandLine } = await session.send('SystemInfo.getInfo');
    const features = /--disable-features=(\S+)/.exec(commandLine)?.[1];
    if (features === undefined) throw new Error(`Found no --disable-features in: ${commandLine}`);
    return features;
  } finally {
    await browser.close();
  }
}

function launchBrowser(...options: string[]): Promise<Browser> {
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
      ...options,
    ],
  });
}
