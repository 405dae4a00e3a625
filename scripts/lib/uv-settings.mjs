/**
 * Reads the user's uv settings for indexes and the network. uv cannot be asked for them, because pip needs them to
 * install uv.
 */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UserError } from './errors.mjs';
import { tryReadFile } from './file-operations.mjs';
import { capture } from './subprocess.mjs';

/**
 * @typedef {import('./pip-settings.mjs').Settings} Settings
 * @typedef {Record<string, string | undefined>} Variables
 * @typedef {{ url: string, name?: string, default?: boolean, explicit?: boolean, format?: string }} Index
 * @typedef {{ index?: Index[], 'index-url'?: string, 'extra-index-url'?: string[], 'find-links'?: string[],
 *   'no-index'?: boolean, offline?: boolean, 'index-strategy'?: string, 'allow-insecure-host'?: string[],
 *   'keyring-provider'?: string, 'http-proxy'?: string, 'https-proxy'?: string, 'no-proxy'?: string[] }} Table
 *   the settings as uv.toml spells them
 */

/** Prints a TOML file as JSON. Python 3.10 has no tomllib, but its pip has the library that became tomllib. */
const READ_TOML = `
import json, sys
try:
  import tomllib
except ImportError:
  from pip._vendor import tomli as tomllib
try:
  with open(sys.argv[1], encoding="utf-8-sig") as file:
    print(json.dumps(tomllib.loads(file.read()), default=str))
except (OSError, ValueError) as error:
  sys.exit(str(error))`;

/**
 * Parses a boolean as pip and uv do.
 * @param {string | undefined} text
 */
export const parseFlag = (text) => (text ? /^(1|y|yes|t|true|on)$/i.test(text) : undefined);

/**
 * @param {string} python
 * @param {string} folder where uv would run
 * @param {Variables} user
 * @returns {Promise<Settings[]>} in ascending order of precedence
 * @throws {UserError} if a file cannot be read, because it may name the only server that we may contact
 */
export async function readUvFiles(python, folder, user) {
  const settings = [];
  for (const file of listFiles(folder, user)) {
    const { code, output } = await capture(python, ['-c', READ_TOML, file], { env: user });
    if (code !== 0) throw createFileError(file, output.trim());
    const document = JSON.parse(output);
    const table = file.endsWith('pyproject.toml') ? (document.tool?.uv ?? {}) : document;
    try {
      settings.push(...[table, table.pip ?? {}].map((part) => convertTable(part, dirname(file), user)));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw createFileError(
        file,
        'a setting has the wrong type. An index needs [[index]] and a url, and a list needs square brackets.',
      );
    }
  }
  return settings;
}

/**
 * @param {string} file
 * @param {string} reason
 */
const createFileError = (file, reason) =>
  new UserError(
    `Cannot read uv's settings in ${file}: ${reason}\nCorrect the file, then run the same command again.`,
  );

/**
 * Lists the system's, the user's and the project's file, as uv finds them.
 * @param {string} folder
 * @param {Variables} user
 */
function listFiles(folder, user) {
  if (user.UV_CONFIG_FILE) return [resolve(folder, user.UV_CONFIG_FILE)];
  if (parseFlag(user.UV_NO_CONFIG)) return [];
  const isWindows = process.platform === 'win32';
  const system = isWindows
    ? [join(`${process.env.SYSTEMDRIVE}\\`, 'ProgramData')]
    : [...(user.XDG_CONFIG_DIRS || '/etc/xdg').split(':'), '/etc'];
  const personal = isWindows
    ? (user.APPDATA ?? '')
    : user.XDG_CONFIG_HOME || join(user.HOME ?? homedir(), '.config');
  return [parseFlag(user.UV_NO_SYSTEM_CONFIG) ? [] : system, [personal]]
    .map((folders) => folders.map((parent) => join(parent, 'uv', 'uv.toml')).find((file) => existsSync(file)))
    .concat(findProjectFile(folder))
    .filter((file) => file !== undefined);
}

/**
 * @param {string} folder
 * @returns {string | undefined}
 */
function findProjectFile(folder) {
  const [own, shared] = [join(folder, 'uv.toml'), join(folder, 'pyproject.toml')];
  if (existsSync(own)) return own;
  if (/^\s*\[+tool\.uv\b/m.test(tryReadFile(shared) ?? '')) return shared;
  return dirname(folder) === folder ? undefined : findProjectFile(dirname(folder));
}

/**
 * @param {Variables} user
 * @returns {Settings}
 */
export function readUvVariables(user) {
  const split = (/** @type {string | undefined} */ text, separator = /\s+/) =>
    (text ?? '').split(separator).filter((word) => word !== '');
  const parseIndex = (/** @type {string} */ text) => {
    const [, name, url = ''] = /^(?:([\w.-]+)=)?(.*)$/s.exec(text.trim()) ?? [];
    return { url, ...(name && { name }) };
  };
  const defaultIndex = user.UV_DEFAULT_INDEX || user.UV_INDEX_URL;
  const table = {
    index: [
      ...split(user.UV_INDEX).map(parseIndex),
      ...(defaultIndex ? [{ ...parseIndex(defaultIndex), default: true }] : []),
    ],
    'extra-index-url': split(user.UV_EXTRA_INDEX_URL),
    'find-links': split(user.UV_FIND_LINKS, /,/),
    'allow-insecure-host': split(user.UV_INSECURE_HOST),
  };
  return {
    ...convertTable(table, process.cwd(), user),
    isOffline: parseFlag(user.UV_OFFLINE),
    strategy: user.UV_INDEX_STRATEGY || undefined,
    keyring: user.UV_KEYRING_PROVIDER || undefined,
    clientCertificate: user.SSL_CLIENT_CERT || undefined,
    timeout: user.UV_HTTP_TIMEOUT || user.UV_REQUEST_TIMEOUT || undefined,
    retries: user.UV_HTTP_RETRIES || undefined,
  };
}

/**
 * @param {Table} table
 * @param {string} folder the base of relative paths
 * @param {Variables} user
 * @returns {Settings}
 */
function convertTable(table, folder, user) {
  const locate = (/** @type {string} */ place) =>
    place.includes('://') ? place : pathToFileURL(resolve(folder, place)).href;
  // An explicit index serves only packages that name it, which ours do not.
  const indexes = (table.index ?? [])
    .filter((index) => index.default || !index.explicit)
    .map((index) => ({ ...index, url: addCredentials(locate(index.url), index.name, user) }));
  const isFlat = (/** @type {Index} */ index) => index.format === 'flat';
  const main = indexes.find((index) => index.default);
  const mainUrl = main ? !isFlat(main) && main.url : table['index-url'] && locate(table['index-url']);
  const extraIndexes = [
    ...indexes.filter((index) => index !== main && !isFlat(index)).map(({ url }) => url),
    ...(table['extra-index-url'] ?? []).map(locate),
  ];
  const links = [...indexes.filter(isFlat).map(({ url }) => url), ...(table['find-links'] ?? []).map(locate)];
  return {
    index: mainUrl,
    extraIndexes,
    links,
    hasNoIndex: table['no-index'],
    isOffline: table.offline,
    strategy: table['index-strategy'],
    prefersExtraIndexes: extraIndexes.length > 0 || undefined,
    trustedHosts: [
      ...(table['allow-insecure-host'] ?? []).map((host) => host.replace(/^\w+:\/\/|\/.*$/g, '')),
      // Unlike uv, pip ignores a server without TLS unless it is listed.
      ...[mainUrl || '', ...extraIndexes, ...links].flatMap(
        (url) => /^http:\/\/(?:[^/]*@)?([^/]+)/.exec(url)?.[1] ?? [],
      ),
    ],
    keyring: table['keyring-provider'],
    httpProxy: table['http-proxy'],
    httpsProxy: table['https-proxy'],
    noProxy: table['no-proxy']?.join(),
  };
}

/**
 * Moves UV_INDEX_<NAME>_USERNAME and _PASSWORD into the URL, where pip finds them too.
 * @param {string} url
 * @param {string | undefined} name
 * @param {Variables} user
 */
function addCredentials(url, name, user) {
  if (name === undefined) return url;
  const prefix = `UV_INDEX_${name.toUpperCase().replace(/[^A-Z\d]/g, '_')}`;
  const credentials = [user[`${prefix}_USERNAME`] ?? '', user[`${prefix}_PASSWORD`] ?? ''];
  if (credentials.join('') === '') return url;
  // After a colon, pip would send an empty password instead of asking the keyring.
  const text = credentials.map(encodeURIComponent).join(':').replace(/:$/, '');
  return url.replace(/^(https?:\/\/)([^/]*@)?/, (_, scheme) => `${scheme}${text}@`);
}
