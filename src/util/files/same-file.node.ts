import { type BigIntStats, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Checks whether two paths name one file or folder, perhaps through a link or, on Windows and macOS, in another case. */
export function isSameFile(one: string, other: string): boolean {
  if (resolve(one) === resolve(other)) return true;
  const [a, b] = [one, other].map(tryStat);
  // Some network drives give every file the ID 0.
  return a !== undefined && b !== undefined && a.ino !== 0n && a.ino === b.ino && a.dev === b.dev;
}

/** Checks whether a path is a folder or lies inside it. Neither has to exist. */
export function isWithin(path: string, folder: string): boolean {
  const parent = dirname(resolve(path));
  return isSameFile(path, folder) || (parent !== resolve(path) && isWithin(parent, folder));
}

function tryStat(path: string): BigIntStats | undefined {
  try {
    // File IDs on Windows have 64 bits, so as numbers, neighbouring ones can be equal.
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}
