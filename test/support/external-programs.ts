/** The programs that tests need besides Node, npm and Python. A test declares each one with a Vitest tag. */
import { spawnSync } from 'node:child_process';
import { PATIENCE } from '../patience.ts';
import { findBrowser, findOnPath } from './executables.ts';

interface Program {
  readonly title: string;
  readonly find: () => string | undefined;
  /** How to install it on Debian or Ubuntu, on macOS and on Windows. */
  readonly install: { readonly linux: string; readonly darwin: string; readonly win32: string };
}

const USE_WSL = 'use WSL, as there is no native Windows build';
const USE_LINUX = 'use Linux, for which this test is written';
const OR_SET_BROWSER = '(or set QUORUMLAB_BROWSER to its executable)';

const PROGRAMS = {
  browser: {
    title: 'Chrome, Chromium or Edge',
    find: findBrowser,
    install: {
      linux: `sudo apt install chromium ${OR_SET_BROWSER}`,
      darwin: `brew install --cask google-chrome ${OR_SET_BROWSER}`,
      win32: `winget install Google.Chrome ${OR_SET_BROWSER}`,
    },
  },
  firefox: {
    title: 'Firefox',
    find: () => findOnPath('firefox-esr') ?? findOnPath('firefox'),
    install: { linux: 'sudo apt install firefox-esr', darwin: USE_LINUX, win32: USE_LINUX },
  },
  geckodriver: {
    title: "geckodriver, Firefox's driver",
    find: () => findOnPath('geckodriver'),
    install: {
      linux: 'conda install --channel conda-forge geckodriver',
      darwin: USE_LINUX,
      win32: USE_LINUX,
    },
  },
  webkit: {
    title: 'WebKitGTK and its driver',
    find: () => findOnPath('WebKitWebDriver'),
    install: { linux: 'sudo apt install webkit2gtk-driver', darwin: USE_LINUX, win32: USE_LINUX },
  },
  xvfb: {
    title: 'Xvfb, a display for windowed browsers',
    find: () => findOnPath('xauth') && findOnPath('xvfb-run'),
    install: { linux: 'sudo apt install xvfb xauth', darwin: USE_LINUX, win32: USE_LINUX },
  },
  redis: {
    title: 'Redis 6.2 or later',
    find: findRedis,
    install: { linux: 'sudo apt install redis-server', darwin: 'brew install redis', win32: USE_WSL },
  },
  'redis-tls': {
    title: 'OpenSSL and a Redis with TLS support',
    find: () => (redisSupportsTls() ? findOnPath('openssl') : undefined),
    install: {
      linux: 'sudo apt install openssl redis-server',
      darwin: 'brew install openssl redis',
      win32: USE_WSL,
    },
  },
  git: {
    title: 'Git',
    find: () => findOnPath('git'),
    install: { linux: 'sudo apt install git', darwin: 'brew install git', win32: 'winget install Git.Git' },
  },
  'code-server': {
    title: 'code-server',
    find: () => findOnPath('code-server'),
    install: {
      linux: 'conda install --channel conda-forge code-server',
      darwin: 'brew install code-server',
      win32: USE_WSL,
    },
  },
} satisfies Record<string, Program>;

export type ProgramTag = keyof typeof PROGRAMS;
export const PROGRAM_TAGS = Object.keys(PROGRAMS) as ProgramTag[];

const cache = new Map<ProgramTag, string | undefined>();

/** The path of a program's executable, or undefined if it is missing or listed in QUORUMLAB_TEST_WITHOUT. */
export function findProgram(tag: ProgramTag): string | undefined {
  if (!cache.has(tag)) cache.set(tag, listHidden().includes(tag) ? undefined : PROGRAMS[tag].find());
  return cache.get(tag);
}

/** @throws Error with installation advice if the program is missing */
export function requireProgram(tag: ProgramTag): string {
  const path = findProgram(tag);
  if (path === undefined) throw new Error(`This needs ${describeMissing(tag)}`);
  return path;
}

/** Names a missing program and says how to get it on this system. */
export function describeMissing(tag: ProgramTag): string {
  const { title, install } = PROGRAMS[tag];
  const { platform } = process;
  const hidden = listHidden().includes(tag) ? ' (hidden by QUORUMLAB_TEST_WITHOUT)' : '';
  const advice = install[platform === 'darwin' || platform === 'win32' ? platform : 'linux'];
  return `${title}${hidden}. To install: ${advice}`;
}

/** Whether tests with this tag are skipped. With QUORUMLAB_TEST_STRICT they run, and vitest-setup.ts fails them. */
export function shouldSkip(tag: ProgramTag): boolean {
  return !isEnabled('QUORUMLAB_TEST_STRICT') && findProgram(tag) === undefined;
}

/** The tag of tests that download and install packages from scratch, which takes minutes. */
export const INSTALL_TAG = 'install';

export function shouldSkipInstallTests(): boolean {
  return !isEnabled('QUORUMLAB_TEST_INSTALL');
}

function isEnabled(variable: string): boolean {
  return !['', '0', 'false'].includes(process.env[variable] ?? '');
}

function listHidden(): string[] {
  const names = (process.env.QUORUMLAB_TEST_WITHOUT ?? '').split(/[\s,]+/).filter(Boolean);
  const unknown = names.find((name) => name !== 'all' && !Object.hasOwn(PROGRAMS, name));
  if (unknown !== undefined) {
    throw new Error(
      `QUORUMLAB_TEST_WITHOUT takes all or any of ${PROGRAM_TAGS.join(', ')}, not "${unknown}".`,
    );
  }
  return names.includes('all') ? PROGRAM_TAGS : names;
}

function findRedis(): string | undefined {
  const path = findOnPath('redis-server');
  if (path === undefined) return undefined;
  const [, major = 0, minor = 0] = /v=(\d+)\.(\d+)/.exec(readOutput(path, ['--version']))?.map(Number) ?? [];
  return major > 6 || (major === 6 && minor >= 2) ? path : undefined;
}

/** TLS is a build option. Without a certificate any build exits before it listens, but only one with TLS asks for it. */
function redisSupportsTls(): boolean {
  const path = findProgram('redis');
  const args = ['--bind', '127.0.0.1', '--port', '0', '--tls-port', '1'];
  return path !== undefined && readOutput(path, args).includes('tls-cert-file');
}

function readOutput(path: string, args: string[]): string {
  return spawnSync(path, args, { encoding: 'utf8', timeout: PATIENCE }).stdout ?? '';
}
