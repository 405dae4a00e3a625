/**
 * The inspector's URLs of scripts differ from those of `pathToFileURL`. It escapes fewer characters, such as the tilde
 * of a short name on Windows (`ZOEMUL~1`), and writes a network path as `file:////server/share`.
 */
import { fileURLToPath } from 'node:url';

/** Converts a script's `file:` URL to its path. */
export function scriptUrlToPath(url: string): string {
  return fileURLToPath(url.replace(/^file:\/{4}/, 'file://'));
}

/** Returns a pattern for the URLs of the scripts in `folder`, in either spelling. */
export function createScriptPattern(folder: URL): RegExp {
  const path = escapeRegExp(folder.host + folder.pathname).replace(
    /%[2-7][0-9A-F]/g,
    (escaped) => `(?:${escaped}|${escapeRegExp(decodeURIComponent(escaped))})`,
  );
  return new RegExp(`^file:/+${path}`);
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
