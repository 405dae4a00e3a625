/*
 * Measures the download size and the time to the first figure of the site in `site/`, with an empty browser cache and a
 * local server.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { openBrowser } from '../test/browser/launch-browser.ts';
import { ready } from '../test/site/site-driver.ts';
import { site } from '../web/build/paths.mjs';
import { serve } from '../web/build/serve.mjs';

const PAGES = { notebooks: 'a notebook alone', lab: 'JupyterLab' };

/** Disables the compiler. It normally loads after the first figure, but a busy machine can reverse that order. */
const WITHOUT_COMPILER = `
  const { Worker } = globalThis;
  globalThis.Worker = class extends Worker {
    constructor(url, options) {
      super(options?.name === 'compiler' ? 'data:text/javascript,' : url, options);
    }
  };`;

export async function benchSite(): Promise<void> {
  if (!existsSync(join(site, 'index.html')))
    throw new Error('The site has not been built. Run `npm run site` first.');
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
    await page.evaluate(`const { content } = jupyterapp.shell.currentWidget;
      content.activeCellIndex = content.widgets.findIndex(({ model }) => model.id === 'first');
      void jupyterapp.commands.execute('notebook:run-cell')`);
    await page.waitForSelector('.js-plotly-plot .main-svg');
    const drawn = performance.now();
    const weight = [...loaded].reduce((sum, file) => sum + transferSize(file), 0);
    console.log(`The site, ${name}: ${megabytes(weight)} in ${loaded.size} files until the first figure`);
    console.log(
      `  ${seconds(drawn - began)} after opening, ${seconds(drawn - idle)} after the kernel is idle`,
    );
    await page.close();
  }
  const compiler = join(site, 'extensions', 'quorumlab-lite', 'static', 'compiler.js');
  console.log(`Then the compiler: ${megabytes(transferSize(compiler))}`);
  await browser.close();
  server.close();
}

/** The transfer size: gzipped, unless the file is already compressed. */
function transferSize(file: string): number {
  const bytes = readFileSync(file);
  return Math.min(bytes.length, gzipSync(bytes).length);
}

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(2)} MB gzipped`;
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
