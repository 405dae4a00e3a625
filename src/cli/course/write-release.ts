import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stdout } from 'node:process';
import { formatQuantity } from '../../figures/core/format-text.js';
import { type Notebook, serializeNotebook } from '../../jupyter/notebook.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { CommandError } from '../command-error.js';

/** Stamped student copies and the files that go with them, by path. */
export type Copies = ReadonlyMap<string, Notebook | Uint8Array>;

const toBytes = (copy: Notebook | Uint8Array): Uint8Array =>
  copy instanceof Uint8Array ? copy : new TextEncoder().encode(serializeNotebook(copy));

export async function writeFolder(folder: string, copies: Copies): Promise<void> {
  for (const [name, copy] of copies) {
    await writeFileAtomically(join(folder, name), toBytes(copy));
    stdout.write(`${join(folder, name)}\n`);
  }
}

/** Uses a fixed timestamp, so that the archive is reproducible. */
export async function writeZip(file: string, copies: Copies): Promise<void> {
  const { zipSync } = await import('fflate');
  const files = [...copies].map(([name, copy]) => [name, toBytes(copy)]);
  await writeFileAtomically(file, zipSync(Object.fromEntries(files), { mtime: new Date(1980, 0, 1) }));
  const others = [...copies.values()].filter((copy) => copy instanceof Uint8Array).length;
  const rest = others === 0 ? '' : ` and ${formatQuantity(others, 'other file')}`;
  stdout.write(`${file}: ${formatQuantity(copies.size - others, 'notebook')}${rest}\n`);
}

export async function commitCopies(folder: string, copies: Copies): Promise<void> {
  await writeFolder(folder, copies);
  const git = (...args: readonly string[]): string => {
    const { status, stdout, stderr, error } = spawnSync('git', ['-C', folder, ...args], { encoding: 'utf8' });
    if (status === 0) return stdout;
    throw new CommandError(`git ${args[0]} failed: ${error?.message ?? (stderr.trim() || stdout.trim())}`);
  };
  if (!existsSync(join(folder, '.git'))) git('init', '--quiet');
  // A file that the teacher has withdrawn must leave the repository too.
  const deleted = git('ls-files', '--deleted', '-z').split('\0').filter(Boolean);
  git('add', '--', ...copies.keys(), ...deleted);
  if (git('diff', '--cached', '--name-only') === '')
    stdout.write('Nothing has changed since the last commit.\n');
  else git('commit', '--quiet', '--message', 'Release notebooks');
}
