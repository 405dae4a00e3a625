/*
 * Lives within a limit on address space (`ulimit -v`), as shared Linux servers set. V8 reserves far more address space than
 * it uses, and aborts the process if it cannot, so the room must be checked beforehand.
 */

export const MB = 2 ** 20;

/** Without this option, each WebAssembly memory reserves 8 to 10 GB, however small it is. */
export const SMALL_WASM_OPTION = '--disable-wasm-trap-handler';

/** Without this setting, glibc reserves 64 MB for each thread, including Node's own. */
export const FEW_ARENAS = { MALLOC_ARENA_MAX: '2' } as const;

/** What must remain for the heap to grow between two checks. */
const MARGIN = 96 * MB;

/** Thrown when work cannot continue under `ulimit -v`. It says nothing about the protocol or the answer at hand. */
export class AddressSpaceError extends Error {
  override readonly name = 'AddressSpaceError';

  /** @param advice an alternative to raising the limit, such as 'lower `limits.states`' */
  constructor(what: string, advice?: string, options?: ErrorOptions) {
    const remedy = advice === undefined ? 'Raise the limit' : `Raise the limit, or ${advice}`;
    super(`${what} does not fit into ${describeAddressLimit()}. ${remedy}.`, options);
  }
}

/** Returns an empty text if the file cannot be read, as on other systems and in a web page. */
export function readSystemFile(path: string): string {
  if (globalThis.process?.platform !== 'linux') return '';
  try {
    return globalThis.process.getBuiltinModule('node:fs').readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

let addressLimit: number | undefined;

/** The limit in bytes, or Infinity. */
export function getAddressLimit(): number {
  addressLimit ??= Number(
    /^Max address space +(\d+)/m.exec(readSystemFile('/proc/self/limits'))?.[1] ?? Infinity,
  );
  return addressLimit;
}

export const hasAddressLimit = (): boolean => getAddressLimit() !== Infinity;

export const describeAddressLimit = (): string =>
  `the ${formatMegabytes(getAddressLimit())} of address space that \`ulimit -v\` allows`;

export const formatMegabytes = (bytes: number): string =>
  `${Math.round(bytes / MB).toLocaleString('en-US')} MB`;

/** The bytes that this process can still reserve, or Infinity. */
export function measureFreeAddressSpace(): number {
  if (!hasAddressLimit()) return Infinity;
  const kilobytes = Number(/^VmSize:\s+(\d+)/m.exec(readSystemFile('/proc/self/status'))?.[1] ?? 0);
  return getAddressLimit() - 1024 * kilobytes;
}

/** Whether `bytes` can be reserved with a margin to spare, if necessary after collecting garbage. */
export function hasAddressSpace(bytes: number): boolean {
  if (measureFreeAddressSpace() >= bytes + MARGIN) return true;
  try {
    // V8 knows nothing of the limit, but collects all garbage before it refuses an allocation.
    new ArrayBuffer(getAddressLimit());
  } catch {}
  // A larger margin, so that the next check does not collect again.
  return measureFreeAddressSpace() >= bytes + 1.25 * MARGIN;
}

/** Whether the heap can still grow after `bytes` have been allocated outside it. A large table needs room for its copy. */
export function canHeapGrow(bytes = 0): boolean {
  if (!hasAddressLimit()) return true;
  return hasAddressSpace(
    bytes + globalThis.process.getBuiltinModule('node:v8').getHeapStatistics().used_heap_size / 8,
  );
}

/** @throws AddressSpaceError if the search of `engine` has nearly filled the address space */
export function checkHeapCanGrow(engine: string, bytes = 0): void {
  if (!canHeapGrow(bytes))
    throw new AddressSpaceError(`The search of ${engine}`, 'use a smaller system or a lower `limits.states`');
}

/** The options that shrink a new thread's reservation for compiled code from 512 MB. */
export const limitThreadReservation = (): { resourceLimits?: { codeRangeSizeMb: number } } =>
  hasAddressLimit() ? { resourceLimits: { codeRangeSizeMb: 32 } } : {};

/**
 * Creates a WebAssembly memory that can grow to `bytes`.
 *
 * @throws AddressSpaceError if the limit leaves no room for it
 */
export function reserveWasmMemory<Memory>(owner: string, bytes: number, create: () => Memory): Memory {
  if (!hasAddressLimit()) return create();
  const what = `The WebAssembly memory of ${owner}`;
  if (!hasAddressSpace(bytes)) throw new AddressSpaceError(what);
  try {
    return create();
  } catch (cause) {
    throw new AddressSpaceError(what, `start Node with ${SMALL_WASM_OPTION}, which makes it reserve less`, {
      cause,
    });
  }
}
