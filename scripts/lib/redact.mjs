/** Removes passwords and tokens from what package installers print. */

export const REDACTED = '***';

/** The variables in which npm, pip and uv find their servers. */
const SERVER_VARIABLE = /^(npm_config|pip|uv)_|_proxy$/i;
const SECRET_VARIABLE = /token|password|secret|_auth$/i;
/** Replacing a shorter text wherever it occurs would garble the output. Inside a URL, it is still removed. */
const MIN_SECRET_LENGTH = 4;

/** The part of a URL before `@`. The first alternative allows for a slash in the password, which users forget to escape. */
const CREDENTIALS = /(?<=:\/\/)(?:[^\s/:]*:(?!\d+\/)\S*|[^\s/]+)(?=@)/g;
/** A URL's origin, path and query. */
const WEB_URL = /(https?:\/\/[^\s/?]*)([^\s?#'"`<>()]*)(\?[^\s'"`<>()]*)?/gi;
const AUTHORIZATION = /(?<=\b(?:Basic|Bearer) )[\w.+/=~-]{8,}/g;

/**
 * Returns a function that removes secrets from whole lines: those in any URL or authorization header, and those of the
 * environment wherever they occur, because pip prints paths without their host and a server can echo anything.
 * @param {Record<string, string | undefined>} env
 * @returns {(text: string) => string}
 */
export function createRedactor(env) {
  const secrets = Object.entries(env)
    .flatMap(([name, value = '']) => [
      ...(SECRET_VARIABLE.test(name) ? [value] : []),
      ...(SERVER_VARIABLE.test(name) ? listSecrets(name, value) : []),
    ])
    .flatMap((secret) => [secret, decode(secret), encodeURIComponent(secret)])
    .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
    .sort((a, b) => b.length - a.length); // one may contain another
  return (text) => secrets.reduce((rest, secret) => rest.replaceAll(secret, REDACTED), redactByShape(text));
}

/** @param {string} text */
function redactByShape(text) {
  return text
    .replace(CREDENTIALS, REDACTED)
    .replace(AUTHORIZATION, REDACTED)
    .replace(WEB_URL, (_, origin, /** @type {string} */ path, query) => {
      const segments = path.split('/').map((segment) => (mayBeToken(segment) ? REDACTED : segment));
      return `${origin}${segments.join('/')}${query ? `?${REDACTED}` : ''}`;
    });
}

/**
 * Lists the secrets in the URLs of a variable.
 * @param {string} name
 * @param {string} value
 */
function listSecrets(name, value) {
  // A proxy may be given without a scheme.
  const urls = /_proxy$/i.test(name) && !value.includes('://') ? `http://${value}` : value;
  const inCredentials = [...urls.matchAll(CREDENTIALS)].flatMap(([credentials]) => {
    const [user = '', ...rest] = credentials.split(':');
    const password = rest.join(':');
    const header = Buffer.from(decode(`${user}:${password}`)).toString('base64');
    // Some registries take a token as the user name.
    return [password, header, ...(password === '' || mayBeToken(user) ? [user] : [])];
  });
  const inPaths = [...urls.matchAll(WEB_URL)].flatMap(([, , path = '', query = '']) => [
    ...path.split('/').filter(mayBeToken),
    ...new URLSearchParams(query).values(),
  ]);
  return [...inCredentials, ...inPaths];
}

/**
 * Some registries put a token into the path, and nothing marks it. This errs towards hiding, but keeps the names of
 * package files.
 * @param {string} text
 */
const mayBeToken = (text) =>
  text.length >= (/\d/.test(text) ? 8 : 12) && !/\.(tgz|whl|gz|zip|metadata|html)\W*$/.test(text);

/** @param {string} text */
function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a percent sign that stands for itself
  }
}
