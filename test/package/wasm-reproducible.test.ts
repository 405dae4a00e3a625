/** The WebAssembly modules of `explore` are committed, so compiling their source must reproduce them exactly. */
// @module-tag install
// @module-tag release
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { npm, Project, repository } from './consumer-project.js';

const project = new Project();
afterAll(() => project.remove());

test('the committed WebAssembly modules match a fresh build of their source', async () => {
  const folder = join(project.folder, 'scripts', 'wasm');
  for (const file of ['build.mjs', 'package.json', 'package-lock.json']) {
    cpSync(join(repository, 'scripts', 'wasm', file), join(folder, file), { recursive: true });
  }
  const source = join('src', 'engines', 'explore', 'wasm');
  cpSync(join(repository, source), join(project.folder, source), { recursive: true });
  await npm(folder, 'ci', '--no-audit', '--no-fund');
  const modules = join('src', 'engines', 'explore', 'packed-states', 'modules');
  const [built, committed] = [join(project.folder, modules), join(repository, modules)];
  mkdirSync(built, { recursive: true });
  // In a process of its own, because the compiler replaces `Array.prototype.sort`.
  await promisify(execFile)(process.execPath, [realpathSync(join(folder, 'build.mjs'))]);
  expect(readdirSync(built).sort()).toEqual(readdirSync(committed).sort());
  for (const name of readdirSync(built))
    expect(readFileSync(join(built, name)).equals(readFileSync(join(committed, name))), name).toBe(true);
});
