/** Builds the snapshot in the background for installations that have none, such as those from pip. */
import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';
import { distUrl } from '../dist-url.js';
import { providedPackageArgs } from '../modules/provided-packages.js';
import { setTimeout } from '../util/native-timers.js';
import { buildLockFolder, canUseSnapshot } from './snapshot-files.js';

/** Short batch runs finish before this. */
const DELAY_MS = 60_000;

/** Schedules a build in a detached process, which outlives the kernel. */
export function scheduleSnapshotBuild(): void {
  if (!canUseSnapshot) return;
  setTimeout(() => {
    try {
      // Throws if the folder is read-only, or if an earlier build is running or has failed.
      mkdirSync(buildLockFolder);
      const main = fileURLToPath(distUrl('main.js'));
      const builder = spawn(process.execPath, [main, 'snapshot', ...providedPackageArgs()], {
        detached: true,
        stdio: 'ignore',
      });
      builder.on('error', () => {});
      builder.unref();
      if (builder.pid) setPriority(builder.pid, constants.priority.PRIORITY_LOW);
    } catch {
      // The kernel works without a snapshot.
    }
  }, DELAY_MS).unref();
}
