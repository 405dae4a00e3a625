import { existsSync } from 'node:fs';
import {
  ensureWritable,
  moveFile,
  removeFile,
  writeFileAtomically,
} from '../util/files/atomic-write.node.js';

/**
 * Writes a file atomically, and removes the metadata of the sweep that it replaces. Even after an interruption, the new
 * numbers never have the old protocol and seed.
 *
 * @throws ArgumentError if the file or its metadata cannot be replaced; both then stay as they were
 */
export async function replaceFile(path: string, content: string | Uint8Array): Promise<void> {
  const metadata = `${path}-metadata.json`;
  if (!existsSync(metadata)) return writeFileAtomically(path, content);
  await ensureWritable(path);
  await ensureWritable(metadata);
  const aside = `${metadata}.replaced`;
  await moveFile(metadata, aside);
  try {
    await writeFileAtomically(path, content);
  } catch (error) {
    await moveFile(aside, metadata);
    throw error;
  }
  await removeFile(aside);
}
