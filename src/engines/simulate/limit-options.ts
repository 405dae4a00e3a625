/*
 * Validates the option `limits`, as in `{ limits: { events: 500 } }`, so that the functions that use it accept the same
 * ranges.
 */

import { checkInteger, checkOptionNames } from '../../util/arguments/argument-checks.js';

/** The range of each key of `limits`. */
const LIMITS = {
  events: { min: 1, max: undefined },
  cells: { min: 1024, max: 1 << 28 },
  runs: { min: 1, max: undefined },
  steps: { min: 1, max: undefined },
} as const;

/**
 * Validates an engine's option names and limits, and returns the options.
 *
 * @param what names the calling function in errors
 * @param names its options other than `limits`
 * @throws ArgumentError if an option is unknown, or a limit is out of range
 */
export function checkLimitOptions<Options extends { readonly limits?: object | undefined }>(
  what: string,
  options: Options,
  names: readonly string[],
  keys: readonly (keyof typeof LIMITS)[],
): Options {
  checkOptionNames(what, options, [...names, 'limits']);
  const { limits = {} } = options;
  checkOptionNames(`limits of ${what}`, limits, keys);
  for (const key of keys) {
    const value: unknown = Reflect.get(limits, key) ?? undefined;
    if (value !== undefined)
      checkInteger(`limits.${key} of ${what}`, value, LIMITS[key].min, LIMITS[key].max);
  }
  return options;
}
