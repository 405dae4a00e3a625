/** Two tabs in a browser window. Switching between them really changes their focus and visibility, and throttles their timers. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { type BrowserContext, type ConnectOverCDPTransport, chromium, type Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';
import { folderWith } from '../support/temp-folder.js';
import { openDocument, waitUntilRestored } from './jupyterlab-fixture.ts';
import {
  blockSaves,
  callContents,
  createCells,
  listSources,
  parseSources,
  readFile,
  restore,
  typeText,
} from './saving-cases.ts';

/** Playwright keeps every tab in view and focused, and has no option against that. This connection reverses its request. */
async function connectWithRealFocus(address: string): Promise<ConnectOverCDPTransport> {
  const socket = new WebSocket(address);
  await once(socket, 'open');
  const transport: ConnectOverCDPTransport = {
    send(message: { method?: string }) {
      const isEmulation = message.method === 'Emulation.setFocusEmulationEnabled';
      socket.send(JSON.stringify(isEmulation ? { ...message, params: { enabled: false } } : message));
    },
    close: () => socket.close(),
  };
  socket.onmessage = ({ data }) => transport.onmessage?.(JSON.parse(data));
  socket.onclose = () => transport.onclose?.();
  return transport;
}

async function openWindow(): Promise<BrowserContext> {
  const options = ['--no-sandbox', '--disable-gpu', '--no-first-run', '--disable-background-networking'];
  const command = [
    requireProgram('browser'),
    ...options,
    '--disable-component-update',
    '--remote-debugging-port=0',
  ];
  const child = spawn(
    requireProgram('xvfb'),
    [
      '-a',
      '-s',
      '-screen 0 1280x1000x24 -nolisten tcp',
      ...command,
      `--user-data-dir=${folderWith({})}`,
      'about:blank',
    ],
    // xvfb-run cannot use a temporary folder with a space in its name.
    { env: { ...process.env, TMPDIR: '/tmp' }, detached: true, stdio: ['ignore', 'pipe', 'pipe'] },
  );
  const closed = once(child, 'close');
  onTestFinished(async () => {
    if (child.exitCode === null) process.kill(-child.pid!);
    await closed;
  });
  const address = await new Promise<string>((resolve, reject) => {
    // Some versions of xvfb-run redirect the browser's errors to its output.
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on(
        'line',
        (line) => line.includes('ws://') && resolve(line.replace(/.*(?=ws:)/, '')),
      );
    void closed.then(() =>
      reject(new Error('The browser did not open a window. Install the whole of Chromium.')),
    );
  });
  const browser = await chromium.connectOverCDP(await connectWithRealFocus(address), { timeout: PATIENCE });
  const profile = browser.contexts()[0]!;
  profile.setDefaultTimeout(PATIENCE);
  return profile;
}

/**
 * Takes turns without waiting for a save, with a slip, a rename and a reload. A test that calls this needs the tag `xvfb`.
 * @param getAddress returns the address of JupyterLab with a workspace of this name
 */
export async function workInWindow(getAddress: (workspace: string) => string): Promise<void> {
  const profile = await openWindow();
  const tabs: Page[] = [];
  const open = (page: Page, path: string) =>
    openDocument(page, path, { kernelPreference: { shouldStart: false, canStart: false } });
  for (const workspace of ['left', 'right']) {
    const page = await profile.newPage();
    await page.goto(getAddress(workspace));
    await waitUntilRestored(page);
    const content = createCells('a', 'b', 'c');
    if (tabs.length === 0)
      await callContents(page, 'save', 'window.ipynb', { type: 'notebook', format: 'json', content });
    await open(page, 'window.ipynb');
    await page.locator('.cm-content', { hasText: '// c' }).waitFor();
    tabs.push(page);
  }
  const [left, right] = tabs as [Page, Page];
  async function switchTo(page: Page): Promise<void> {
    await page.bringToFront();
    const listHidden = () => Promise.all(tabs.map((tab) => tab.evaluate('document.hidden')));
    await expect.poll(listHidden).toEqual(tabs.map((tab) => tab !== page));
  }

  for (const turn of [1, 2, 3]) {
    await switchTo(left);
    await typeText(left, ` L${turn}`, 0);
    await switchTo(right);
    await typeText(right, ` R${turn}`, 1);
  }
  const answers = ['// a L1 L2 L3', '// b R1 R2 R3'];
  await right.evaluate("jupyterapp.shell.currentWidget.context.rename('renamed.ipynb')");
  await switchTo(left);
  await expect.poll(() => listSources(left)).toEqual([...answers, '// c']);
  await typeText(left, ' slip', 1);
  await left.keyboard.press('Escape');
  await left.locator('.jp-Notebook.jp-mod-commandMode').waitFor();
  await left.keyboard.press('x');
  await switchTo(right);
  await expect.poll(() => listSources(right)).toEqual([answers[0], '// c']);

  await blockSaves(right);
  await typeText(right, ' unsaved', 1);
  right.once('dialog', (prompt) => prompt.accept());
  await right.reload();
  await waitUntilRestored(right);
  await right.evaluate("void jupyterapp.commands.execute('docmanager:open', { path: 'renamed.ipynb' })");
  await right.locator('.cm-content', { hasText: '// c unsaved' }).waitFor();
  await restore(right, 'Deleted cell: // b');
  await switchTo(left);
  await expect.poll(async () => (await listSources(left)).length).toBe(3);
  await typeText(left, ' last', 2);
  await expect
    .poll(async () => parseSources(await readFile(left, 'renamed.ipynb')))
    .toEqual([answers[0], `${answers[1]} slip`, '// c unsaved last']);
  await expect(readFile(left, 'window.ipynb')).rejects.toThrow();
}
