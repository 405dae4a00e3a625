/** Quotes an argument, if necessary, for a command that the user will paste into a shell on this system. */
export function quoteForShell(text: string): string {
  if (/^[\w./:,=@%+-]+$/.test(text)) return text;
  if (process.platform !== 'win32') return `'${text.replaceAll("'", `'\\''`)}'`;
  // cmd.exe has no single quotes. A Windows path cannot contain double ones, but a final backslash would escape ours.
  return `"${text.replace(/\\+$/, '$&$&')}"`;
}
