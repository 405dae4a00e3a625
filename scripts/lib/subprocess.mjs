/** Running other programs: to their end, with their output kept or passed on. */
import { spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { constants } from 'node:os';
import { environment } from './child-environment.mjs';

/**
 * Runs a program quietly and gives its output; never throws for an exit code.
 * @param {string} file
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string | undefined>, log?: string,
 *   onStart?: (pid: number) => void, onEnd?: (pid: number) => void }} [options]
 *   `log`: a file that gets everything the program prints
 * @returns {Promise<{ code: number, output: string }>} `code` is 127 where the program could not be started
 */
export function capture(file, args, { cwd, env = environment(), log, onStart, onEnd } = {}) {
  return new Promise((done) => {
    const child = spawn(file, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true });
    const kept = log ? createWriteStream(log, { flags: 'a' }) : undefined;
    kept?.on('error', () => {}); // A log that cannot be written (a full disk) must not hide the failure itself.
    kept?.write(`$ ${[file, ...args].join(' ')}\n`);
    if (child.pid !== undefined) onStart?.(child.pid);
    begins(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8');
      stream.on('data', (/** @type {string} */ text) => {
        output = (output + text).slice(-200_000);
        kept?.write(text);
      });
    }
    /** @param {number} code */
    const finish = (code) => {
      ends(child);
      if (child.pid !== undefined) onEnd?.(child.pid);
      kept ? kept.end(() => done({ code, output })) : done({ code, output });
    };
    child.on('error', (error) => {
      output += String(error);
      kept?.write(`${error}\n`);
      finish(127);
    });
    child.on('close', (code, signal) => finish(code ?? signalCode(signal)));
  });
}

/** @type {NodeJS.Signals[]} */
export const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Programs that were started quietly end when we are ended, and we with them. */
const quiet = /** @type {Set<import('node:child_process').ChildProcess>} */ (new Set());

/** @param {NodeJS.Signals} signal */
function stop(signal) {
  for (const child of quiet) child.kill(signal);
  process.stderr.write('\nInterrupted. The next run goes on from here.\n');
  process.exit(signalCode(signal));
}

/** @param {import('node:child_process').ChildProcess} child */
function begins(child) {
  if (quiet.size === 0) for (const signal of signals) process.on(signal, stop);
  quiet.add(child);
}

/** @param {import('node:child_process').ChildProcess} child */
function ends(child) {
  quiet.delete(child);
  if (quiet.size === 0) for (const signal of signals) process.off(signal, stop);
}

/**
 * Runs a program in the foreground: it has the terminal, and the signals sent to us are its own.
 * @param {string} file
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string | undefined> }} [options]
 * @returns {Promise<number>} its exit code
 */
export function foreground(file, args, { cwd, env = environment() } = {}) {
  return new Promise((done) => {
    const child = spawn(file, args, { cwd, env, stdio: 'inherit' });
    const release = passSignals(child);
    child.on('error', (error) => {
      release();
      console.error(`${file} could not be started: ${error.message}`);
      done(127);
    });
    child.on('close', (code, signal) => {
      release();
      done(code ?? signalCode(signal));
    });
  });
}

/**
 * While a child runs, a signal to us is passed on to it, and we stay until it has ended. A Ctrl-C reaches it
 * from the terminal as well, so that one is only passed on where there is no terminal.
 * @param {import('node:child_process').ChildProcess} child
 * @returns {() => void} stops passing them on
 */
function passSignals(child) {
  /** @param {NodeJS.Signals} signal */
  const pass = (signal) => {
    if (process.platform === 'win32') return; // there, kill ends a program at once; the console tells it itself
    if (signal === 'SIGINT' && process.stdin.isTTY) return;
    child.kill(signal);
  };
  for (const signal of signals) process.on(signal, pass);
  return () => {
    for (const signal of signals) process.off(signal, pass);
  };
}

/**
 * The exit code a shell gives a program ended by a signal.
 * @param {NodeJS.Signals | null} signal
 */
export function signalCode(signal) {
  return 128 + (signal ? constants.signals[signal] : 0);
}
