/*
 * What a reader of the site waits for: how much is loaded until the first figure, and how long it takes, in a browser that has seen
 * nothing yet and from a server on this machine. The site is the one in `site/`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { openBrowser } from '../test/browser/launch-browser.ts';
import { ready } from '../test/site/site-driver.ts';
import { site } from '../web/build/paths.mjs';
import { serve } from '../web/build/serve.mjs';

const PAGES = { notebooks: 'a notebook alone', lab: 'JupyterLab' };

/** The compiler comes after the first figure, but for busy machines: so that all measure the same, it does not come. */
const WITHOUT_COMPILER = `
  const { Worker } = globalThis;
  globalThis.Worker = class extends Worker {
    constructor(url, options) {
      super(options?.name === 'compiler' ? 'data:text/javascript,' : url, options);
    }
  };`;

export async function benchSite(): Promise<void> {
  if (!existsSync(join(site, 'index.html'))) throw new Error('There is no site yet: npm run site');
  const loaded = new Set<string>();
  const server = await serve(site, { served: (file) => loaded.add(file) });
  const browser = await openBrowser();
  for (const [app, name] of Object.entries(PAGES)) {
    loaded.clear();
    const page = await browser.newPage();
    page.setDefaultTimeout(600_000);
    await page.addInitScript(WITHOUT_COMPILER);
    const began = performance.now();
    await page.goto(`${server.url}/${app}/index.html?path=notebooks/00-start-here.ipynb`);
    await ready(page);
    const idle = performance.now();
    await page.evaluate(`jupyterapp.shell.currentWidget.content.activeCellIndex = 1;
      void jupyterapp.commands.execute('notebook:run-cell')`);
    await page.waitForSelector('.js-plotly-plot .main-svg');
    const drawn = performance.now();
    const weight = [...loaded].reduce((sum, file) => sum + weightOf(file), 0);
    console.log(`The site, ${name}: ${megabytes(weight)} in ${loaded.size} files until the first figure`);
    console.log(
      `  ${seconds(drawn - began)} after opening, ${seconds(drawn - idle)} after the kernel is idle`,
    );
    await page.close();
  }
  const compiler = join(site, 'extensions', 'quorumlab-lite', 'static', 'compiler.js');
  console.log(`Then the compiler: ${megabytes(weightOf(compiler))}`);
  await browser.close();
  server.close();
}

/** Gzipped, as hosts send it; but for fonts and pictures, which are compressed already. */
function weightOf(file: string): number {
  const bytes = readFileSync(file);
  return Math.min(bytes.length, gzipSync(bytes).length);
}

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(2)} MB gzipped`;
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
