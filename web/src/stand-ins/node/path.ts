export function join(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('/');
}

export function dirname(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
