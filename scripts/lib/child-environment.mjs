/**
 * The environment for the programs we start: the user's, without what changes how they work. How packages are
 * reached (a mirror, a proxy, certificates) stays as it is.
 */

/** PYTHONPATH mixes other packages in, JUPYTER_CONFIG_DIR somebody's password, NODE_ENV=production leaves things out … */
const meddling = /^(PYTHON|JUPYTER|JPY_|IPYTHONDIR$|NODE_(ENV|PATH|OPTIONS|PRESERVE_SYMLINKS.*)$)/i;

/** What may stay of NODE_OPTIONS: memory and certificates. Any other may be one that a newer Node refuses. */
const harmless = /^--(max-|use-\w+-ca)/;

/**
 * @param {string[]} [folders] put before PATH
 * @param {Record<string, string | undefined>} [user]
 * @returns {Record<string, string | undefined>}
 */
export function environment(folders = [], user = process.env) {
  const env = Object.fromEntries(Object.entries(user).filter(([name]) => !meddling.test(name)));
  const options = (user.NODE_OPTIONS ?? '').split(/\s+/).filter((option) => harmless.test(option));
  if (options.length > 0) env.NODE_OPTIONS = options.join(' ');
  // We read Python's output as UTF-8. On Windows it would use the ANSI code page and garble C:\Users\Zoë.
  env.PYTHONIOENCODING = 'utf-8';
  // On Windows the variable is often spelt Path, and a copy of the environment is case-sensitive.
  const path = Object.keys(env).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  env[path] = [...folders, env[path] ?? ''].join(process.platform === 'win32' ? ';' : ':');
  return env;
}
