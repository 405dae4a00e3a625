/** Makes this machine's file system behave like those that students have. Each trait lasts until the test ends. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

function replace<Name extends keyof typeof fs>(name: Name, replacement: (typeof fs)[Name]): void {
  const original = fs[name];
  Object.assign(fs, { [name]: replacement });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(fs, { [name]: original });
    syncBuiltinESMExports();
  });
}

function refuse(operation: string): never {
  throw Object.assign(new Error(`EPERM: operation not permitted, ${operation}`), { code: 'EPERM' });
}

/** As on exFAT and on many network shares. */
export function refuseLinks(): void {
  replace('symlinkSync', () => refuse('symlink'));
}

/** As on /mnt/c in WSL, where every file has mode 777 and changing that has no effect. */
export function ignorePermissions(folder: string): void {
  const { chmodSync } = fs;
  replace('chmodSync', (path, mode) => chmodSync(path, String(path).startsWith(folder) ? 0o777 : mode));
}

/** As under a virus scanner, which opens each new file: the first attempts to rename it fail. */
export function refuseRenames(attempts: number): void {
  const { renameSync } = fs;
  const counts = new Map<string, number>();
  replace('renameSync', (source, target) => {
    const count = (counts.get(String(source)) ?? 0) + 1;
    counts.set(String(source), count);
    if (count <= attempts) refuse('rename');
    renameSync(source, target);
  });
}
