/**
 * The library modules that a serialized program imports instead of copying, by their variable in the program. `linkProgram` maps
 * the `internal` specifiers to files, so they need no entry in the package's exports.
 */
export const LIBRARY_MODULES = {
  quorumlab: { specifier: 'quorumlab', file: 'index.js' },
  // Too large to copy.
  curves: { specifier: 'quorumlab/internal/ed25519', file: 'protocols/byzantine/ed25519.js' },
  engine: { specifier: 'quorumlab/internal/engine', file: 'engines/workers/worker-exports.js' },
} as const;

/** Returns the URL of a file in the built library. */
export const locateLibraryFile = (file: string): string =>
  new URL(file, import.meta.resolve('quorumlab')).href;

/** Replaces the specifiers of a serialized program with file URLs, because a `data:` module cannot resolve packages. */
export function linkProgram(program: string): string {
  return program.replace(/(import \* as \w+\$ from )'(.*)';\n/gy, (line, start, name) => {
    const module = Object.values(LIBRARY_MODULES).find(({ specifier }) => specifier === name);
    return module === undefined ? line : `${start}${JSON.stringify(locateLibraryFile(module.file))};\n`;
  });
}

/** Evaluates a program from `serializeClosure`, and returns its default export. */
export const importProgram = async (program: string): Promise<unknown> =>
  (await import(`data:text/javascript,${encodeURIComponent(linkProgram(program))}`)).default;
