/** Who installed the kernel with pip has no snapshot: the first kernel that lives for a while has one made, for the next. */
import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';
import { distUrl } from '../dist-url.js';
import { providedPackageArgs } from '../modules/provided-packages.js';
import { setTimeout } from '../util/native-timers.js';
import { buildLockFolder, canUseSnapshot } from './restart-from-snapshot.js';

/** Whoever runs a notebook from end to end is done by then. */
const SETTLED_MS = 60_000;

/** Has the snapshot made by a process of its own, which does not end with this one. */
export function scheduleSnapshotBuild(): void {
  if (!canUseSnapshot) return;
  setTimeout(() => {
    try {
      // Where it was begun and came to nothing, it is not tried again; nor where no one may write.
      mkdirSync(buildLockFolder);
      const main = fileURLToPath(distUrl('main.js'));
      const maker = spawn(process.execPath, [main, 'snapshot', ...providedPackageArgs()], {
        detached: true,
        stdio: 'ignore',
      });
      maker.on('error', () => {});
      maker.unref();
      if (maker.pid) setPriority(maker.pid, constants.priority.PRIORITY_LOW);
    } catch {
      // Kernels go on to start as they do.
    }
  }, SETTLED_MS).unref();
}
