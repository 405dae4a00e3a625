import { type ExploreOptions, explore } from '../engines/explore/explore.js';
import type { Property } from '../engines/properties/properties.js';
import type { Run } from '../engines/simulate/run.js';
import type { System } from '../model/system.js';
import { ArgumentError } from '../util/arguments/errors.js';

/**
 * Returns the shortest run that violates `property`. Use it when `explore` is known to find one.
 *
 * @param options the options of `explore`, except `properties`
 * @throws ArgumentError if there is no such run, or if `explore` rejects an option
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
    `No counterexample to '${property.name}' was found: the verdict is '${found?.verdict}'. Call explore(…) to see the details of the search.`,
  );
}
