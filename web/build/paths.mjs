import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const web = resolve(dirname(fileURLToPath(import.meta.url)), '..');
export const root = resolve(web, '..');
/** Intermediate build files, which are safe to delete. */
export const made = join(web, 'out');
export const site = join(root, 'site');
