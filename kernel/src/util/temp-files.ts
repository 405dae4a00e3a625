/** Temporary paths for atomic writes: write next to the target, then rename. */
import { readdirSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isAlive } from './process-alive.js';

/** Names include the host, because we cannot check whether a process on another machine is alive. */
const MACHINE = `@${hostname()}`;

/** Returns a temporary path next to `path`, whose folder must exist, and removes those left by dead processes. */
export function tempPathFor(path: string): string {
  const folder = dirname(path);
  const start = `${basename(path)}.`;
  for (const name of readdirSync(folder)) {
    if (!name.startsWith(start) || !name.endsWith(MACHINE)) continue;
    const writer = Number(name.slice(start.length, -MACHINE.length));
    if (writer > 0 && !isAlive(writer)) {
      rmSync(join(folder, name), { recursive: true, force: true, maxRetries: 3 });
    }
  }
  return `${path}.${process.pid}${MACHINE}`;
}
