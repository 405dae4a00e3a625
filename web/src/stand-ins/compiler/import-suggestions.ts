import files from 'site:declarations';

/** Suggests an import for `name`, if the library exports it. */
export function suggestImports(_ts: unknown, name: string): readonly string[] {
  const lists = files['/quorumlab/index.d.ts']?.matchAll(/export (?:type )?\{([^}]*)\}/g) ?? [];
  const names = [...lists].flatMap(([, list = '']) =>
    list.split(',').map((one) => one.replace(/^\s*type /, '').trim()),
  );
  return names.includes(name) ? [`import { ${name} } from 'quorumlab';`] : [];
}
