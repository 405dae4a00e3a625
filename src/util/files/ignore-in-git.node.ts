import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeFileAtomically } from './atomic-write.node.js';
import { isSameFile, isWithin } from './same-file.node.js';

const CLONE = fileURLToPath(new URL('../../../', import.meta.url));
const HEADER = "# Students' names, marks and exams stay out of version control.\n";

/**
 * Keeps private files out of any repository around a folder, by adding the patterns that its .gitignore lacks.
 *
 * @param patterns by default, the whole folder
 */
export async function ignoreInGit(folder: string, patterns: readonly string[] = ['*']): Promise<void> {
  const path = join(folder, '.gitignore');
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const lines = text.split(/\r?\n/);
  const missing = patterns.filter((pattern) => !lines.includes(pattern));
  if (missing.length > 0 && !lines.includes('*'))
    await writeFileAtomically(path, `${text === '' ? HEADER : `${text.trimEnd()}\n`}${missing.join('\n')}\n`);
}

/**
 * Keeps a private file out of the clone's repository, which may be published. The clone's own .gitignore covers its top folder,
 * and must not change, or `git pull` would stop.
 */
export async function ignoreInClone(file: string): Promise<void> {
  const folder = dirname(file);
  if (isWithin(folder, CLONE) && !isSameFile(folder, CLONE))
    await ignoreInGit(folder, [`/${basename(file).replace(/[[*?\\]/g, '\\$&')}`]);
}
