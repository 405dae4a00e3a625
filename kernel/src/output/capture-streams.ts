/**
 * Routes stdout and stderr to the cell that wrote them. Node's async context identifies the cell, even for timers and
 * promises that outlive it.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { CellOutput, StreamName } from './output-queue.js';

const running = new AsyncLocalStorage<CellOutput>();
let last: CellOutput | undefined;

/** Runs `work`, sending its output to `output`, including that of its asynchronous callbacks. */
export function withOutput<T>(output: CellOutput, work: () => T): T {
  last = output;
  return running.run(output, work);
}

/** Returns the output of the calling code's cell, falling back to the most recent cell. */
export function currentOutput(): CellOutput | undefined {
  return running.getStore() ?? last;
}

/** Returns the output of the calling code's cell, or undefined in kernel code. */
export function owningCell(): CellOutput | undefined {
  return running.getStore();
}

/** Writes to the real stderr, which the Jupyter server logs. */
export let log: (text: string) => void = (text) => {
  process.stderr.write(`${text}\n`);
};

export function captureStreams(): void {
  const stderr = process.stderr.write.bind(process.stderr);
  log = (text) => {
    stderr(`[quorumlab] ${text}\n`);
  };
  // Cell output must not depend on the terminal that started Jupyter.
  delete process.env.FORCE_COLOR;
  capture('stdout');
  capture('stderr');
}

function capture(name: StreamName): void {
  const stream = process[name];
  stream.isTTY = false;
  const original = stream.write.bind(stream) as (...args: unknown[]) => boolean;
  // A multi-byte character may be split across writes.
  const decoders = new WeakMap<CellOutput, InstanceType<typeof TextDecoder>>();
  const text = (output: CellOutput, chunk: string | Uint8Array, encoding: unknown): string => {
    const bytes =
      typeof chunk === 'string' && isNonUtf8(encoding)
        ? Buffer.from(chunk, encoding as BufferEncoding)
        : chunk;
    if (typeof bytes === 'string') return bytes;
    const decoder = decoders.get(output) ?? new TextDecoder();
    decoders.set(output, decoder);
    return decoder.decode(bytes, { stream: true });
  };
  stream.write = ((chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    const output = currentOutput();
    if (!output) return original(chunk, ...rest);
    output.write(name, text(output, chunk, rest[0]));
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done as () => void);
    return true;
  }) as typeof stream.write;
}

/** Checks for an encoding, such as hex, whose strings must be converted to bytes first. */
function isNonUtf8(encoding: unknown): boolean {
  return typeof encoding === 'string' && Buffer.isEncoding(encoding) && !/^utf-?8$/i.test(encoding);
}
