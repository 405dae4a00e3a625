import { type ExploreOptions, explore } from '../engines/explore/explore.js';
import type { Run } from '../engines/simulate/run.js';
import type { Property } from '../engines/state-space/properties.js';
import type { System } from '../model/system.js';
import { ArgumentError } from '../util/errors.js';

/**
 * The shortest run that speaks against a property: what `explore` finds, where it is known to find one.
 *
 * @param options as `explore` takes them, but for `properties`
 * @throws ArgumentError where there is no such run, or for an option that `explore` refuses
 * @example
 * const three = system({ nodes: 3, role: ownBit, inputs: [0, 1, 1] });
 * counterexample(three, consistency).events.length   // 2
 */
export function counterexample(
  system: System,
  property: Property,
  options: Omit<ExploreOptions, 'properties'> = {},
): Run {
  const [found] = explore(system, { ...options, properties: [property] }).properties;
  if (found?.run) return found.run;
  throw new ArgumentError(
    `No run speaks against '${property.name}': explore says '${found?.verdict}'. explore(…) itself shows what it looked at.`,
  );
}
