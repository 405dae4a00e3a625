/** VS Code's debugger on cells: the real VS Code in Chromium, the extension as it is installed, and the real kernel. */
// @module-tag browser
// @module-tag code-server
// CI runs the extension with a stand-in for the editor, in kernel/test/debugger/vscode-extension.test.ts.
// @module-tag release
import { execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { delimiter, dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { Client, repo } from '../../kernel/test/support/kernel-client.js';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';
import { openBrowser } from './launch-browser.js';

const run = promisify(execFile);

const CELLS = [
  'function quorum(nodes: number): number {\n  const half = Math.floor(nodes / 2);\n  return half + 1;\n}',
  'const acceptors = 5;\nconst needed = quorum(acceptors);\nconsole.log(needed);',
];

test('the debugger stops at a breakpoint, steps into another cell, shows variables and continues', async () => {
  // VS Code puts sockets with long names here, and a socket's path is limited to about 104 bytes.
  const folder = mkdtempSync('/tmp/quorumlab-vscode-');
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));
  const printed = await startKernel(folder);
  const page = await openNotebook(folder);
  const { keyboard } = page;
  const line = (text: string) => page.locator('.notebookOverlay .view-line', { hasText: text });
  const press = (name: string) => page.locator('.debug-toolbar').getByRole('button', { name }).click();
  /** Uses the menu next to the cell's run button. */
  const debug = async (text: string): Promise<void> => {
    await keyboard.press('Escape');
    await line(text).click();
    await page
      .locator('.code-cell-row', { hasText: text })
      .locator('.run-button-container .codicon-chevron-down')
      .click();
    // A menu that has just opened ignores clicks.
    await page.getByRole('menuitem', { name: 'Debug TypeScript Cell' }).hover();
    await keyboard.press('Enter');
  };
  const waitForPauseAt = (place: RegExp) =>
    page.locator('.debug-call-stack .stack-frame').first().filter({ hasText: place }).waitFor();

  // The editor shows its cells and its kernel before it takes the focus, which would close a menu.
  await page.getByText('The notebook is ready').first().waitFor();
  await debug('function quorum');
  await page.getByRole('dialog').getByText('run any cell, and try again.').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await line('function quorum').click();
  await keyboard.press('Shift+Enter');
  await expect.poll(() => printed).toEqual(['']);

  await line('const needed').click();
  await keyboard.press('F9');
  await page.locator('.notebookOverlay .codicon-debug-breakpoint').waitFor();
  await debug('const needed');
  await waitForPauseAt(/Cell 2\s*2:/);
  await press('Step Into');
  await waitForPauseAt(/quorum.*Cell 1\s*2:/);
  await press('Step Over');
  await waitForPauseAt(/quorum.*Cell 1\s*3:/);
  await page.locator('.debug-variables .expression', { hasText: /half =\s*2/ }).waitFor();
  await page.locator('.notebookOverlay .debug-top-stack-frame-line').first().waitFor();
  await page.screenshot({ path: join(repo, 'artifacts', 'vscode-debugger.png') });
  expect(printed).toEqual(['']);
  await press('Continue');
  await page.locator('.debug-toolbar').waitFor({ state: 'hidden' });
  expect(printed).toEqual(['', '3\n']);

  // The running function still has the old source.
  await line('return half').click();
  await keyboard.type(' // edited');
  await debug('const needed');
  await waitForPauseAt(/Cell 2\s*2:/);
  await press('Step Into');
  await page.locator('.editor-instance .view-line', { hasText: /return\shalf\s\+\s1;$/ }).waitFor();
  await press('Disconnect');
  await expect.poll(() => printed).toEqual(['', '3\n', '3\n']);
});

/** Starts a kernel that runs what `vscode-cells/` sends, and returns a live list of each cell's output. */
async function startKernel(folder: string): Promise<string[]> {
  const kernel = await Client.start({ cwd: folder, env: { TMPDIR: folder } });
  const printed: string[] = [];
  const server = createServer(async (request, response) => {
    const [address, code] = (await json(request)) as [string, string];
    printed.push((await kernel.runAt(address, code)).stdout);
    response.end();
  }).listen(join(folder, 'cells'));
  onTestFinished(async () => {
    server.close();
    await kernel.close();
  });
  return printed;
}

async function openNotebook(folder: string): Promise<Page> {
  const notebook = join(folder, 'two generals.ipynb');
  const cells = CELLS.map((source) => ({
    cell_type: 'code',
    source,
    metadata: {},
    outputs: [],
    execution_count: null,
  }));
  const metadata = { language_info: { name: 'typescript' } };
  writeFileSync(notebook, JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata, cells }));
  const password = randomUUID();
  const host = await startVsCode(folder, notebook, password);
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.context().setDefaultTimeout(PATIENCE);
  await page.request.post(`http://${host}/login`, { form: { password } });
  await page.goto(`http://${host}/`);
  return page;
}

/** Installs the extension, starts VS Code on loopback, and returns its host and port. */
async function startVsCode(folder: string, notebook: string, password: string): Promise<string> {
  const env = {
    PATH: `${dirname(requireProgram('code-server'))}${delimiter}${process.env.PATH}`,
    HOME: folder,
    TMPDIR: folder,
    PASSWORD: password,
    EXTENSIONS_GALLERY: '{}',
    NOTEBOOK: notebook,
    CELLS: join(folder, 'cells'),
  };
  const places = ['--extensions-dir', join(folder, 'extensions'), '--user-data-dir', folder];
  const settings = {
    'workbench.startupEditor': 'none',
    'workbench.secondarySideBar.defaultVisibility': 'hidden',
    'typescript.validate.enable': false,
    'debug.openDebug': 'openOnSessionStart',
    'chat.disableAIFeatures': true,
    'typescript.disableAutomaticTypeAcquisition': true,
  };
  mkdirSync(join(folder, 'User'));
  writeFileSync(join(folder, 'User', 'settings.json'), JSON.stringify(settings));
  cpSync(join(import.meta.dirname, 'vscode-cells'), join(folder, 'extensions', 'cells'), { recursive: true });
  const built = await run(process.execPath, [join(repo, 'kernel', 'vscode', 'build.mjs'), folder]);
  await run('code-server', [...places, '--install-extension', built.stdout.trim()], { env });
  const quiet = ['--disable-telemetry', '--disable-update-check', '--disable-workspace-trust'];
  const server = spawn('code-server', [...places, ...quiet, '--bind-addr', '127.0.0.1:0'], {
    env,
    detached: true,
  });
  const ended = once(server, 'exit');
  onTestFinished(async () => {
    process.kill(-(server.pid as number), 'SIGKILL');
    await ended;
  });
  let log = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (text) => {
      log += text;
    });
  const listening = /listening on http:\/\/([\d.:]+)\//;
  await expect.poll(() => log).toMatch(listening);
  return listening.exec(log)?.[1] as string;
}
