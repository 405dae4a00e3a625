/**
 * Lets the renderer run under a limit on address space (`ulimit -v`). V8 reserves far more than it uses, and aborts the
 * process if it cannot.
 */
import { readFileSync } from 'node:fs';
import type { ResourceLimits } from 'node:worker_threads';

const MB = 2 ** 20;
/** The rendering thread with its heap, the font subsetter and the native libraries, for whose threads glibc reserves more. */
const RENDERER_BYTES = (process.env.MALLOC_ARENA_MAX === undefined ? 832 : 512) * MB;

/** Returns a number from a file in /proc/self, if there is one. */
function readNumber(file: string, pattern: RegExp): number | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    const digits = pattern.exec(readFileSync(`/proc/self/${file}`, 'utf8'))?.[1];
    return digits === undefined ? undefined : Number(digits);
  } catch {
    return undefined;
  }
}

const readLimit = (): number | undefined => readNumber('limits', /^Max address space +(\d+)/m);

/**
 * Returns the resource limits for a new rendering thread. By default, it would reserve 512 MB for compiled code.
 *
 * @throws Error if the thread does not fit
 */
export function chooseResourceLimits(): ResourceLimits | undefined {
  const limit = readLimit();
  if (limit === undefined) return undefined;
  const free = limit - 1024 * (readNumber('status', /^VmSize:\s+(\d+)/m) ?? 0);
  if (free >= RENDERER_BYTES) return { codeRangeSizeMb: 32 };
  const message = `Rendering a figure needs ${RENDERER_BYTES / MB} MB of address space, but \`ulimit -v\` leaves only ${Math.floor(free / MB)} MB. Raise the limit.`;
  // The command line of quorumlab prints an error of this name without a stack trace.
  throw Object.assign(new Error(message), { name: 'AddressSpaceError' });
}

/** Adds the cause and the remedy to the message of a WebAssembly memory that could not be reserved. */
export function explainProblem(problem: string): string {
  return /WebAssembly.*memory/i.test(problem) && readLimit() !== undefined
    ? `${problem}. Raise the limit of \`ulimit -v\`, or start Node with --disable-wasm-trap-handler, which makes it reserve less.`
    : problem;
}

/** The section of a WebAssembly module that declares a memory of 16 MB to 2 GB, as Emscripten does, and of 16 to 64 MB. */
const LARGE_MEMORY = Buffer.from('050701018002808002', 'hex');
const SMALL_MEMORY = Buffer.from('050701018002808800', 'hex');

/**
 * Shrinks the two memories of the WOFF2 encoder, which has no option for that. Each would reserve 2 GB, or else whatever is
 * left, so that the heap could no longer grow. Call this only in the rendering thread, because it replaces a global function.
 */
export function limitWasmMemories(): void {
  if (readLimit() === undefined) return;
  const wasm = Reflect.get(globalThis, 'WebAssembly') as {
    instantiate(code: unknown, imports: unknown): unknown;
  };
  const { instantiate } = wasm;
  wasm.instantiate = (code, imports) => {
    if (!(code instanceof Uint8Array)) return instantiate(code, imports);
    const copy = Buffer.from(code);
    const at = copy.indexOf(LARGE_MEMORY);
    if (at >= 0) SMALL_MEMORY.copy(copy, at);
    return instantiate(copy, imports);
  };
}
