/**
 * The environment for child processes: the user's, minus variables that would change their behaviour. Mirror, proxy and
 * certificate settings are kept.
 */

/** For example, PYTHONPATH adds packages, JUPYTER_CONFIG_DIR a password, and NODE_ENV=production omits dependencies. */
const REMOVED_VARIABLES = /^(PYTHON|JUPYTER|JPY_|IPYTHONDIR$|NODE_(ENV|PATH|OPTIONS|PRESERVE_SYMLINKS.*)$)/i;

/** Jupyter's own remedies for a file system without permissions. */
const KEPT_VARIABLES = /^JUPYTER_(RUNTIME_DIR|ALLOW_INSECURE_WRITES)$/i;

/** The NODE_OPTIONS that are kept: memory and certificates. A newer Node might reject the others. */
const KEPT_NODE_OPTIONS = /^--(max-|use-\w+-ca)/;

/**
 * @param {string[]} [folders] prepended to PATH
 * @param {Record<string, string | undefined>} [user]
 * @returns {Record<string, string | undefined>}
 */
export function environment(folders = [], user = process.env) {
  const env = Object.fromEntries(
    Object.entries(user).filter(([name]) => KEPT_VARIABLES.test(name) || !REMOVED_VARIABLES.test(name)),
  );
  const options = (user.NODE_OPTIONS ?? '').split(/\s+/).filter((option) => KEPT_NODE_OPTIONS.test(option));
  if (options.length > 0) env.NODE_OPTIONS = options.join(' ');
  // We read Python's output as UTF-8. On Windows it would use the ANSI code page and garble C:\Users\Zoë.
  env.PYTHONIOENCODING = 'utf-8';
  // On Windows the variable is often spelt Path, and a copy of the environment is case-sensitive.
  const path = Object.keys(env).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  env[path] = [...folders, env[path] ?? ''].join(process.platform === 'win32' ? ';' : ':');
  return env;
}
