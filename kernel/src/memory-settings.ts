/** The settings that keep the kernel's memory small. None of them limits it, and the user's own options take precedence. */
import { setFlagsFromString } from 'node:v8';

/** Checks whether the user has given a V8 option, in the kernelspec or in `NODE_OPTIONS`. */
function isGiven(option: string): boolean {
  const given = [...process.execArgv, process.env.NODE_OPTIONS].join(' ');
  // V8 accepts underscores for dashes.
  return given.replaceAll('_', '-').includes(option);
}

/**
 * Lists the options that Node needs at its start. The young generation has three semi-spaces, which V8 would let grow
 * to 64 MB each. With smaller ones than these, more objects are promoted, and `fuzz` is about a fifth slower.
 */
export function listHeapOptions(): string[] {
  return isGiven('-semi-space-size') ? [] : ['--max-semi-space-size=32'];
}

/** Adds the allocator's settings to an environment. By default, glibc keeps the freed memory of each thread apart. */
export function addAllocatorSettings(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return process.platform === 'linux' ? { MALLOC_ARENA_MAX: '2', ...env } : env;
}

/**
 * Makes V8 collect garbage once a heap has grown by 40%, where it may wait until it has quadrupled. It also lets each new
 * thread choose the size of its young generation: the option, ours or the user's, is only for the main thread.
 *
 * Call this after the kernel's modules have loaded. Unlike the size of the semi-space, the growth is part of V8's cache
 * key, so on the command line it would invalidate the compiled code of Node and of the snapshot.
 */
export function applyHeapSettings(): void {
  if (!isGiven('--heap-growing-percent')) setFlagsFromString('--heap-growing-percent=40');
  setFlagsFromString('--max-semi-space-size=0');
}
