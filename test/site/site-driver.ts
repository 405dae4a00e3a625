import { resolve } from 'node:path';
import type { BrowserContext, Page } from 'playwright-core';
import { serve } from '../../web/build/serve.mjs';
import { openBrowser, POLLING_MS } from '../browser/launch-browser.ts';
import type { Output } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.ts';

/* Drives the built site in Chromium. */

export interface Site {
  readonly url: string;
  readonly context: BrowserContext;
  /** Opens a notebook, and waits for its kernel. */
  open(notebook: string, options?: { hasCompiler?: boolean }): Promise<Page>;
  /** Waits for the notebook's kernel. */
  ready(page: Page): Promise<void>;
  close(): Promise<void>;
}

/** `isolated` sends the cross-origin isolation headers, which enable shared memory. */
const ISOLATING = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};

export async function openSite({ isolated = false } = {}): Promise<Site> {
  const server = await serve(resolve(import.meta.dirname, '..', '..', 'site'), {
    headers: isolated ? ISOLATING : {},
    // Most sites are served under a path prefix.
    at: '/some/course',
  });
  const browser = await openBrowser();
  const context = await browser.newContext({ viewport: { width: 800, height: 600 } });
  context.setDefaultTimeout(PATIENCE);
  return {
    url: server.url,
    context,
    async open(notebook, { hasCompiler = true } = {}) {
      const page = await context.newPage();
      if (!hasCompiler) await omitCompiler(page);
      await page.goto(`${server.url}/notebooks/index.html?path=notebooks/${notebook}`);
      await ready(page);
      return page;
    },
    ready,
    async close() {
      await browser.close();
      server.close();
    },
  };
}

/**
 * Keeps a page's kernels as they are in their first seconds: they run cells, but check no types.
 * Otherwise each kernel loads the compiler, and then MathJax and the widgets.
 */
async function omitCompiler(page: Page): Promise<void> {
  // A route would miss the requests that the service worker answers.
  await page.addInitScript(`Worker = class extends Worker {
    constructor(url, options) {
      super(options?.name === 'compiler' ? 'data:text/javascript,' : url, options);
    }
  }`);
}

export async function ready(page: Page): Promise<void> {
  await page.waitForFunction(
    "globalThis.jupyterapp?.shell?.currentWidget?.sessionContext?.session?.kernel?.status === 'idle'",
    undefined,
    { polling: POLLING_MS },
  );
}

/** Runs `code` as a cell, and returns the text of its outputs. `interrupt` stops it at its first output. */
export async function runCode(page: Page, code: string, { interrupt = false } = {}): Promise<string[]> {
  return page.evaluate(`(async () => {
    const { kernel } = jupyterapp.shell.currentWidget.sessionContext.session;
    const shown = [];
    const cell = kernel.requestExecute({ code: ${JSON.stringify(code)}, allow_stdin: false });
    cell.onIOPub = ({ content: { data, evalue, text } }) => {
      const one = evalue ?? text ?? data?.['text/plain'];
      if (one === undefined) return;
      shown.push(one);
      if (${interrupt} && shown.length === 1) kernel.interrupt();
    };
    await cell.done;
    return shown;
  })()`);
}

/** Runs all cells, and returns their outputs by cell id. */
export async function runAll(page: Page): Promise<Map<string, readonly Output[]>> {
  // The site's notebooks come with their outputs.
  await page.evaluate("jupyterapp.commands.execute('notebook:clear-all-cell-outputs')");
  await page.evaluate("jupyterapp.commands.execute('notebook:run-all-cells')");
  const { cells } = (await page.evaluate('jupyterapp.shell.currentWidget.content.model.toJSON()')) as {
    cells: { id: string; outputs?: Output[] }[];
  };
  return new Map(cells.map(({ id, outputs = [] }) => [id, outputs]));
}
