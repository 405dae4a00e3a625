/**
 * What takes a while to write is written beside its place, and renamed when it is whole. A process that is killed meanwhile
 * leaves it there: the next one removes it.
 */
import { readdirSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isAlive } from './process-alive.js';

/** Who runs on another machine cannot be asked: a name ends with the process that writes, and its machine. */
const MACHINE = `@${hostname()}`;

/** Where this process may write what is to be at `path`, whose folder exists. What others left there that are gone is removed. */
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
