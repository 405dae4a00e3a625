/** `npm start`: JupyterLab on the notebook that was last in use. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { adviseOnFailedStart } from './diagnose-failure.mjs';
import { chooseStartPath } from './last-notebook.mjs';
import { preparePrivateFolder } from './private-folder.mjs';
import { signalCode, signals } from './subprocess.mjs';

/** @typedef {{ browser: boolean, port: number | undefined, originals?: boolean }} Options */

/**
 * Isolates Jupyter's configuration in the project. The user's might set a certificate or password, and a shared layout
 * would open the tabs of another clone.
 * @param {import('./paths.mjs').Places} places
 * @param {string} privateFolder
 */
const jupyterEnvironment = ({ jupyterState, jupyterData }, privateFolder) => ({
  JUPYTER_CONFIG_DIR: jupyterState,
  JUPYTER_CONFIG_PATH: privateFolder,
  JUPYTER_DATA_DIR: jupyterData,
  JUPYTER_RUNTIME_DIR: process.env.JUPYTER_RUNTIME_DIR || privateFolder,
});

/** How long the server's last output may take to arrive after it has exited. */
const DRAIN_MS = 500;

const encodePath = (/** @type {string} */ path) => path.split('/').map(encodeURIComponent).join('/');

/**
 * @param {import('./paths.mjs').Places} places
 * @param {Options} options
 */
export const jupyterArguments = ({ root, startNotebook, startOriginal }, { browser, port, originals }) => [
  '-Xfaulthandler', // a crash in native code then prints a traceback too
  join(root, 'jupyterlab', 'lab.py'),
  '--ServerApp.ip=127.0.0.1',
  `--ServerApp.root_dir=${root}`,
  '--ServerApp.contents_manager_class=trust_copies.TrustingContentsManager', // beside lab.py
  `--LabApp.default_url=/lab/tree/${encodePath(originals ? startOriginal : startNotebook)}`,
  // Try other ports only if none was requested.
  ...(port === undefined ? [] : [`--ServerApp.port=${port}`, '--ServerApp.port_retries=0']),
  ...(browser ? [] : ['--no-browser']),
  '--MappingKernelManager.default_kernel_name=quorumlab',
  '--ServerApp.answer_yes=True', // Ctrl-C stops at once instead of asking
  '--LabApp.news_url=None',
  '--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate',
  '--LabApp.extension_manager=readonly', // otherwise it queries PyPI
  '--LabApp.custom_css=True', // for the user's own style sheet
  '--LanguageServerManager.autodetect=False', // otherwise it probes dozens of programs
  // Jupyter refuses to run as root unless told; in a container root is often the only user.
  ...(process.getuid?.() === 0 ? ['--allow-root'] : []),
];

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {Options} options
 * @returns {Promise<number>} the exit code
 */
export async function start({ python, places, env }, options) {
  const privateFolder = await preparePrivateFolder(places);
  console.error('Starting JupyterLab ...');
  const startNotebook = chooseStartPath(places);
  const child = spawn(python, jupyterArguments({ ...places, startNotebook }, options), {
    cwd: places.root,
    env: { ...env, ...jupyterEnvironment(places, privateFolder) },
    stdio: ['inherit', 'pipe', 'pipe'],
  });
  let stopping = false;
  const stop = () => {
    if (!stopping) console.error('\nStopping JupyterLab and its kernels ...');
    stopping = true;
    // On Windows, kill() would not let it shut down its kernels, and the console already sends it Ctrl-C.
    if (process.platform === 'win32') return;
    child.kill('SIGTERM');
    // Python can miss a signal that arrives just as its event loop goes to sleep. SIGUSR1 wakes it, and only logs a
    // line.
    setTimeout(() => child.kill('SIGUSR1'), 500).unref();
  };
  for (const signal of signals) process.on(signal, stop);
  // npm runs us through a shell, which exits without signalling us if only npm is killed. Outside npm, losing the
  // parent just means that the user logged out.
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.env.npm_lifecycle_event && process.ppid !== parent && !stopping) stop();
  }, 500);
  let isListening = false;
  const filterLine = createLogFilter(options.browser, async (text, url) => {
    if (url) isListening = await waitUntilListening(url, child);
    if (!url || isListening) console.error(text);
  });
  const logFile = join(places.logs, 'jupyterlab.log');
  const log = createLog(logFile);
  for (const stream of [child.stdout, child.stderr]) {
    createInterface({ input: stream }).on('line', (line) => {
      log.add(line);
      if (!stopping) filterLine(line);
    });
  }
  child.on('error', (error) => log.add(`Python could not be started: ${error.message}`));
  // Kernels inherit the pipes, and one that was still starting outlives the server by a few seconds.
  child.on('exit', () => {
    setTimeout(() => {
      child.stdout.destroy();
      child.stderr.destroy();
    }, DRAIN_MS).unref();
  });

  /** @type {[number | null, NodeJS.Signals | null]} */
  const [code, signal] = await new Promise((done) => child.on('close', (...result) => done(result)));
  clearInterval(watch);
  // File > Shut Down ends the server with code 0.
  if (stopping || (code === 0 && isListening)) return 0;
  const ending = signal ? `signal ${signal}` : `exit code ${code}`;
  const where = log.isSaved() ? `; the full log is in ${relative(process.cwd(), logFile)}` : '';
  console.error(
    `\nJupyterLab ${isListening ? 'stopped unexpectedly' : 'failed to start'} (${ending})${where}.`,
  );
  if (!isListening) console.error(adviseOnFailedStart(log.tail.join('\n')));
  // Last, because a traceback ends with the cause.
  console.error(log.tail.length > 0 ? 'Its output ends with:' : 'It printed nothing.');
  for (const line of log.tail) console.error(`  | ${line}`);
  return signal ? signalCode(signal) : Math.max(code ?? 1, 1);
}

/**
 * Waits until `server` accepts connections at `url` or exits. Jupyter prints its URL before it listens.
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

// What becomes of JupyterLab's output: a few lines for the terminal, and all of it for a log file.

/** How many of the last lines explain a crash. */
const TAIL_LINES = 25;
const MAX_BYTES = 1_000_000;

/**
 * Continues a log file. The token is removed from everything that it keeps.
 * @param {string} file
 * @returns {{ add: (line: string) => void, tail: readonly string[], isSaved: () => boolean }}
 */
function createLog(file) {
  /** @type {string[]} */
  const tail = [];
  let isSaved = true;
  const save = (/** @type {() => void} */ write) => {
    try {
      write();
    } catch {
      isSaved = false; // A full or read-only disk must not stop the server.
    }
  };
  save(() => {
    mkdirSync(dirname(file), { recursive: true });
    // Another server of this clone may be writing to it, so it is emptied only when it has grown large.
    if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > MAX_BYTES) writeFileSync(file, '');
  });
  return {
    add(line) {
      const redacted = line.replace(/(token(?:=|%3D))\w+/gi, '$1...');
      save(() => appendFileSync(file, `${redacted}\n`));
      if (redacted.trim() !== '') tail.push(redacted);
      if (tail.length > TAIL_LINES) tail.shift();
    },
    tail,
    isSaved: () => isSaved,
  };
}

/**
 * Filters Jupyter's log down to startup warnings, errors, and the URL with its token, which is printed once and never
 * stored. Later warnings would only scroll the URL out of view.
 * @param {boolean} browser
 * @param {(text: string, url?: string) => void} [print] prints a message; also receives the URL if the message contains it
 * @returns {(line: string) => void}
 */
export function createLogFilter(browser, print = (text) => console.error(text)) {
  let shown = false;
  let level = 'I';
  return (line) => {
    const url = /https?:\/\/127\.0\.0\.1:\d+\/\S*/.exec(line)?.[0];
    level = /^\[([A-Z]) /.exec(line)?.[1] ?? level; // a line without one continues the last
    if (url && !shown) {
      shown = true;
      print(
        `${browser ? 'Your browser should open automatically. If it does not, use the URL below.' : ''}\nPress Ctrl-C to stop the server.\nOpen ${url}`,
        url,
      );
    } else if (!url && line.trim() && (level === 'E' || (!shown && 'WC'.includes(level)))) print(line);
  };
}
