/** `quorumlab-kernel install` where files are briefly locked, and where `cpSync` and `rmSync` do not work. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { repo } from '../support/kernel-client.js';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorumlab Zoë ')));
/** From npx's cache, the command also copies itself to a permanent place. */
const cached = join(folder, '_npx', 'hash', 'node_modules', 'quorumlab-kernel');

beforeAll(async () => {
  for (const path of ['package.json', 'dist/main.js', 'dist/install-kernelspec.js', 'dist/util'])
    await cp(join(repo, 'kernel', path), join(cached, path), { recursive: true });
});

afterAll(() => rm(folder, { recursive: true }));

/** Runs the command so that each rename fails `failures` times before it works. */
function install(prefix: string, failures: number) {
  const traits = `
    import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    const { renameSync } = fs;
    let calls = 0;
    fs.renameSync = (from, to) => {
      if (++calls % ${failures + 1} !== 0) throw Object.assign(new Error('locked'), { code: 'EPERM' });
      renameSync(from, to);
    };
    fs.cpSync = fs.rmSync = () => {};
    syncBuiltinESMExports();`;
  const preload = `data:text/javascript,${encodeURIComponent(traits)}`;
  const args = ['--import', preload, join(cached, 'dist', 'main.js'), 'install', '--prefix', prefix];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

test('reinstalling replaces the installed copy even if every rename fails at first', () => {
  const prefix = join(folder, 'scanned');
  const data = join(prefix, 'share', 'jupyter');
  const leftover = join(data, 'quorumlab-kernel', 'leftover');
  expect(install(prefix, 2)).toMatchObject({ status: 0, stderr: '' });
  writeFileSync(leftover, '');
  expect(install(prefix, 2)).toMatchObject({ status: 0, stderr: '' });
  const { argv } = JSON.parse(readFileSync(join(data, 'kernels', 'typescript', 'kernel.json'), 'utf8'));
  const main = join(data, 'quorumlab-kernel', 'node_modules', 'quorumlab-kernel', 'dist', 'main.js');
  expect(argv).toContain(main);
  expect(existsSync(main)).toBe(true);
  expect(existsSync(leftover)).toBe(false);
});

test('the kernelspec is ASCII, so that it means the same in every code page', () => {
  const prefix = join(folder, 'ascii');
  expect(install(prefix, 0)).toMatchObject({ status: 0, stderr: '' });
  const file = join(prefix, 'share', 'jupyter', 'kernels', 'typescript', 'kernel.json');
  expect(JSON.parse(readFileSync(file, 'latin1')).argv.join()).toContain('quorumlab Zoë ');
});

test('if a file stays locked, the installer prints advice instead of a stack trace', () => {
  const { status, stderr } = install(join(folder, 'locked'), 1000);
  expect(status).toBe(1);
  expect(stderr).toMatch(/^Could not install the kernel: Cannot move .* Close any program .*\n$/);
});
