import files from 'site:declarations';

/** Suggests an import for `name`, if the library exports it. */
export const suggestImports = (_ts: unknown, name: string): readonly string[] =>
  listExports('/quorumlab/index.d.ts').includes(name) ? [`import { ${name} } from 'quorumlab';`] : [];

/** Lists the names in an entry's export lists, following `export *`. */
function listExports(path: string): string[] {
  const statements = files[path]?.matchAll(/export (?:type )?(?:\{([^}]*)\}|\* from '([^']+)\.js')/g) ?? [];
  return [...statements].flatMap(([, list, module]) =>
    list === undefined
      ? listExports(new URL(`${module}.d.ts`, `file://${path}`).pathname)
      : list.split(',').map((entry) => entry.trim().replace(/^.*\s/, '')),
  );
}
