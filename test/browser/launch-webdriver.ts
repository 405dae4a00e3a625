/** Starts Firefox or WebKitGTK as the system has installed them. Playwright drives only its own patched builds of both. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { Builder, type WebDriver } from 'selenium-webdriver';
import { onTestFinished, vi } from 'vitest';
import { freePorts } from '../../kernel/test/support/free-ports.js';
import { PATIENCE } from '../patience.ts';
import { requireProgram } from '../support/external-programs.ts';
import { folderWith } from '../support/temp-folder.js';

/** How to start a browser's driver, and what to ask it for. */
interface Launch {
  readonly command: readonly [string, ...string[]];
  readonly env?: NodeJS.ProcessEnv;
  readonly capabilities: object;
}

const prepareFirefox = (downloads: string, proxy: string): Launch => ({
  // By default the second port is fixed, and two runs would compete for it.
  command: [requireProgram('geckodriver'), '--websocket-port=0'],
  capabilities: {
    browserName: 'firefox',
    proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy, noProxy: ['127.0.0.1'] },
    'moz:firefoxOptions': {
      binary: requireProgram('firefox'),
      args: ['-headless'],
      prefs: {
        'browser.download.folderList': 2,
        'browser.download.dir': downloads,
        'browser.download.alwaysOpenPanel': false,
        // The driver turns the pop-up blocker off. A student has it on.
        'dom.disable_open_during_load': true,
      },
    },
  },
});

function prepareWebKit(downloads: string, proxy: string): Launch {
  const settings = folderWith({ 'user-dirs.dirs': `XDG_DOWNLOAD_DIR="${downloads}"\n` });
  return {
    // WebKitGTK has no headless mode.
    command: [
      requireProgram('xvfb'),
      '-a',
      '-s',
      '-screen 0 1600x1200x24 -nolisten tcp',
      requireProgram('webkit'),
    ],
    env: {
      // xvfb-run cannot use a temporary folder with a space in its name.
      TMPDIR: '/tmp',
      XDG_CONFIG_HOME: settings,
      GDK_BACKEND: 'x11',
      NO_AT_BRIDGE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    },
    // With `noProxy`, WebKitGTK 2.50 reads invalid memory and sometimes crashes as it starts, and its driver then waits forever.
    // So plain HTTP, which our server needs, gets no proxy.
    capabilities: { browserName: 'MiniBrowser', proxy: { proxyType: 'manual', sslProxy: proxy } },
  };
}

const BROWSERS = { Firefox: prepareFirefox, WebKitGTK: prepareWebKit };
export type BrowserName = keyof typeof BROWSERS;

/** Starts a browser that saves its downloads in the folder `downloads`, and ends with the current test. */
export async function launchWebDriver(name: BrowserName, downloads: string): Promise<WebDriver> {
  const { command, env, capabilities } = BROWSERS[name](downloads, await startRefusingProxy());
  const [program, ...args] = command;
  // Not an ephemeral port, which another program could get while the display starts.
  const [port] = await freePorts(1);
  const server = spawn(program, [...args, `--port=${port}`], {
    env: { ...process.env, ...env },
    // In a process group of its own, so that the display and the browser can be ended with it.
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let log = '';
  server.stderr.on('data', (text: Buffer) => {
    log += text;
  });
  onTestFinished(() => {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid);
  });
  const url = `http://127.0.0.1:${port}`;
  await vi.waitUntil(
    () => {
      if (server.exitCode !== null) throw new Error(`The driver of ${name} has ended:\n${log}`);
      return fetch(`${url}/status`).catch(() => false);
    },
    { timeout: PATIENCE, interval: 200 },
  );

  const session = new Builder()
    .disableEnvironmentOverrides()
    .usingServer(url)
    .withCapabilities({
      ...capabilities,
      timeouts: { script: PATIENCE, pageLoad: PATIENCE },
    })
    .build();
  const driver = await awaitReply(session, `${name} did not open a session`, () => log);
  const execute = driver.execute.bind(driver);
  driver.execute = (request) =>
    awaitReply(execute(request), `${name} did not answer the command ${request.getName()}`, () => log);
  onTestFinished(() => driver.quit());
  await driver.manage().window().setRect({ width: 1366, height: 1000 });
  return driver;
}

/** Selenium waits forever, and WebDriver's own timeouts cover only scripts and page loads. */
function awaitReply<Reply>(reply: Promise<Reply>, problem: string, readLog: () => string): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const fail = () => reject(new Error(`${problem}. Its driver wrote:\n${readLog()}`));
    // Later than those timeouts, whose errors say more.
    const timer = setTimeout(fail, 1.1 * PATIENCE);
    reply.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Returns the address of a proxy that keeps the browser's own services, such as updates, off the network. */
async function startRefusingProxy(): Promise<string> {
  const proxy = createServer((socket) => socket.destroy());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  return `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}
