/** Reads a path as its author meant it. No shell stands between a cell and the file system, nor in PowerShell before `~`. */
import { ArgumentError } from '../arguments/errors.js';

/**
 * Returns `path` with a leading `~` replaced by the home folder.
 *
 * @throws ArgumentError if the path would name another file than the one that was evidently meant
 */
export function expandPath(path: string): string {
  const problem = findProblem(path);
  if (problem !== undefined) throw new ArgumentError(`The path ${JSON.stringify(path)} ${problem}`);
  if (!/^~([/\\]|$)/.test(path)) return path;
  // Loaded on demand, because the library's entry point must also load in a browser.
  const home = globalThis.process?.getBuiltinModule?.('node:os')?.homedir();
  if (home === undefined) {
    throw new ArgumentError(
      `The path '${path}' starts in the home folder, which a web page cannot reach. Leave out the ~, and download the file.`,
    );
  }
  return home + path.slice(1).replaceAll(/[/\\]/g, isWindows() ? '\\' : '/');
}

const isWindows = (): boolean => globalThis.process?.platform === 'win32';

function findProblem(path: string): string | undefined {
  // In a string, \n and \t become control characters, and most other backslashes vanish, as does the one after C:.
  if (/[\0\b\t\n\v\f\r]/.test(path) || /^[a-z]:\p{L}/iu.test(path)) {
    return "seems to have lost its backslashes: in a string, a backslash starts an escape such as \\n. Write / instead, which Windows accepts too, as in 'C:/Users/me/loss.svg'.";
  }
  if (/^[a-z]:[/\\]/i.test(path) && !isWindows()) {
    return "names a Windows drive, but this code does not run on Windows. Give a relative path, such as 'out/loss.svg'.";
  }
  const [variable] = /^(\$\{?(env:)?(HOME|USERPROFILE)\}?|%\w+%|~[^/\\]+)(?=[/\\])/i.exec(path) ?? [];
  if (variable === undefined) return undefined;
  return `starts with ${variable}, which only a shell understands. Write ~/ for your home folder, or put ./ before a folder that really has this name.`;
}
