/** The Python steps of the set-up, with the real pip and uv and with indexes of this test's own. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strToU8, zipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { commandsOf, places, pythonOf, resolvePaths, sitePackagesOf } from '../../scripts/lib/paths.mjs';
import { readInstallEnvironment, restrictToFirstIndex } from '../../scripts/lib/pip-settings.mjs';
import { runPendingSteps } from '../../scripts/lib/setup.mjs';
import { testStep, venvStep } from '../../scripts/lib/step-python.mjs';
import { capture } from '../../scripts/lib/subprocess.mjs';
import { addForRelease } from '../support/release-tier.js';
import { folderWith } from '../support/temp-folder.js';
import { refuseLinks } from './file-system-traits.ts';
import { findText, listen } from './mock-servers.ts';

function createWheel(name: string, version: string, dependencies: string[] = []): [string, Uint8Array] {
  const info = `${name}-${version}.dist-info`;
  const requires = dependencies.map((dependency) => `Requires-Dist: ${dependency}\n`).join('');
  const files = {
    [`${name}.py`]: strToU8(`version = '${version}'\ndef main(): print(__file__)`),
    [`${info}/entry_points.txt`]: strToU8(`[console_scripts]\n${name} = ${name}:main\n`),
    [`${info}/METADATA`]: strToU8(`Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n${requires}`),
    [`${info}/WHEEL`]: strToU8('Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n'),
    [`${info}/RECORD`]: strToU8(''),
  };
  return [`${name}-${version}-py3-none-any.whl`, zipSync(files)];
}

const [WHEEL_NAME, WHEEL] = createWheel('tiny', '1.0');
const PASSWORD = 'made-up@password';

/** The user's home directory, which has tiny's wheel in `wheels`. */
let home: string;
/** The servers that were contacted. */
let contacted: Set<string>;

/** Starts an index that has tiny, and returns its host. It echoes a request that it refuses. */
function startIndex(name: string, isAllowed = (_request: string) => true): Promise<string> {
  return listen(({ url = '', headers }, response) => {
    contacted.add(name);
    const authorization = headers['proxy-authorization'] ?? headers.authorization ?? '';
    const request = `${url} ${authorization} ${atob(authorization.split(' ')[1] ?? '')}`;
    if (!isAllowed(request)) return response.writeHead(401, `Refused ${request}`).end(request);
    if (url.endsWith('.whl')) return response.writeHead(200, { 'content-length': WHEEL.length }).end(WHEEL);
    return response.writeHead(200, { 'content-type': 'text/html' }).end(`<a href="${WHEEL_NAME}">tiny</a>`);
  });
}

beforeEach(async () => {
  contacted = new Set();
  home = folderWith({ 'uv/uv.toml': '', 'pip.conf': '' });
  mkdirSync(join(home, 'wheels'));
  writeFileSync(join(home, 'wheels', WHEEL_NAME), WHEEL);
  for (const name of Object.keys(process.env))
    if (/^(PIP|UV)_|_proxy$/i.test(name)) vi.stubEnv(name, undefined);
  // A request for PyPI ends here.
  const gateway = await listen(
    (_, response) => response.writeHead(403).end(),
    (host) => contacted.add(host),
  );
  const folders = ['HOME', 'XDG_CONFIG_HOME', 'XDG_CONFIG_DIRS', 'XDG_CACHE_HOME', 'APPDATA', 'LOCALAPPDATA'];
  for (const name of folders) vi.stubEnv(name, home);
  configure({
    PIP_CONFIG_FILE: join(home, 'pip.conf'),
    HTTPS_PROXY: `http://${gateway}`,
    UV_HTTP_RETRIES: '0',
  });
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  vi.spyOn(console, 'error').mockReturnValue();
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Sets variables, or writes pip's or uv's file. `<name>` stands for the host of an index that is started for it. */
async function configureWithServers(settings: Record<string, string>): Promise<void> {
  let text = JSON.stringify(settings).replaceAll('<home>', home.replaceAll('\\', '/'));
  for (const name of ['mirror', 'other', 'proxy'])
    text = text.replaceAll(`<${name}>`, await startIndex(name));
  const guarded = await startIndex('private', (request) => request.endsWith(`student:${PASSWORD}`));
  configure(JSON.parse(text.replaceAll('<private>', guarded)));
}

function configure({ pip, uv, ...variables }: Record<string, string>): void {
  if (pip) writeFileSync(join(home, 'pip.conf'), `[global]\n${pip}`);
  if (uv) writeFileSync(join(home, 'uv', 'uv.toml'), uv);
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

const MIRROR = 'index-url = http://<mirror>/';
const CREDENTIALS = { UV_INDEX_MY_CAMPUS_USERNAME: 'student', UV_INDEX_MY_CAMPUS_PASSWORD: PASSWORD };

type SettingsCase = [Record<string, string>, string];

test.each<SettingsCase>([
  [{ pip: `${MIRROR}\ntimeout = 60.5\nkeyring-provider = import\nno-index = false` }, 'mirror'],
  [{ pip: 'no-index = yes\nfind-links = ~/wheels', UV_INDEX: 'http://<other>/' }, ''],
  [{ pip: `${MIRROR}\nproxy = <proxy>`, http_proxy: 'http://<other>', NO_PROXY: '127.0.0.1' }, 'proxy'],
  [{ pip: MIRROR, UV_DEFAULT_INDEX: 'campus=http://<other>/' }, 'other'],
  [{ UV_DEFAULT_INDEX: 'my-campus=http://<private>/', ...CREDENTIALS }, 'private'],
  [
    { uv: 'index-url = "http://<other>/"\n[pip]\nindex-url = "http://<mirror>/"\nrequire-hashes = true' },
    'mirror',
  ],
  [{ uv: 'offline = true\nfind-links = ["../wheels"]' }, ''],
  // The same kinds of setting, from other sources or in other combinations.
  ...addForRelease<SettingsCase>(
    [{ pip: `${MIRROR}\nquiet = 1\nfind-links = /missing file:///missing` }, 'mirror'],
    [{ PIP_NO_INDEX: '1', PIP_FIND_LINKS: 'http://<mirror>/' }, 'mirror'],
    [{ UV_INDEX: 'campus=http://<other>/' }, 'other'],
    [{ pip: MIRROR, UV_OFFLINE: 'true', UV_FIND_LINKS: '<home>/wheels,http://<other>/' }, ''],
    [
      { uv: '[[index]]\nname = "my-campus"\nurl = "http://<private>/"\ndefault = true', ...CREDENTIALS },
      'private',
    ],
    [{ uv: 'index-url = "http://<other>/"', PIP_INDEX_URL: 'http://<mirror>/' }, 'mirror'],
    [{ uv: 'index-url = "http://<other>/"', pip: MIRROR, UV_NO_CONFIG: '1' }, 'mirror'],
    [{ uv: 'index-url = "http://<mirror>/"\nhttp-proxy = "http://<proxy>"' }, 'proxy'],
    [{ uv: '[[index]]\nurl = "../wheels"\nformat = "flat"\ndefault = true' }, ''],
  ),
])('with %j, both pip and uv find a package and contact only "%s"', async (settings, expected) => {
  await configureWithServers(settings);
  const env = await readInstallEnvironment(places.python, home);
  const attempts = [
    [['uv', 'pip', 'install', '--dry-run', '--no-cache', '--python', places.python], env],
    [['pip', 'download', '--no-cache-dir'], restrictToFirstIndex(env) ?? env],
  ] as const;
  for (const [command, env] of attempts) {
    contacted.clear();
    const { code, output } = await capture(places.python, ['-m', ...command, 'tiny'], { cwd: home, env });
    expect(code, output).toBe(0);
    expect([...contacted].join(), command[0]).toBe(expected);
  }
});

test("pip finds the packages in ~/wheels if the home folder's name has a space", async () => {
  const spaced = join(home, 'Zoë Müller');
  cpSync(join(home, 'wheels'), join(spaced, 'wheels'), { recursive: true });
  configure({ pip: 'no-index = yes\nfind-links = ~/wheels', HOME: spaced, USERPROFILE: spaced });
  const env = await readInstallEnvironment(places.python, home);
  const { code, output } = await capture(places.python, ['-m', 'pip', 'download', 'tiny'], {
    cwd: home,
    env,
  });
  expect(code, output).toBe(0);
});

test("pip takes the password from the keyring if only the user name of uv's index is set", async () => {
  writeFileSync(join(home, 'keyring'), `#!/bin/sh\necho '${PASSWORD}'`, { mode: 0o755 });
  await configureWithServers({
    UV_DEFAULT_INDEX: 'campus=http://<private>/',
    UV_INDEX_CAMPUS_USERNAME: 'student',
    UV_KEYRING_PROVIDER: 'subprocess',
    PATH: home,
  });
  const env = await readInstallEnvironment(places.python, home);
  const { code, output } = await capture(places.python, ['-m', 'pip', 'download', 'tiny'], {
    cwd: home,
    env,
  });
  expect(code, output).toBe(0);
});

test.each([
  [{ uv: '[index]\nurl = "http://mirror.test/"' }, /Cannot read uv's settings in .*uv\.toml.*wrong type/],
  [{ pip: 'index-url = http://mirror.test/\nmade-up-token' }, /Cannot read pip's settings.*pip\.conf/s],
  [
    { uv: 'index-url = http://me:made-up-token@mirror.test/' },
    /Cannot read uv's settings in .*uv\.toml.*line 1/,
  ],
])(
  'the unreadable settings %j stop the set-up, which might otherwise use PyPI',
  async (settings, expected) => {
    configure(settings);
    const message = await readInstallEnvironment(places.python, home).then(() => '', String);
    expect(message).toMatch(expected);
    expect(message).not.toContain('made-up-token');
  },
);

/** A project of its own, which borrows this clone's .venv. */
function createProject(files: Record<string, string> = {}) {
  const entries = Object.entries({ 'scripts/python/constraints.txt': '', ...files });
  const folder = folderWith(Object.fromEntries(entries.map(([path, text]) => [`Zoë Müller/${path}`, text])));
  return { ...resolvePaths(join(folder, 'Zoë Müller')), venv: places.venv, python: places.python };
}

test.each([
  ['an index with a password', (host: string) => ({ pip: `index-url = http://me:made-up-secret@${host}/` })],
  [
    'an index with a token in its path',
    (host: string) => ({ UV_DEFAULT_INDEX: `http://${host}/made-up-secret/` }),
  ],
  [
    'a proxy with a password',
    (host: string) => ({ pip: `index-url = http://${host}/\nproxy = me:made-up-secret@${host}` }),
  ],
])('%s can refuse uv and pip without the secret being printed or logged', async (_, describeSettings) => {
  // uv gets as far as caching the list of files.
  configure(describeSettings(await startIndex('private', (request) => !request.includes('.whl'))));
  const project = createProject();
  const step = venvStep(project, 'tools', project.siteVenv, { packages: ['tiny'], sharesPackages: true });
  const message = await runPendingSteps([[step]], project).then(() => '', String);
  const spellings = ['made-up-secret', btoa('me:made-up-secret')];
  expect(message).toContain('The step "tools" failed');
  expect(readFileSync(join(project.logs, 'tools.log'), 'utf8')).toMatch(/Refused .*\*\*\*/);
  for (const text of spellings) expect(message).not.toContain(text);
  expect(findText(project.setup, spellings)).toEqual([]);
  expect(findText(home, spellings).filter((file) => !file.endsWith('pip.conf'))).toEqual([]);
});

test('after the project is moved, the commands of an environment run without a download', async () => {
  configure({ pip: `no-index = true\nfind-links = ${pathToFileURL(join(home, 'wheels'))}` });
  const install = (project: typeof places) =>
    runPendingSteps([[venvStep(project, 'tools', project.siteVenv, { packages: ['tiny'] })]], project);
  let project = createProject();
  await install(project);
  configure({ pip: 'no-index = true' });
  for (const name of ['plain', 'a(1)', "Zoë's (copy) $HOME"]) {
    const root = join(project.root, '..', name);
    renameSync(project.root, root);
    project = { ...resolvePaths(root), venv: places.venv, python: places.python };
    await install(project);
    const { output } = await capture(join(commandsOf(project.siteVenv), 'tiny'), []);
    expect(output.trim()).toBe(join(sitePackagesOf(project.siteVenv)!, 'tiny.py'));
    expect(findText(commandsOf(project.siteVenv), ['Müller'])).toEqual([]);
  }
});

describe.each(['uv', 'pip'])(
  'the environment for tests, installed by %s on a drive without links,',
  (installer) => {
    test("imports the workbook's pinned packages, has its own copy of the others, and adds nothing to .venv", async () => {
      const installed = readdirSync(sitePackagesOf(places.venv)!);
      const [, version] = /traitlets-(\S+)\.dist-info/.exec(installed.join(' '))!;
      // The pin of idna differs from .venv's version, as if the user had upgraded that.
      for (const [name, wheel] of [
        createWheel('grader', '1.0', ['traitlets', 'idna']),
        createWheel('idna', '0.1'),
      ])
        writeFileSync(join(home, 'wheels', name), wheel);
      configure({ pip: `no-index = true\nfind-links = ${pathToFileURL(join(home, 'wheels'))}` });
      const project = createProject({
        'scripts/python/constraints.txt': `traitlets==${version}\nidna==0.1`,
        'scripts/python/requirements-nbgrader.txt': 'grader',
        'scripts/python/requirements-test.txt': '',
      });
      refuseLinks();
      await runPendingSteps([[testStep(project)]], project, async (file, args, options) =>
        args[1] === (installer === 'uv' ? 'pip' : 'uv')
          ? { code: 1, output: '' }
          : capture(file, args, options),
      );

      const script = 'import grader, idna, traitlets; print(idna.version, traitlets.__file__)';
      const { output } = await capture(pythonOf(project.testVenv), ['-c', script]);
      expect(output.trim()).toBe(`0.1 ${join(sitePackagesOf(places.venv)!, 'traitlets', '__init__.py')}`);
      expect((await capture(places.python, ['-c', 'import grader, idna'])).output).toContain(
        "named 'grader'",
      );
      expect(existsSync(join(sitePackagesOf(places.venv)!, 'idna'))).toBe(true);
      expect([...contacted]).toEqual([]);
    });
  },
);
