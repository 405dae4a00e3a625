/** Updates a student's files on disk. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { type Notebook, serializeNotebook } from '../jupyter/notebook.js';
import { tryParseNotebook } from '../jupyter/parse-ipynb.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { removeFile, writeFileAtomically } from '../util/files/atomic-write.node.js';
import { decodeLeniently } from '../util/text/decode-text.js';
import { planUpdate, type UpdatePlan, type UpdateRequest } from './plan-update.js';

export type CopyRequest = Omit<UpdateRequest, 'copy' | 'beforeSave' | 'loadHistory'>;

/** Adds the copy at `path` and its history to a request. */
export const completeRequest = (
  path: string,
  request: CopyRequest,
  bytes = readIfPresent(path),
  beforeSave = readBeforeSave(path, bytes),
): UpdateRequest => ({
  ...request,
  copy: bytes && decodeLeniently(bytes),
  beforeSave: beforeSave && decodeLeniently(beforeSave),
  loadHistory: async () => readHistory()[basename(request.name ?? path)] ?? [],
});

/**
 * Creates the copy at `path`, or merges `release` into it. The backup is written first and the copy is replaced
 * atomically, so an interruption loses nothing.
 *
 * @throws ArgumentError if a file cannot be read or written
 */
export async function updateCopy(path: string, request: CopyRequest): Promise<UpdatePlan> {
  const bytes = readIfPresent(path);
  const beforeSave = readBeforeSave(path, bytes);
  const plan = await planUpdate(completeRequest(path, request, bytes, beforeSave));
  if (!('notebook' in plan)) return plan;
  if (beforeSave) await writeFileAtomically(chooseBackupPath(path), beforeSave);
  if (bytes && plan.needsBackup) await writeFileAtomically(chooseBackupPath(path), bytes);
  // An editor may have saved the file meanwhile.
  if (!isSameContent(bytes, readIfPresent(path))) return updateCopy(path, request);
  await writeFileAtomically(path, serializeNotebook(plan.notebook));
  // It would be out of date if the copy were damaged again.
  if (beforeSave) await removeFile(getRecoveryPath(path));
  return plan;
}

/** Jupyter keeps a notebook's previous version here until a save is complete. */
export const getRecoveryPath = (path: string): string => join(dirname(path), `.~${basename(path)}`);

/** Reads the version that an interrupted save has left, unless the copy itself is whole. */
function readBeforeSave(path: string, copy: Buffer | undefined): Buffer | undefined {
  const previous = readIfPresent(getRecoveryPath(path));
  return previous && !parseLeniently(copy) ? previous : undefined;
}

/** The extension keeps a backup from being graded or counted as a notebook. */
export function chooseBackupPath(path: string): string {
  const extension = extname(path);
  const date = new Date().toISOString().slice(0, 10);
  for (let count = 1; ; count += 1) {
    const backup = join(
      dirname(path),
      'backups',
      `${basename(path, extension)}.${date}.${count}${extension}.bak`,
    );
    if (!existsSync(backup)) return backup;
  }
}

const readHistory = (): Record<string, readonly string[]> =>
  JSON.parse(readFileSync(new URL('./earlier-releases.json', import.meta.url), 'utf8'));

const isSameContent = (a: Buffer | undefined, b: Buffer | undefined): boolean =>
  a && b ? a.equals(b) : a === b;

/** @throws ArgumentError if the file exists but cannot be read */
export function readIfPresent(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    throw new ArgumentError(`'${path}' cannot be read: ${message}.`);
  }
}

export const parseLeniently = (bytes: Uint8Array | undefined): Notebook | undefined =>
  bytes && tryParseNotebook(decodeLeniently(bytes));
