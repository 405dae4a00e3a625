import { constants } from 'node:os';

/** The exit code after Ctrl-C. */
export const INTERRUPTED = 128 + constants.signals.SIGINT;

/** SIGTERM is what `timeout`, service managers and cluster schedulers send. */
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** `timeout` and npm deliver one interrupt twice: directly, and through the process group. */
const DUPLICATE_MS = 500;

/** An abort signal for Ctrl-C and SIGTERM, until `release` is called. A second interrupt ends the process. */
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

/** Returns the shell's exit code for the signal that caused the abort. */
export const getExitCode = ({ reason }: AbortSignal): number =>
  128 + constants.signals[reason as (typeof SIGNALS)[number]];
