import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const lite = resolve(dirname(fileURLToPath(import.meta.url)), '..');
export const root = resolve(lite, '..');
/** What is made on the way; it may be deleted at any time. */
export const made = join(lite, 'out');
export const site = join(root, 'site');
