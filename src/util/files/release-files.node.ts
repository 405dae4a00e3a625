/* Says which files of a folder are part of a release, for the teacher who makes it and the student who takes it in. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Hidden files, installed packages, backups, and the metadata that macOS adds to archives. Also matches `..`. */
export const IGNORED = /(^|\/)(\.|(node_modules|backups|__MACOSX)(\/|$))/;

/** Lists the files under `prefix` in a folder, down to `depth` levels of subfolders. */
export function listFiles(folder: string, prefix = '', depth = Infinity): string[] {
  return readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    const name = prefix + entry.name;
    if (IGNORED.test(name)) return [];
    if (entry.isDirectory()) return depth > 0 ? listFiles(folder, `${name}/`, depth - 1) : [];
    return statSync(join(folder, name), { throwIfNoEntry: false })?.isFile() ? [name] : [];
  });
}
