/** Updates the modules and data that notebooks refer to. These are replaced whole, never merged. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { tryParseJson } from '../jupyter/parse-ipynb.js';
import { writeFileAtomically } from '../util/files/atomic-write.node.js';
import { chooseBackupPath, readIfPresent } from './update-copy.node.js';

export const OLDER_RELEASE =
  'it has a newer version than this release. Use the latest release or, to go back to this one, run quorumlab update with --allow-older.';

/** Holds the SHA-256 hashes that each file has had in releases: oldest first, separated by spaces. */
const MANIFEST = '.released-files.json';

const hash = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('base64url');

/** Whether a file is one of `versions`, apart from the line endings and byte order mark that an editor may have changed. */
function isUnedited(file: Buffer, versions: readonly string[]): boolean {
  if (versions.includes(hash(file))) return true;
  if (file.includes(0)) return false;
  // Latin-1 keeps every byte, whatever the file's encoding.
  const text = file.toString('latin1').replace(/^\xef\xbb\xbf/, '');
  return ['', '\xef\xbb\xbf'].some((mark) =>
    ['\n', '\r\n'].some((ending) =>
      versions.includes(hash(Buffer.from(mark + text.replace(/\r?\n/g, ending), 'latin1'))),
    ),
  );
}

async function backUp(path: string, content: Uint8Array): Promise<string> {
  const backup = chooseBackupPath(path);
  await writeFileAtomically(backup, content);
  return backup;
}

/**
 * Copies `files` into `folder`. A file that the student has changed stays so, unless it is the one to `reset`.
 *
 * @returns the number of files that were refused because the release is older
 */
export async function updateOtherFiles(
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
  { reset, allowOlder }: { readonly reset: string | undefined; readonly allowOlder?: boolean | undefined },
  print: (message: string) => void,
): Promise<number> {
  const stored = tryParseJson(String(readIfPresent(join(folder, MANIFEST))));
  const manifest = new Map<string, unknown>(Object.entries(stored ?? {}));
  let refused = 0;
  for (const [name, content] of files) {
    const path = join(folder, name);
    const current = readIfPresent(path);
    const history = String(manifest.get(name) ?? '')
      .split(' ')
      .filter(Boolean);
    const version = hash(content);
    const isLatest = version === history.at(-1);
    if (current === undefined) {
      await writeFileAtomically(path, content);
      if (history.length > 0) print(`${path} was missing, and has been restored.`);
    } else if (current.equals(content)) {
      if (name === reset) print(`${path} is already as it was released.`);
    } else if (name === reset) {
      const backup = await backUp(path, current);
      await writeFileAtomically(path, content);
      print(`${path} was reset. Your version is ${backup}.`);
    } else if (isLatest && isUnedited(current, [version])) {
      continue;
    } else if (!isLatest && history.includes(version) && !allowOlder) {
      print(`${path} was not updated: ${OLDER_RELEASE}`);
      refused += 1;
      continue;
    } else if (isUnedited(current, [...history, version])) {
      await writeFileAtomically(path, content);
      print(`${path} was updated.`);
    } else if (!isLatest) {
      const beside = `${path}.new`;
      const previous = readIfPresent(beside);
      if (previous && !isUnedited(previous, [...history, version]))
        print(`You had edited ${beside}. Your version is ${await backUp(beside, previous)}.`);
      await writeFileAtomically(beside, content);
      print(`Your version of ${path} was kept. The new one is ${beside}.`);
    }
    if (isLatest) continue;
    const earlier = history.includes(version) ? history.slice(0, history.indexOf(version)) : history;
    manifest.set(name, [...earlier, version].join(' '));
    await writeFileAtomically(join(folder, MANIFEST), JSON.stringify(Object.fromEntries(manifest)));
  }
  return refused;
}
