import type { ChildProcess } from 'node:child_process';
import { expect, vi } from 'vitest';
import { PATIENCE } from '../patience.js';
import { type Ended, type Options, quorumlab } from './run-cli.js';

export interface Running {
  readonly pid: number;
  readonly ended: Promise<Ended>;
  /** Resolves once stderr matches. */
  readonly prints: (pattern: RegExp) => Promise<void>;
  /** Sends the signal and waits for the process to exit. */
  readonly end: (signal: NodeJS.Signals) => Promise<Ended>;
}

/** Starts the command line in the background. */
export function startCommand(args: readonly string[], options: Options = {}): Running {
  let child: ChildProcess | undefined;
  let stderr = '';
  const ended = quorumlab(args, {
    ...options,
    onStart: (started) => {
      child = started;
    },
  });
  child?.stderr?.on('data', (text) => {
    stderr += text;
  });
  return {
    pid: child?.pid as number,
    ended,
    prints: (pattern) => vi.waitFor(() => expect(stderr).toMatch(pattern), PATIENCE),
    end: (signal) => {
      child?.kill(signal);
      return ended;
    },
  };
}
