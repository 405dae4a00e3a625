/** `npm start`: JupyterLab on the first notebook. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { signalCode, signals } from './subprocess.mjs';

/**
 * The project's own configuration, layout and settings, and nobody else's: a user's may have a certificate or a
 * password, and with a shared layout one clone would open the tabs of another.
 * @param {import('./paths.mjs').Places} places
 */
export const jupyterEnvironment = ({ jupyterState }) => ({
  JUPYTER_CONFIG_DIR: jupyterState,
  JUPYTER_DATA_DIR: join(jupyterState, 'data'),
});

/**
 * JupyterLab's arguments.
 * @param {import('./paths.mjs').Places} places
 * @param {{ browser: boolean, port: number | undefined }} options
 */
export const jupyterArguments = ({ root, startNotebook }, { browser, port }) => [
  join(root, 'scripts', 'lab.py'),
  '--ServerApp.ip=127.0.0.1',
  `--ServerApp.root_dir=${root}`,
  `--LabApp.default_url=/lab/tree/${startNotebook}`,
  // With a port asked for, another one would be a surprise; without, the next free one will do.
  ...(port === undefined ? [] : [`--ServerApp.port=${port}`, '--ServerApp.port_retries=0']),
  ...(browser ? [] : ['--no-browser']),
  '--ServerApp.answer_yes=True', // Ctrl-C stops at once instead of asking
  '--LabApp.news_url=None',
  '--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate',
  '--LabApp.extension_manager=readonly', // it would ask PyPI
  '--LabApp.custom_css=True', // the dark theme's
  '--LanguageServerManager.autodetect=False', // it would look for dozens of programs, npm among them
  // Jupyter refuses to run as root unless told; in a container root is often the only user.
  ...(process.getuid?.() === 0 ? ['--allow-root'] : []),
];

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {{ browser: boolean, port: number | undefined }} options
 * @returns {Promise<number>} Jupyter's exit code
 */
export function start({ python, places, env }, options) {
  console.error('Starting JupyterLab ...');
  const child = spawn(python, jupyterArguments(places, options), {
    cwd: places.root,
    env: { ...env, ...jupyterEnvironment(places) },
    stdio: ['inherit', 'pipe', 'pipe'],
  });
  let stopping = false;
  const stop = () => {
    if (!stopping) console.error('\nStopping JupyterLab and its kernels ...');
    stopping = true;
    // On Windows kill() would leave it no time to end its kernels, and Ctrl-C reaches it from the console anyway.
    if (process.platform === 'win32') return;
    child.kill('SIGTERM');
    // Python looks at signals when it is awake. One that comes as it falls asleep waits for this one, which asks
    // for nothing but a line in the log.
    setTimeout(() => child.kill('SIGUSR1'), 500).unref();
  };
  for (const signal of signals) process.on(signal, stop);
  // npm puts a shell between itself and us. Where npm alone is ended the shell goes with it, and does not tell us.
  // (Without npm, a parent that goes is no reason: it is the shell of somebody who has logged out.)
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.env.npm_lifecycle_event && process.ppid !== parent && !stopping) stop();
  }, 500);
  const tell = createLogFilter(options.browser, async (text, url) => {
    if (!url || (await waitUntilListening(url, child))) console.error(text);
  });
  for (const stream of [child.stdout, child.stderr]) {
    createInterface({ input: stream }).on('line', (line) => stopping || tell(line));
  }
  return new Promise((done) => {
    child.on('error', (error) => console.error(`JupyterLab could not be started: ${error.message}`));
    child.on('close', (code, signal) => {
      clearInterval(watch);
      done(stopping ? 0 : (code ?? signalCode(signal)));
    });
  });
}

/**
 * Waits until `server` listens at `url`, or has ended: Jupyter tells its address before it listens there, on a busy
 * machine long before.
 * @param {string} url
 * @param {import('node:child_process').ChildProcess} server
 * @returns {Promise<boolean>} whether it listens
 */
export async function waitUntilListening(url, server) {
  const { hostname, port } = new URL(url);
  while (server.exitCode === null && server.signalCode === null) {
    const socket = connect(Number(port), hostname);
    try {
      await once(socket, 'connect');
      return true;
    } catch {
      await pause(50);
    } finally {
      socket.destroy();
    }
  }
  return false;
}

/**
 * Jupyter says a great deal. Passed on are its warnings while it starts, its errors at any time and, once, the
 * address with the token, which is shown on the terminal and kept nowhere. Later warnings (a notebook that is
 * not trusted, the timing of a socket) would only push the address out of sight.
 * @param {boolean} browser
 * @param {(text: string, url?: string) => void} [say] is given the address, too, with the text that has it
 * @returns {(line: string) => void}
 */
export function createLogFilter(browser, say = (text) => console.error(text)) {
  let shown = false;
  let level = 'I';
  return (line) => {
    const url = /https?:\/\/127\.0\.0\.1:\d+\/\S*/.exec(line)?.[0];
    level = /^\[([A-Z]) /.exec(line)?.[1] ?? level; // a line without one continues the last
    if (url && !shown) {
      shown = true;
      say(
        `${browser ? 'Your browser opens by itself. If it does not:' : ''}\nCtrl-C here stops the server.\nOpen ${url}`,
        url,
      );
    } else if (!url && line.trim() && (level === 'E' || (!shown && 'WC'.includes(level)))) say(line);
  };
}
