/** Quotes an argument, if necessary, for a command that the user will paste into a shell on this system. */
export function quoteForShell(text: string): string {
  if (/^[\w./:,=@%+-]+$/.test(text)) return text;
  // cmd.exe has no single quotes. A Windows path cannot contain double ones.
  return process.platform === 'win32' ? `"${text}"` : `'${text.replaceAll("'", `'\\''`)}'`;
}
