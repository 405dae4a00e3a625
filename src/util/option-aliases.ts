import { isRecord } from './argument-checks.js';
import { ArgumentError } from './errors.js';

const getPath = (object: unknown, path: readonly string[]): unknown =>
  path.reduce((value, key) => (isRecord(value) ? value[key] : undefined), object);

/** Returns a copy with `value` at `path`; undefined deletes the key. A non-object on the path is left for the caller to reject. */
function withPath(object: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  if (object === undefined && value !== undefined) return { [key]: withPath(undefined, rest, value) };
  if (!isRecord(object)) return object;
  const { [key]: previous, ...others } = object;
  const next = withPath(previous, rest, value);
  return next === undefined ? others : { ...object, [key]: next };
}

/**
 * Replaces deprecated option names with their current ones, without mutating `options`.
 *
 * @param what the calling function, for errors
 * @param aliases the current name for each old one. Either may be a dotted path, as in `{ states: 'limits.states' }`, and
 *   several old names may share a current one.
 * @throws ArgumentError if two spellings of an option have different values
 */
export function resolveAliases<Options>(
  what: string,
  options: Options,
  aliases: { readonly [old: string]: string },
): Options {
  let resolved: unknown = options;
  const usedAliases = new Map<string, string>();
  for (const [old, name] of Object.entries(aliases)) {
    const [oldPath, path] = [old.split('.'), name.split('.')];
    const parent = getPath(resolved, oldPath.slice(0, -1));
    if (!isRecord(parent) || !Object.hasOwn(parent, oldPath.at(-1) as string)) continue;
    const value = getPath(resolved, oldPath);
    resolved = withPath(resolved, oldPath, undefined);
    if (value === undefined) continue;
    const current = getPath(resolved, path);
    if (current !== undefined && !Object.is(current, value)) {
      const other = usedAliases.get(name);
      const both =
        other === undefined
          ? `${name} and ${old}, its old name`
          : `${other} and ${old}, two old names of ${name}`;
      throw new ArgumentError(`${what} was given both ${both}; give ${name} alone.`);
    }
    usedAliases.set(name, old);
    resolved = withPath(resolved, path, value);
  }
  return resolved as Options;
}
