/** Cached bytecode is loaded only from a folder that no other account can write to or replace. */
// @module-tag long
import { execFileSync } from 'node:child_process';
import fs, {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Client } from '../../kernel/test/support/kernel-client.js';
import { prepareCacheFolder } from '../../src/cli/compile-cache.js';
import { folderWith } from '../support/temp-folder.js';
import { root } from './run-cli.js';

const uid = process.geteuid?.();
const OTHER_ACCOUNT = 2001;

let home: string;
let shared: string;
let inHome: string;
let inShared: string;

beforeEach(() => {
  home = realpathSync(folderWith({}));
  shared = realpathSync(folderWith({}));
  chmodSync(shared, 0o1777);
  inHome = join(home, '.quorumlab', 'compile-cache');
  inShared = join(shared, `quorumlab-compile-cache-${uid}`);
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, home);
  for (const name of ['NODE_COMPILE_CACHE', 'NODE_DISABLE_COMPILE_CACHE']) vi.stubEnv(name, undefined);
  vi.stubEnv('TMPDIR', shared);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

function createFolder(path: string, mode: number): string {
  mkdirSync(path, { recursive: true });
  chmodSync(path, mode);
  return path;
}

/** Unlike a missing permission, a file in the way also stops root. */
const makeHomeUnwritable = () => writeFileSync(join(home, '.quorumlab'), '');

const listFiles = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => name);

test('the kernel and the exporter choose the folder with the same code as the command line', () => {
  const read = (folder: string) => readFileSync(join(root, folder, 'compile-cache.ts'), 'utf8');
  expect(read('kernel/src/util')).toBe(read('src/cli'));
  expect(read('export/src')).toBe(read('src/cli'));
});

test('on Windows, the cache is in the profile or nowhere', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  expect(prepareCacheFolder()).toBe(inHome);
  vi.stubEnv('HOME', folderWith({ '.quorumlab': '' }));
  vi.stubEnv('USERPROFILE', process.env.HOME);
  expect(prepareCacheFolder()).toBeUndefined();
});

test('NODE_DISABLE_COMPILE_CACHE switches the cache off', () => {
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', '1');
  expect(prepareCacheFolder()).toBeUndefined();
  expect(readdirSync(home)).toEqual([]);
});

/** The tests' folders are in the temporary folder, which some containers leave open or give to another account. */
function isTemporaryFolderUsual(folder = realpathSync(tmpdir())): boolean {
  const found = statSync(folder);
  const isUsual =
    [0, uid].includes(found.uid) && ((found.mode & 0o022) === 0 || found.mode % 0o10000 === 0o1777);
  return isUsual && (dirname(folder) === folder || isTemporaryFolderUsual(dirname(folder)));
}

describe.skipIf(process.platform === 'win32' || !isTemporaryFolderUsual())(
  'with owners and permissions',
  () => {
    test('the cache is in the home folder, and only the user can open it', () => {
      expect(prepareCacheFolder()).toBe(inHome);
      expect(statSync(inHome).mode & 0o777).toBe(0o700);
    });

    test('a home behind a symbolic link is used by its real path', () => {
      symlinkSync(home, join(shared, 'link'));
      vi.stubEnv('HOME', join(shared, 'link'));
      expect(prepareCacheFolder()).toBe(inHome);
    });

    test.each([
      ['cannot be written', makeHomeUnwritable],
      ['does not exist', () => vi.stubEnv('HOME', join(home, 'missing'))],
      ['is a relative path', () => vi.stubEnv('HOME', '.')],
      ['is writable by its group', () => chmodSync(home, 0o770)],
      ['has a .quorumlab that others can write to', () => createFolder(join(home, '.quorumlab'), 0o777)],
      ['has a cache that others could write to', () => createFolder(inHome, 0o777)],
      [
        'has a .quorumlab that links to a folder that others can replace',
        () => {
          const open = createFolder(join(shared, 'open'), 0o777);
          symlinkSync(createFolder(join(open, 'mine'), 0o700), join(home, '.quorumlab'));
        },
      ],
    ])('a private temporary folder is used if the home %s', (_, arrange) => {
      arrange();
      expect(prepareCacheFolder()).toBe(inShared);
    });

    test.each([
      ['others could write to it', () => createFolder(inShared, 0o777)],
      ['it is a symbolic link', () => symlinkSync(createFolder(join(home, 'other'), 0o700), inShared)],
      ['others can replace it', () => chmodSync(shared, 0o777)],
    ])('the temporary folder is not used if %s', (_, arrange) => {
      makeHomeUnwritable();
      arrange();
      expect(prepareCacheFolder()).toBeUndefined();
    });

    test('a folder that is replaced by a link during the check is not followed', () => {
      createFolder(join(home, '.quorumlab'), 0o777);
      const { lstatSync } = fs;
      vi.spyOn(fs, 'lstatSync').mockImplementation((path) => {
        const found = lstatSync(path);
        if (path === inHome && found.isDirectory()) {
          rmdirSync(inHome);
          symlinkSync(shared, inHome);
        }
        return found;
      });
      syncBuiltinESMExports();
      expect(prepareCacheFolder()).toBe(inShared);
      expect(lstatSync(inHome).isSymbolicLink()).toBe(true);
    });

    test.skipIf(uid !== 0)('no folder is used that another account owns, or that is inside one', () => {
      chownSync(home, OTHER_ACCOUNT, OTHER_ACCOUNT);
      chownSync(createFolder(inShared, 0o700), OTHER_ACCOUNT, OTHER_ACCOUNT);
      expect(prepareCacheFolder()).toBeUndefined();
      expect(readdirSync(home)).toEqual([]);
    });

    const SAVE_FIGURE = `
    import { svg } from 'quorumlab-export';
    await svg({ name: 'line', data: [{ y: [1, 2] }], layout: {}, alt: 'A line' }, { width: 300, height: 200 });`;
    const runNode = (...args: string[]) => execFileSync(process.execPath, args, { cwd: root });

    test("the command line caches its code privately, and not in Node's default folder", () => {
      runNode('dist/cli/main.js', 'list');
      expect(listFiles(inHome)).not.toEqual([]);
      expect(readdirSync(shared)).toEqual([]);
    });

    test("the kernel caches its code privately, and not in Node's default folder", async () => {
      const kernel = await Client.start({ cwd: home, env: { HOME: home, TMPDIR: shared } });
      onTestFinished(() => kernel.close());
      const { outputs } = await kernel.run("process.getBuiltinModule('node:module').getCompileCacheDir()");
      expect(outputs[0]?.content.data['text/plain']).toContain(inHome);
      expect(existsSync(join(shared, 'node-compile-cache'))).toBe(false);
    });

    test("the exporter caches its code privately, and not in Node's default folder", () => {
      runNode('--input-type=module', '-e', SAVE_FIGURE);
      expect(listFiles(inHome).length).toBeGreaterThan(1);
      expect(readdirSync(shared)).toEqual([]);
    });

    test("plotly's bytecode stays private if NODE_COMPILE_CACHE names a shared folder", () => {
      vi.stubEnv('NODE_COMPILE_CACHE', shared);
      runNode('--input-type=module', '-e', SAVE_FIGURE);
      expect(listFiles(inHome).join()).toContain('plotly');
      expect(listFiles(shared).join()).not.toContain('plotly');
    });
  },
);
