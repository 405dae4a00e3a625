import { constants } from 'node:os';

/** Returns the shell's exit code for a process that the signal ended. */
export const getExitCode = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/** The signals that a command passes on to its child process. */
export const FORWARDED_SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** SIGTERM is what `timeout`, service managers and cluster schedulers send. */
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** `timeout` and npm deliver one interrupt twice: directly, and through the process group. */
const DUPLICATE_MS = 500;

/** An abort signal, with the reason SIGINT or SIGTERM, until `release` is called. A second interrupt ends the process. */
export function listenForInterrupt(): { readonly signal: AbortSignal; release(): void } {
  const controller = new AbortController();
  const release = (): void => {
    for (const name of SIGNALS) process.off(name, interrupt);
  };
  const interrupt = (name: NodeJS.Signals): void => {
    controller.abort(name);
    setTimeout(release, DUPLICATE_MS).unref();
  };
  for (const name of SIGNALS) process.on(name, interrupt);
  return { signal: controller.signal, release };
}
