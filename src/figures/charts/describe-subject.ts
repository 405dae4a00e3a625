/* Names one system of a figure, with the settings that a reader needs. Its provenance has the others. */

import { FAULTS } from '../../engines/builders/grid.js';
import { SCRIPTING_PARAMETERS } from '../../engines/built-ins/changed-copies.js';
import { countListedNodes } from '../../engines/results/result-provenance.js';
import { lookUp, WORDING } from '../../experiments/wording.js';
import { formatQuantity } from '../core/format-text.js';
import { describeColumn, listLossMarkers } from './axis-titles.js';
import { nameSystem } from './captions.js';
import { describeValues, type Setting } from './describe-setting.js';

export type Values = { readonly [name: string]: unknown };

export interface Subject {
  /** Empty if the user has given the system no name. */
  readonly name: string;
  /** Which of several protocols with that name it is. */
  readonly version?: string | undefined;
  readonly settings: readonly Setting[];
  /** Its size, as in 'built to tolerate 1 traitor', unless the settings state that. */
  readonly design?: string;
}

/** What is known about one system of a figure. */
interface SystemFacts {
  /** The user's label, or the system's own name. */
  readonly label: string;
  /** The built-in experiment or `OWN_SYSTEM`, followed by the markers of a comparison. */
  readonly systems: readonly [string, ...string[]];
  readonly values: Values;
  /** The values that the user has named. */
  readonly chosen: Values;
}

const FAULTY_NODES = { crash: 'crashing node', byzantine: 'traitor' };

/** Names a system in prose. Only the built-in experiment of that name gets its wording. */
export const nameProtocol = (name: string, experiment = name): string =>
  (name === experiment ? lookUp(WORDING, name)?.name : undefined) ?? nameSystem(name);

/**
 * Describes a system by the settings that have one value, beginning with its size.
 *
 * @param shown the columns that the reader sees anyway
 */
export function describeSubject(facts: SystemFacts, shown: readonly string[]): Subject {
  const { label, systems, values } = facts;
  const [experiment] = systems;
  const names = new Set(['nodes', ...Object.keys(values)]);
  const stated = [...names].filter((name) => isWorthStating(name, facts, shown));
  // A variant with a name of its own, such as three-phase commit, needs no setting.
  const variant = label === experiment ? lookUp(WORDING, experiment)?.variant : undefined;
  const isVariant =
    variant && stated.includes(variant.parameter) && values[variant.parameter] === variant.value;
  return {
    name: isVariant ? variant.name : nameProtocol(label, experiment),
    version: lookUp(WORDING, experiment)?.version,
    settings: stated
      .filter((name) => !(isVariant && name === variant.parameter))
      .map((name) => describeSetting(name, facts)),
  };
}

const losesOnlyMarkers = (name: string, values: Values): boolean =>
  name === 'lost' && listLossMarkers([values]).length > 0;

function isWorthStating(
  name: string,
  { systems, values, chosen }: SystemFacts,
  shown: readonly string[],
): boolean {
  const value = values[name];
  // A single rate is itself called marker loss.
  if (losesOnlyMarkers(name, values)) return shown.includes('loss');
  if (value === undefined || typeof value === 'object' || name === 'until' || shown.includes(name))
    return false;
  // A time means little without the delay of a message.
  if (value === 'constant:1' && !shown.some((column) => isTime(column, systems))) return false;

  if (values.traitors === 0 && SCRIPTING_PARAMETERS.includes(name) && !(name in chosen)) return false;
  const isOff = (value === 0 && name !== 'depth') || value === 'none';
  if (name in chosen) return !(isOff && FAULTS.includes(name));
  return !isOff && !lookUp(WORDING, systems[0])?.minor?.includes(name);
}

const isTime = (column: string, systems: readonly string[]): boolean =>
  ['time', 'latency'].some((name) => column.startsWith(name)) ||
  describeColumn(column, systems).unit === 'ms';

function describeSetting(name: string, { systems, values }: SystemFacts): Setting {
  const value = values[name];
  if (losesOnlyMarkers(name, values)) return { text: 'only markers lost' };
  if (value === 'by link') return { article: 'a', text: 'loss rate for each link' };
  const [noun, count] = [lookUp(FAULTY_NODES, name), countListedNodes(value)];
  if (noun !== undefined && count !== null) return { text: formatQuantity(count, noun) };
  return describeValues(name, [value], [...systems, ...listLossMarkers([values])]);
}
