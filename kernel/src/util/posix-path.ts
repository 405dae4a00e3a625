/** Converts a path to forward slashes, as the compiler writes paths on every platform. */
export const toPosixPath = (path: string): string => path.replaceAll('\\', '/');
