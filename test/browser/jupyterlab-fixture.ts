import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from 'playwright-core';
import { waitUntilListening } from '../../scripts/lib/start-jupyterlab.mjs';
import { PATIENCE } from '../patience.ts';
import { openBrowser, POLLING_MS } from './launch-browser.ts';

/* Runs a real JupyterLab in Chromium, for end-to-end tests of the workbook. */

const root = resolve(import.meta.dirname, '..', '..');
const venv = join(root, '.venv', process.platform === 'win32' ? 'Scripts' : 'bin');
const OWN_SERVER = [
  join(root, 'jupyterlab', 'lab.py'),
  '--ServerApp.contents_manager_class=trust_copies.TrustingContentsManager',
];

export interface Lab {
  /** The folder of Jupyter's settings and layouts. */
  readonly home: string;
  /**
   * Opens a notebook from the served folder, and closes the previous one without prompting.
   * @param options `kernel: 'shared'` uses one kernel for all such notebooks, which saves starting it and its renderer
   */
  open(notebook: string, options?: { kernel?: 'shared' | 'new' }): Promise<Page>;
  /** Returns the page, once JupyterLab has loaded in it. */
  start(): Promise<Page>;
  close(): Promise<void>;
}

export interface LabOptions {
  /** Whether new kernels rehearse, as a user's do. That takes seconds for each kernel, so by default they do not. */
  readonly rehearse?: boolean;
  /** Whether the server has the contents manager of `npm start`. By default it has Jupyter's, as on a JupyterHub. */
  readonly hasOwnManager?: boolean;
}

/**
 * Starts JupyterLab on `folder`, and a browser.
 *
 * @throws Error if there is no Chromium or the server does not start
 */
export async function startLab(folder: string, options: LabOptions = {}): Promise<Lab> {
  // The browser starts first, so that no server is left running if it fails.
  const browser = await openBrowser();
  const { home, address, close } = await startServer(folder, options);
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  page.context().setDefaultTimeout(PATIENCE);
  let shared: Kernel | undefined;
  return {
    home,
    async open(notebook, { kernel = 'new' } = {}) {
      if (kernel === 'shared') shared = await open(page, address, notebook, shared);
      else await open(page, address, notebook, undefined);
      return page;
    },
    async start() {
      if (page.url() === 'about:blank')
        await page.goto(`${address.origin}/lab?reset&${address.searchParams}`);
      await waitUntilRestored(page);
      return page;
    },
    async close() {
      await browser.close();
      await close();
    },
  };
}

export interface LabServer {
  /** The folder of Jupyter's settings and layouts. */
  readonly home: string;
  /** Includes the token. */
  readonly address: URL;
  close(): Promise<void>;
}

/** Starts JupyterLab on `folder`, bound to loopback with a token. */
export async function startServer(
  folder: string,
  { rehearse = false, hasOwnManager = false }: LabOptions = {},
): Promise<LabServer> {
  const home = mkdtempSync(join(tmpdir(), 'quorumlab-lab-'));
  const server = spawn(
    join(venv, hasOwnManager ? 'python' : 'jupyter-lab'),
    [
      ...(hasOwnManager ? OWN_SERVER : []),
      '--no-browser',
      '--port=0',
      '--ip=127.0.0.1',
      '--allow-root',
      `--ServerApp.root_dir=${folder}`,
      '--LabApp.news_url=None',
      '--MappingKernelManager.default_kernel_name=quorumlab',
      // As in `npm start`. Otherwise the server queries PyPI and probes for language servers.
      '--LabApp.extension_manager=readonly',
      '--LanguageServerManager.autodetect=False',
      // Lets tests open another notebook without reloading JupyterLab, which takes ten seconds.
      '--expose-app-in-browser',
    ],
    // Isolated settings and runtime files, so that the developer's own do not matter.
    {
      env: {
        ...process.env,
        QUORUMLAB_REHEARSE: rehearse ? '1' : '0',
        JUPYTER_CONFIG_DIR: home,
        JUPYTER_RUNTIME_DIR: join(home, 'run'),
        JUPYTERLAB_SETTINGS_DIR: join(home, 'settings'),
        JUPYTERLAB_WORKSPACES_DIR: join(home, 'lab', 'workspaces'),
      },
    },
  );
  const address = await addressOf(server);
  await waitUntilListening(address.href, server);
  return {
    home,
    address,
    async close() {
      const ended = new Promise((resolve) => server.once('exit', resolve));
      server.kill('SIGTERM');
      await ended;
      rmSync(home, { recursive: true, force: true });
    },
  };
}

/** Waits until JupyterLab has restored its layout and then opened the file that the page's address names. */
export async function waitUntilRestored(page: Page): Promise<void> {
  await page.waitForFunction('globalThis.jupyterapp?.restored.then(() => true)', undefined, {
    polling: POLLING_MS,
  });
  await page.waitForSelector('#filebrowser:not(.jp-mod-restoring)', { state: 'attached' });
}

/** The server's address with its token, as it prints it. */
function addressOf(server: ChildProcess): Promise<URL> {
  return new Promise((resolve, reject) => {
    let stderr = '';
    server.stderr?.on('data', (text: Buffer) => {
      stderr += text;
      const address = /http:\/\/127\.0\.0\.1:\d+\/lab\?token=\w+/.exec(stderr);
      if (address !== null) resolve(new URL(address[0]));
    });
    server.once('exit', (code) => reject(new Error(`JupyterLab ended with exit code ${code}:\n${stderr}`)));
  });
}

interface Kernel {
  readonly id: string;
  readonly name: string;
}

/** The application object that JupyterLab exposes to the page. */
interface JupyterApp {
  readonly shell: { widgets(area: 'main'): Iterable<{ dispose(): void }> };
  readonly commands: { execute(command: string, options: object): Promise<unknown> };
}

/** Closes all documents and opens one, without waiting for its kernel. */
export async function openDocument(page: Page, path: string, more: object = {}): Promise<void> {
  await page.evaluate(
    async (options) => {
      const { shell, commands } = (globalThis as unknown as { jupyterapp: JupyterApp }).jupyterapp;
      for (const widget of [...shell.widgets('main')]) widget.dispose();
      await commands.execute('docmanager:open', options);
    },
    { path, ...more },
  );
}

async function open(page: Page, address: URL, notebook: string, given: Kernel | undefined): Promise<Kernel> {
  if (page.url() === 'about:blank') {
    await page.goto(`${address.origin}/lab/tree/${notebook}?reset&${address.searchParams}`);
  } else {
    await openDocument(page, notebook, { kernel: given });
  }
  await page.waitForSelector('.jp-NotebookPanel .jp-Cell');
  const kernel = await idleKernel(address, notebook);
  await page.waitForSelector('.jp-Toolbar-kernelName:has-text("Quorumlab")');
  return kernel;
}

/** Waits until the notebook has a kernel that is ready. (The page shows "idle" before it has any.) */
async function idleKernel(address: URL, notebook: string): Promise<Kernel> {
  for (const until = Date.now() + PATIENCE; Date.now() < until; ) {
    const answer = await fetch(`${address.origin}/api/sessions?${address.searchParams}`);
    const sessions = (await answer.json()) as {
      path: string;
      kernel: Kernel & { execution_state: string };
    }[];
    const kernel = sessions.find(({ path }) => path === notebook)?.kernel;
    if (kernel?.name === 'quorumlab' && kernel.execution_state === 'idle') return kernel;
    await new Promise((resume) => setTimeout(resume, 500));
  }
  throw new Error(`JupyterLab has started no kernel for ${notebook}.`);
}

/**
 * Runs all cells from the menu, and waits until each has an execution count.
 * @param codeCells the number of code cells, which the page renders only as they scroll into view
 * @throws Error if JupyterLab opens a dialog instead
 */
export async function runAllCells(page: Page, codeCells: number): Promise<void> {
  await page.click('.lm-MenuBar-item:has-text("Run")');
  await page.click('.lm-Menu-item[data-command="runmenu:run-all"]');
  const seen = await page.waitForFunction(
    (count) => {
      const dialog = document.querySelector('.jp-Dialog')?.textContent;
      if (dialog) return dialog;
      // A collapsed cell shows no count. Cells run in order, and the last one is not collapsed.
      const done = [...document.querySelectorAll('.jp-CodeCell')].filter(
        (cell) =>
          cell.querySelector('.jp-InputPlaceholder') !== null ||
          /\[\d+\]/.test(cell.querySelector('.jp-InputPrompt')?.textContent ?? ''),
      );
      return done.length === count ? 'done' : false;
    },
    codeCells,
    { polling: POLLING_MS },
  );
  const answer = await seen.jsonValue();
  if (answer !== 'done') throw new Error(`JupyterLab asks: ${answer}`);
}
