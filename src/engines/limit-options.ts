import { checkInteger, checkOptionNames } from '../util/argument-checks.js';
import { resolveAliases } from '../util/option-aliases.js';

/** Each key of `limits`, with its older spellings and its range. Internal code uses the first spelling. */
const LIMITS = {
  events: { spellings: ['maxEvents', 'mostEvents'], min: 1, max: undefined },
  cells: { spellings: ['maxCells', 'mostCells'], min: 1024, max: 1 << 28 },
  runs: { spellings: ['maxRuns', 'mostRuns', 'most'], min: 1, max: undefined },
  steps: { spellings: ['maxSteps', 'mostSteps'], min: 1, max: undefined },
} as const;

/**
 * Validates an engine's option names and limits. Returns the options with each limit, however it was spelled, as `maxEvents`,
 * `maxCells`, `maxRuns` or `maxSteps`.
 *
 * @param what names the calling function in errors
 * @param names its options other than `limits`
 * @throws ArgumentError if an option is unknown, or a limit is out of range or has two different values
 */
export function resolveLimitOptions<Options extends { readonly limits?: object | undefined }>(
  what: string,
  options: Options,
  names: readonly string[],
  keys: readonly (keyof typeof LIMITS)[],
): Options {
  const aliases = keys.flatMap((key) => LIMITS[key].spellings.map((spelling) => [spelling, `limits.${key}`]));
  const given = resolveAliases(what, options, Object.fromEntries(aliases));
  checkOptionNames(what, given, [...names, 'limits']);
  const { limits = {}, ...others } = given;
  checkOptionNames(`limits of ${what}`, limits, keys);
  const resolved: Record<string, unknown> = others;
  for (const key of keys) {
    const { spellings, min, max } = LIMITS[key];
    const value: unknown = Reflect.get(limits, key) ?? undefined;
    const name =
      spellings.find((spelling) => Reflect.get(options, spelling) !== undefined) ?? `limits.${key}`;
    if (value !== undefined) resolved[spellings[0]] = checkInteger(`${name} of ${what}`, value, min, max);
  }
  return resolved as Options;
}
