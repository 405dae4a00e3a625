import { type ChildProcess, spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { stderr, stdin, stdout } from 'node:process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { formatFileLocation } from '../loader/format-file-location.node.js';
import { isFileSource, resolveSource } from '../loader/load-protocol.node.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { FORWARDED_SIGNALS, getExitCode } from './interrupt-signal.js';

const PROGRAM = fileURLToPath(new URL('./main.js', import.meta.url));

/** Polling detects every way of saving on every file system, which change events do not. */
const POLL_INTERVAL_MS = 200;

/** A file's modification time and size. The size reveals a file that was first seen half written. */
type FileStamp = { readonly at: number; readonly bytes: number } | undefined;

function readStamp(url: string): FileStamp {
  try {
    const { mtimeMs, size } = statSync(fileURLToPath(url));
    return { at: mtimeMs, bytes: size };
  } catch {
    // Editors remove a file briefly while replacing it.
    return undefined;
  }
}

/**
 * Reruns a command whenever the file or one of its imports is saved, cancelling a run in progress. Each run is a new
 * process, so it has no cached modules and can be killed at any point.
 *
 * @returns 128 plus the number of the signal that ended it
 */
export function watch(command: string, argument: string, others: readonly string[]): Promise<number> {
  const source = resolveSource(argument);
  if (!isFileSource(source)) {
    throw new ArgumentError(
      `--watch needs a file, but '${argument}' is a built-in experiment. Remove --watch.`,
    );
  }
  const args = [command, argument, ...others.filter((arg) => arg !== '--watch')];
  const watched = new Map<string, FileStamp>();
  let running: ChildProcess | undefined;
  let started = 0;

  /** A run reports each file just before reading it. The file may have changed again by the time the report arrives. */
  const track = (url: string): void => {
    if (watched.has(url)) return;
    const saved = readStamp(url);
    watched.set(url, saved);
    if (saved !== undefined && saved.at > started) restart(url);
  };

  const poll = (): void => {
    for (const [url, before] of watched) {
      const saved = readStamp(url);
      if (saved === undefined || (saved.at === before?.at && saved.bytes === before.bytes)) continue;
      watched.set(url, saved);
      restart(url);
      return;
    }
  };

  const restart = (saved: string): void => {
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
    createInterface(child.stdio[3] as Readable).on('line', track);
    child.on('close', () => {
      if (running !== child) return;
      running = undefined;
      stderr.write(`\n--- waiting for ${formatFileLocation(source)} to be saved; press Ctrl-C to exit ---\n`);
    });
  };

  start();
  track(source);
  const timer = setInterval(poll, POLL_INTERVAL_MS);
  return new Promise((done) => {
    const end = (signal: NodeJS.Signals): void => {
      clearInterval(timer);
      const child = running;
      running = undefined;
      const code = getExitCode(signal);
      if (child === undefined) {
        done(code);
        return;
      }
      child.on('close', () => done(code));
      // In a terminal, the child receives Ctrl-C directly and may still print results. A second signal kills it.
      if (signal !== 'SIGINT' || !stdin.isTTY) child.kill(signal);
      for (const each of FORWARDED_SIGNALS) process.on(each, () => child.kill('SIGKILL'));
    };
    for (const signal of FORWARDED_SIGNALS) process.once(signal, end);
  });
}
