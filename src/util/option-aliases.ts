import { ArgumentError } from './errors.js';

/**
 * Options under their present names: an option that is given by its old name still works.
 *
 * @param what the function that takes them
 * @param names the new name of each old one
 * @throws ArgumentError where one is given by both names
 */
export function resolveAliases<Options>(
  what: string,
  given: Options,
  names: { readonly [old: string]: string },
): Options {
  if (typeof given !== 'object' || given === null) return given;
  const olds = Object.keys(names).filter((name) => Object.hasOwn(given, name));
  if (olds.length === 0) return given;
  const now = { ...given } as Record<string, unknown>;
  for (const old of olds) {
    const name = names[old] as string;
    const value = now[old];
    delete now[old];
    if (value === undefined) continue;
    if (now[name] !== undefined) {
      throw new ArgumentError(`${what} was given both ${name} and ${old}, its old name; give ${name} alone.`);
    }
    now[name] = value;
  }
  return now as Options;
}
