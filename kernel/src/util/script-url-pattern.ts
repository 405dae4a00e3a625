/**
 * Returns a pattern for the inspector's URLs of the scripts in `folder`. The inspector escapes fewer characters than
 * `pathToFileURL` does, such as the tilde of a short name on Windows (`ZOEMUL~1`), so both spellings match.
 */
export function createScriptPattern(folder: URL): RegExp {
  const source = escapeRegExp(folder.href).replace(
    /%[2-7][0-9A-F]/g,
    (escaped) => `(?:${escaped}|${escapeRegExp(decodeURIComponent(escaped))})`,
  );
  return new RegExp(`^${source}`);
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
