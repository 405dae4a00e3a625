import { type ChildProcess, spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { constants } from 'node:os';
import { stderr, stdin, stdout } from 'node:process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { formatFileLocation } from '../loader/format-file-location.node.js';
import { isFileSource, resolveSource } from '../loader/load-protocol.node.js';
import { ArgumentError } from '../util/errors.js';

const PROGRAM = fileURLToPath(new URL('./main.js', import.meta.url));

const SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** How often files are looked at, in ms. Looking finds every way of saving, on every file system; events do not. */
const OFTEN = 200;

/** When a file was last written, and its length: one that is looked at half written has another length later. */
type Saved = { readonly at: number; readonly bytes: number } | undefined;

function savedAs(url: string): Saved {
  try {
    const { mtimeMs, size } = statSync(fileURLToPath(url));
    return { at: mtimeMs, bytes: size };
  } catch {
    // It is gone, as for a moment while an editor puts another in its place.
    return undefined;
  }
}

/**
 * Runs a command again whenever the file, or one that it imports, is saved; a run that still goes on is ended.
 * Each run is a process of its own: it knows no older version of a file, and can be ended wherever it is.
 *
 * @returns when a signal ends it, 128 and its number
 */
export function watch(command: string, written: string, others: readonly string[]): Promise<number> {
  const source = resolveSource(written);
  if (!isFileSource(source)) {
    throw new ArgumentError(
      `--watch is for a file of yours; '${written}' is an experiment, which does not change.`,
    );
  }
  const args = [command, written, ...others.filter((arg) => arg !== '--watch')];
  const watched = new Map<string, Saved>();
  let running: ChildProcess | undefined;
  let started = 0;

  /** A run tells of each file right before it reads it; by the time that is heard here, the file may be another. */
  const look = (url: string): void => {
    if (watched.has(url)) return;
    const saved = savedAs(url);
    watched.set(url, saved);
    if (saved !== undefined && saved.at > started) again(url);
  };

  const lookAtAll = (): void => {
    for (const [url, before] of watched) {
      const saved = savedAs(url);
      if (saved === undefined || (saved.at === before?.at && saved.bytes === before.bytes)) continue;
      watched.set(url, saved);
      again(url);
      return;
    }
  };

  const again = (saved: string): void => {
    running?.kill('SIGKILL');
    if (stdout.isTTY) stdout.write('\u001b[2J\u001b[3J\u001b[H');
    stderr.write(`${stdout.isTTY ? '' : '\n'}--- ${formatFileLocation(saved)} was saved ---\n\n`);
    start();
  };

  const start = (): void => {
    started = Date.now();
    const child = spawn(process.execPath, [...process.execArgv, PROGRAM, ...args], {
      stdio: ['inherit', 'inherit', 'inherit', 'pipe'],
      env: { ...process.env, QUORUMLAB_WATCHER: '3' },
    });
    running = child;
    createInterface(child.stdio[3] as Readable).on('line', look);
    child.on('close', () => {
      if (running !== child) return;
      running = undefined;
      stderr.write(`\n--- waiting for ${formatFileLocation(source)} to be saved; Ctrl-C ends ---\n`);
    });
  };

  start();
  look(source);
  const looking = setInterval(lookAtAll, OFTEN);
  return new Promise((done) => {
    const end = (signal: NodeJS.Signals): void => {
      clearInterval(looking);
      const child = running;
      running = undefined;
      const code = 128 + constants.signals[signal];
      if (child === undefined) {
        done(code);
        return;
      }
      child.on('close', () => done(code));
      // From a terminal Ctrl-C reaches it by itself: it may have something to say still. Again, it is ended.
      if (signal !== 'SIGINT' || !stdin.isTTY) child.kill(signal);
      for (const each of SIGNALS) process.on(each, () => child.kill('SIGKILL'));
    };
    for (const signal of SIGNALS) process.once(signal, end);
  });
}
