/** Makes `npx tsc` run the project's compiler. tslab's older fork declares the same command, and npm links that one. */
import { randomUUID } from 'node:crypto';
import { lstatSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renameWithRetries } from './file-operations.mjs';

const FORK = /@tslab[\\/]typescript-for-tslab/g;

/** A command is a symbolic link, or on Windows three scripts that contain the target's path. */
const COMMAND_FILES = ['tsc', 'tsc.cmd', 'tsc.ps1'];

/** @param {string} nodeModules */
export async function linkCompiler(nodeModules) {
  for (const name of COMMAND_FILES) {
    const file = join(nodeModules, '.bin', name);
    const found = lstatSync(file, { throwIfNoEntry: false });
    if (found === undefined) continue;
    const current = found.isSymbolicLink() ? readlinkSync(file) : readFileSync(file, 'utf8');
    const corrected = current.replace(FORK, 'typescript');
    if (corrected === current) continue;

    // npm prepares the workspaces concurrently, so the file is replaced in one step.
    const staged = `${file}-${randomUUID()}`;
    if (found.isSymbolicLink()) symlinkSync(corrected, staged);
    else writeFileSync(staged, corrected, { mode: found.mode });
    await renameWithRetries(staged, file);
  }
}
