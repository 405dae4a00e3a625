/**
 * Detects file changes by polling before each cell. Notifications from the operating system can arrive late, which
 * would silently run stale code.
 */
import { type Stats, statSync } from 'node:fs';

export interface FileStamp {
  /** Changes when the file does. Empty if the file does not exist. */
  readonly stamp: string;
  /** Whether the file is old enough for any further change to alter the stamp. */
  readonly settled: boolean;
}

/** File timestamps can be as coarse as two seconds, so a recently changed file may change again unnoticed. */
const TICK_MS = 2000;

export function stampFile(path: string): FileStamp {
  let stats: Stats | undefined;
  try {
    stats = statSync(path, { throwIfNoEntry: false });
  } catch {
    // An unreadable or invalid path counts as a missing file.
  }
  if (!stats) return { stamp: '', settled: true };
  const { mtimeMs, ctimeMs, size, ino } = stats;
  return {
    // Editors can preserve mtime, but not ctime.
    stamp: `${mtimeMs} ${ctimeMs} ${size} ${ino}`,
    settled: Date.now() - ctimeMs > TICK_MS,
  };
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** Returns true only if the file is certainly unchanged. */
export function isUnchanged(before: FileStamp, now: FileStamp): boolean {
  return before.settled && before.stamp === now.stamp;
}

/** TypeScript's `FileWatcherEventKind`. */
const KINDS = { created: 0, changed: 1, deleted: 2 } as const;

export type OnFileChange = (path: string, kind: 0 | 1 | 2) => void;

/** A file watcher that checks only when polled. */
export interface Watch {
  watchFile(path: string, onChange: OnFileChange): { close(): void };
  /** Reports every file that may have changed since the last poll. */
  poll(): void;
}

interface Watcher {
  readonly path: string;
  readonly onChange: OnFileChange;
  last: FileStamp;
}

export function createWatch(): Watch {
  const watchers = new Set<Watcher>();
  return {
    watchFile(path, onChange) {
      const watcher: Watcher = { path, onChange, last: stampFile(path) };
      watchers.add(watcher);
      return {
        close: () => {
          watchers.delete(watcher);
        },
      };
    },
    poll() {
      // Iterate over a copy, because callbacks may add or close watchers.
      for (const watcher of [...watchers]) {
        const now = stampFile(watcher.path);
        const before = watcher.last;
        if (isUnchanged(before, now)) continue;
        watcher.last = now;
        const kind = now.stamp === '' ? 'deleted' : before.stamp === '' ? 'created' : 'changed';
        watcher.onChange(watcher.path, KINDS[kind]);
      }
    },
  };
}
