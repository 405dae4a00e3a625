/**
 * Passes the user's pip settings for mirrors, proxies and certificates to both pip and uv. All other settings are
 * ignored, because some, such as `user = true`, would break the installation.
 */
import { existsSync } from 'node:fs';
import { environment } from './child-environment.mjs';
import { capture } from './subprocess.mjs';

/** pip's name → uv's variable. */
const UV_VARIABLES = /** @type {Record<string, string>} */ ({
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
 * Returns the environment for pip and uv.
 * @param {string} python an interpreter that has pip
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
  // The user may have configured an index only for uv.
  const index = user.UV_DEFAULT_INDEX ?? user.UV_INDEX_URL;
  if (index) Object.assign(env, { PIP_INDEX_URL: index, UV_DEFAULT_INDEX: index });
  // In ascending order of precedence.
  for (const section of ['global', 'install', ':env:']) {
    for (const [, name = '', quoted = ''] of list.matchAll(
      new RegExp(`^${section}\\.([\\w-]+)=(.*?)\\r?$`, 'gm'),
    )) {
      const forUv = UV_VARIABLES[name];
      const value = unquote(quoted);
      if (forUv === undefined || value === '') continue;
      env[`PIP_${name.replaceAll('-', '_').toUpperCase()}`] = value;
      env[forUv] = name === 'find-links' ? keepExistingLinks(value) : value;
    }
  }
  return {
    ...env,
    PIP_CONFIG_FILE: process.platform === 'win32' ? 'nul' : '/dev/null', // already read
    PIP_DISABLE_PIP_VERSION_CHECK: '1',
    PIP_NO_INPUT: '1',
    UV_NO_CONFIG: '1',
    UV_NO_PROGRESS: '1',
    // Match pip: trust the system's certificates, and take a pinned version from whichever index has it.
    UV_SYSTEM_CERTS: '1',
    UV_INDEX_STRATEGY: 'unsafe-best-match',
  };
}

/**
 * Drops missing folders, which pip ignores but uv rejects.
 * @param {string} value
 */
const keepExistingLinks = (value) =>
  value
    .split(/\s+/)
    .filter((place) => place.includes('://') || existsSync(place))
    .join(',');

/**
 * Parses a Python string literal. Multiple values are separated by newlines.
 * @param {string} text
 */
const unquote = (text) =>
  text
    .slice(1, -1)
    .replace(/\\(.)/g, (_, letter) => (letter === 'n' ? ' ' : letter))
    .trim();
