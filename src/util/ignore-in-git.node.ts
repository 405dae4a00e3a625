import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from './atomic-write.node.js';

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
  if (missing.length > 0)
    await writeFileAtomically(path, `${text === '' ? HEADER : `${text.trimEnd()}\n`}${missing.join('\n')}\n`);
}
