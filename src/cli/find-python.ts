import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The package root, two levels above both `dist/cli` and `src/cli`. */
const root = fileURLToPath(new URL('../../', import.meta.url));

/** Returns the Python of the virtual environment, or undefined before setup. */
export function findPython(): string | undefined {
  const path =
    process.platform === 'win32'
      ? join(root, '.venv', 'Scripts', 'python.exe')
      : join(root, '.venv', 'bin', 'python');
  return existsSync(path) ? path : undefined;
}
