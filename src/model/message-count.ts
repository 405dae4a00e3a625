import type { Fields } from '../util/arguments/argument-checks.js';
import type { Value } from './values/value.js';

interface RoleWithBundles {
  readonly bundles?: { readonly [type: string]: string };
}

/** Returns how many of the textbook's messages one message of a role stands for: 1, unless the role declares it a bundle. */
export function countMessages({ bundles }: RoleWithBundles, message: Value): number {
  if (bundles === undefined) return 1;
  // A traitor's message may be malformed.
  const fields = (message ?? {}) as Fields;
  const field = typeof fields.type === 'string' ? bundles[fields.type] : undefined;
  const items = field === undefined ? undefined : fields[field];
  return typeof items === 'string' || Array.isArray(items) ? items.length : 1;
}

/** Merges the `bundles` of several roles. Spread the result into the role that sends their messages. */
export function mergeBundles(...roles: readonly RoleWithBundles[]): RoleWithBundles {
  const entries = roles.flatMap(({ bundles = {} }) => Object.entries(bundles));
  return entries.length > 0 ? { bundles: Object.fromEntries(entries) } : {};
}
