/** Assigns each test file to a Vitest project, by the rule in test/README.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { RELEASE_TAG } from './release-tier.ts';

/** Each is also a module tag, which puts a file into that project. */
export const PROJECTS = ['isolated', 'long', 'main', 'quick'] as const;
export type Project = (typeof PROJECTS)[number];

const TEST_FOLDERS = ['test', 'kernel/test', 'export/test'];

/** Matches Vitest's module tags, which Vitest itself reads too late to choose a project. */
const MODULE_TAG = /(?:\/\/|\*)\s*@module-tag\s+([\w/-]+)/g;

/** Lists each project's test files, relative to `root` and with forward slashes. */
export function listFilesByProject(root: string): Record<Project, string[]> {
  const files: Record<Project, string[]> = { isolated: [], long: [], main: [], quick: [] };
  for (const folder of TEST_FOLDERS) {
    for (const name of readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })) {
      const path = `${folder}/${name.replaceAll(sep, '/')}`;
      if (path.endsWith('.test.ts')) files[chooseProject(root, path)].push(path);
    }
  }
  return files;
}

/** @throws Error if the file's tags name two projects */
function chooseProject(root: string, path: string): Project {
  const tags = Array.from(readFileSync(join(root, path), 'utf8').matchAll(MODULE_TAG), ([, tag]) => tag);
  const [tagged, other] = PROJECTS.filter((project) => tags.includes(project));
  if (other) throw new Error(`${path} has the module tags ${tagged} and ${other}. Remove one of them.`);
  if (tagged) return tagged;
  const [top, folder = ''] = path.split('/');
  const testsLibrary = top === 'test' && existsSync(join(root, 'src', folder));
  return testsLibrary && !tags.includes(RELEASE_TAG) ? 'quick' : 'long';
}
