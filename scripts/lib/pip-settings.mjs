/**
 * How Python's packages are reached: a mirror, a proxy and certificates, as the user has told pip. uv is told the
 * same. Nothing else of what a user has set for either counts: `user = true`, say, keeps pip from installing here.
 */
import { existsSync } from 'node:fs';
import { environment } from './child-environment.mjs';
import { capture } from './subprocess.mjs';

/** pip's name → uv's variable. */
const reaching = /** @type {Record<string, string>} */ ({
  'index-url': 'UV_DEFAULT_INDEX',
  'extra-index-url': 'UV_INDEX',
  'find-links': 'UV_FIND_LINKS',
  'no-index': 'UV_NO_INDEX',
  'trusted-host': 'UV_INSECURE_HOST',
  'keyring-provider': 'UV_KEYRING_PROVIDER',
  cert: 'SSL_CERT_FILE',
  'client-cert': 'SSL_CLIENT_CERT',
  proxy: 'ALL_PROXY',
  timeout: 'UV_HTTP_TIMEOUT',
  'default-timeout': 'UV_HTTP_TIMEOUT',
});

/**
 * The environment in which pip and uv install.
 * @param {string} python one that has pip
 * @param {typeof capture} execute
 */
export async function readInstallEnvironment(python, execute = capture) {
  const { output } = await execute(python, ['-m', 'pip', 'config', 'list'], {
    env: { ...environment(), PIP_USER: '0' },
  });
  return buildInstallEnvironment(output, environment());
}

/**
 * @param {string} list what `pip config list` prints: lines such as global.index-url='https://…'
 * @param {Record<string, string | undefined>} user
 * @returns {Record<string, string | undefined>}
 */
export function buildInstallEnvironment(list, user) {
  const env = Object.fromEntries(Object.entries(user).filter(([name]) => !/^(PIP|UV)_/i.test(name)));
  // A user of uv may have told only that where packages are.
  const index = user.UV_DEFAULT_INDEX ?? user.UV_INDEX_URL;
  if (index) Object.assign(env, { PIP_INDEX_URL: index, UV_DEFAULT_INDEX: index });
  // What is set for one command goes before what is set for all, and a variable before both.
  for (const section of ['global', 'install', ':env:']) {
    for (const [, name = '', quoted = ''] of list.matchAll(
      new RegExp(`^${section}\\.([\\w-]+)=(.*?)\\r?$`, 'gm'),
    )) {
      const forUv = reaching[name];
      const value = unquoted(quoted);
      if (forUv === undefined || value === '') continue;
      env[`PIP_${name.replaceAll('-', '_').toUpperCase()}`] = value;
      env[forUv] = name === 'find-links' ? links(value) : value;
    }
  }
  return {
    ...env,
    PIP_CONFIG_FILE: process.platform === 'win32' ? 'nul' : '/dev/null', // read by now
    PIP_DISABLE_PIP_VERSION_CHECK: '1',
    PIP_NO_INPUT: '1',
    UV_NO_CONFIG: '1',
    UV_NO_PROGRESS: '1',
    // As pip does: certificates from the system, where a company or a school has put its own; and where there are
    // several indexes, the pinned version from whichever has it.
    UV_SYSTEM_CERTS: '1',
    UV_INDEX_STRATEGY: 'unsafe-best-match',
  };
}

/**
 * pip passes over a folder that is not there; for uv it is an error.
 * @param {string} value
 */
const links = (value) =>
  value
    .split(/\s+/)
    .filter((place) => place.includes('://') || existsSync(place))
    .join(',');

/**
 * A Python string, as `repr` writes it; several values stand on lines of their own.
 * @param {string} text
 */
const unquoted = (text) =>
  text
    .slice(1, -1)
    .replace(/\\(.)/g, (_, letter) => (letter === 'n' ? ' ' : letter))
    .trim();
