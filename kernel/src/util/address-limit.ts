/**
 * Lets the kernel run under a limit on address space (`ulimit -v`). V8 reserves far more than it uses, and aborts the
 * process if it cannot.
 */
import { readFileSync } from 'node:fs';

const MB = 2 ** 20;
/** Node, the compiler, the I/O thread and room for a few cells. */
const MIN_LIMIT = 1792 * MB;

/** Returns the limit in bytes, or Infinity. */
function readLimit(): number {
  if (process.platform !== 'linux') return Infinity;
  try {
    return Number(
      /^Max address space +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity,
    );
  } catch {
    return Infinity;
  }
}

/** Returns why the kernel cannot run, if the limit is too low. */
export function findAddressLimitProblem(): string | undefined {
  const limit = readLimit();
  if (limit >= MIN_LIMIT) return undefined;
  return `The kernel needs ${MIN_LIMIT / MB} MB of address space, but \`ulimit -v\` allows ${Math.round(limit / MB)} MB. Raise the limit before starting Jupyter.`;
}

/** With the trap handler, each WebAssembly memory reserves 8 to 10 GB. */
export const listAddressLimitOptions = (): string[] =>
  readLimit() === Infinity ? [] : ['--disable-wasm-trap-handler'];

/** The options that shrink a new thread's reservation for compiled code from 512 MB. */
export const limitThreadReservation = (): { resourceLimits?: { codeRangeSizeMb: number } } =>
  readLimit() === Infinity ? {} : { resourceLimits: { codeRangeSizeMb: 32 } };
