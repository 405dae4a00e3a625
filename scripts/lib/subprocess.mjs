/** Runs child processes and forwards signals to them. */
import { spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { constants } from 'node:os';
import { environment } from './child-environment.mjs';
import { createRedactor } from './redact.mjs';

/**
 * Runs a program and captures its output. A nonzero exit code does not throw.
 * @param {string} file
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string | undefined>, log?: string,
 *   onStart?: (pid: number) => void, onEnd?: (pid: number) => void }} [options]
 *   `log`: a file to which all output is appended. Passwords and tokens are then removed, also from the result.
 * @returns {Promise<{ code: number, output: string }>} `code` is 127 if the program could not be started
 */
export function capture(file, args, { cwd, env = environment(), log, onStart, onEnd } = {}) {
  return new Promise((done) => {
    const child = spawn(file, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true });
    const logStream = log ? createWriteStream(log, { flags: 'a' }) : undefined;
    logStream?.on('error', () => {}); // A log that cannot be written (a full disk) must not hide the failure itself.
    const redact = log ? createRedactor(env) : (/** @type {string} */ text) => text;
    logStream?.write(redact(`$ ${[file, ...args].join(' ')}\n`));
    if (child.pid !== undefined) onStart?.(child.pid);
    track(child);
    let output = '';
    /** @param {string} lines */
    const record = (lines) => {
      const text = redact(lines);
      output = (output + text).slice(-200_000);
      logStream?.write(text);
    };
    for (const stream of [child.stdout, child.stderr]) readWholeLines(stream, record);
    /** @param {number} code */
    const finish = (code) => {
      untrack(child);
      if (child.pid !== undefined) onEnd?.(child.pid);
      logStream ? logStream.end(() => done({ code, output })) : done({ code, output });
    };
    child.on('error', (error) => {
      record(`${error}\n`);
      finish(127);
    });
    child.on('close', (code, signal) => finish(code ?? signalCode(signal)));
  });
}

/**
 * Passes on a stream's text without splitting a line, in which a secret could otherwise go unnoticed.
 * @param {import('node:stream').Readable} stream
 * @param {(lines: string) => void} receive
 */
function readWholeLines(stream, receive) {
  let unfinished = '';
  stream.setEncoding('utf8');
  stream.on('data', (/** @type {string} */ text) => {
    const end = text.lastIndexOf('\n') + 1;
    if (end > 0) receive(unfinished + text.slice(0, end));
    unfinished = (end > 0 ? '' : unfinished) + text.slice(end);
  });
  stream.on('end', () => unfinished !== '' && receive(unfinished));
}

/** @type {NodeJS.Signals[]} */
export const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** The running children of `capture`. A signal terminates them and then this process. */
const captured = /** @type {Set<import('node:child_process').ChildProcess>} */ (new Set());

/** @param {NodeJS.Signals} signal */
function stop(signal) {
  // Windows cannot send SIGHUP, and ends the process whatever the signal.
  for (const child of captured) child.kill(process.platform === 'win32' ? 'SIGTERM' : signal);
  process.stderr.write('\nInterrupted. Run the same command again to resume.\n');
  process.exit(signalCode(signal));
}

/** @param {import('node:child_process').ChildProcess} child */
function track(child) {
  if (captured.size === 0) for (const signal of signals) process.on(signal, stop);
  captured.add(child);
}

/** @param {import('node:child_process').ChildProcess} child */
function untrack(child) {
  captured.delete(child);
  if (captured.size === 0) for (const signal of signals) process.off(signal, stop);
}

/**
 * Runs a program with this process's terminal, and forwards signals to it.
 * @param {string} file
 * @param {string[]} args
 * @param {{ cwd?: string, env?: Record<string, string | undefined> }} [options]
 * @returns {Promise<number>} its exit code
 */
export function foreground(file, args, { cwd, env = environment() } = {}) {
  return new Promise((done) => {
    const child = spawn(file, args, { cwd, env, stdio: 'inherit' });
    const release = forwardSignals(child);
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
 * Forwards signals to `child` instead of exiting. Ctrl-C is not forwarded on a terminal, which already sends it.
 * @param {import('node:child_process').ChildProcess} child
 * @returns {() => void} stops forwarding
 */
function forwardSignals(child) {
  /** @param {NodeJS.Signals} signal */
  const forward = (signal) => {
    if (process.platform === 'win32') return; // kill() would end it abruptly, and the console signals it anyway
    if (signal === 'SIGINT' && process.stdin.isTTY) return;
    child.kill(signal);
  };
  for (const signal of signals) process.on(signal, forward);
  return () => {
    for (const signal of signals) process.off(signal, forward);
  };
}

/**
 * The exit code a shell gives a program ended by a signal.
 * @param {NodeJS.Signals | null} signal
 */
export function signalCode(signal) {
  return 128 + (signal ? constants.signals[signal] : 0);
}
