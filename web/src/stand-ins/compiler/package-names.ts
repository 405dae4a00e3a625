/** `text` of the compiler's, with the library called by its name instead of its files. */
export const shortenPackageUrls = (text: string): string =>
  text.replace(/(["'])\/quorumlab\/[^"']*\1/g, "'quorumlab'");
