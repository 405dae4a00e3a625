/** The path of a notebook's debug socket, which both the kernel and the VS Code extension derive from a cell's URI. */
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** @throws Error if other users could reach the socket, since a debugger can run any code */
export function socketPath(cell: string): string {
  const user = process.getuid?.();
  if (user === undefined)
    throw new Error(
      'Debugging cells in VS Code needs Linux, macOS or WSL. On Windows, use the debugger in JupyterLab.',
    );
  const folder = join(tmpdir(), `quorumlab-debug-${user}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const found = lstatSync(folder);
  if (!found.isDirectory() || found.uid !== user || (found.mode & 0o077) !== 0) {
    throw new Error(
      `${folder} must be a folder that only you can open, because it holds the debug socket. Remove it, or set TMPDIR to another folder.`,
    );
  }
  const [notebook = ''] = cell.split('#');
  // Socket paths are limited to about 100 characters.
  return join(folder, createHash('sha256').update(notebook).digest('hex').slice(0, 16));
}
