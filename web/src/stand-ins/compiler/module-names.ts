/** How the site's compiler names packages and files. The library is the only package. */
import files from 'site:declarations';

export const providedNames = (): readonly string[] => ['quorumlab'];
export const readProvidedTypes = (): readonly string[] => [files['/quorumlab/index.d.ts'] ?? ''];
export const isProvidedType = (path: string): boolean => path.startsWith('/quorumlab/');
export const relativeLabel = (path: string): string => path;

/** Replaces the library's file paths in a compiler message with its package name. */
export const shortenPackageUrls = (text: string): string =>
  text.replace(/(["'])\/quorumlab\/[^"']*\1/g, "'quorumlab'");
