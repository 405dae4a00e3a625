/** Locates npm's script. Running it with Node avoids `npm.cmd` on Windows, which needs a shell and quoting. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join } from 'node:path';

const SCRIPT = 'node_modules/npm/bin/npm-cli.js';

/** Where npm can be, relative to a folder of executables. */
const LAYOUTS = [
  `../lib/${SCRIPT}`, // nodejs.org, nvm, fnm, Volta, conda, PyPI
  SCRIPT, // Windows
  `lib/${SCRIPT}`, // PyPI on Windows
  `../libexec/lib/${SCRIPT}`, // Homebrew
  'npm', // a symlink to the script: Debian, Fedora, Nix
];

/**
 * Returns the path of `npm-cli.js`, preferring the npm that came with `node` to one on the PATH.
 *
 * @throws Error if there is none
 */
export function findNpm(node: string, searchPath: string): string {
  // A relative entry would resolve in the notebook's folder.
  const folders = [dirname(node), ...searchPath.split(delimiter).filter(isAbsolute)];
  const script = folders
    .flatMap((folder) => LAYOUTS.map((layout) => join(folder, layout)))
    .filter((path) => existsSync(path))
    .map((path) => realpathSync(path))
    .find((path) => basename(path) === 'npm-cli.js');
  if (script !== undefined) return script;
  throw new Error(
    `Cannot find npm beside ${node} or on the PATH. Install npm and restart Jupyter, or install the package from a terminal.`,
  );
}
