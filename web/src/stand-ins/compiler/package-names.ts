/** Replaces the library's file paths in a compiler message with its package name. */
export const shortenPackageUrls = (text: string): string =>
  text.replace(/(["'])\/quorumlab\/[^"']*\1/g, "'quorumlab'");
