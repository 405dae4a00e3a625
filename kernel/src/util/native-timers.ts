/**
 * Node's original timers, captured so that cells cannot replace them for the kernel. Named imports would not be safe:
 * `mock.timers` in `node:test` patches those too.
 */
import timers from 'node:timers';

export const { clearInterval, clearTimeout, setImmediate, setTimeout } = timers;
