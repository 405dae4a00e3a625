/* Checks that a call of `explore`, `fuzz` or `solve` says all that its answer depends on. These take one system, and guess nothing. */

import { checkSystem, isSystem, type System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { findLoyalRole } from '../faults/loyal-roles.js';
import type { Property } from '../properties/properties.js';
import { checkProperties } from '../properties/properties.js';
import { refuseGenerators } from '../purity/refuse-generators.js';
import type { ExploreFaults } from '../state-space/fault-rules.js';
import { findOwnFaults, type OwnFaults } from '../state-space/search-budget.js';
import { fillInputs, listInputValues } from './input-values.js';
import { askForValues, findMissingInputs, hidePlaceholders, type MissingInputs } from './missing-inputs.js';
import { formatSource, type Gap, refuseGaps } from './refusal.js';
import { findUndecidedNodes } from './undecided-nodes.js';

interface SearchOptions {
  readonly properties?: readonly Property[];
  readonly faults?: Omit<ExploreFaults, 'byzantine'> & { readonly byzantine?: unknown };
  readonly values?: readonly unknown[] | 'fixed';
}

/**
 * Returns the options with which to search.
 *
 * @throws QuestionError if the call lacks a budget for the system's faults, the inputs, or a property that says who decides
 */
export function checkQuestion<Options extends object>(
  name: 'explore' | 'fuzz' | 'solve',
  system: System,
  options: Options,
): Options {
  // The function reports invalid arguments itself.
  if (!isSystem(system) || !isRecord(options)) return options;
  checkSystem(name, system);
  const { faults, values, properties: given } = options as SearchOptions;
  const properties = checkProperties(given ?? []);
  refuseGenerators(system);
  const own = name !== 'solve' && faults === undefined ? findOwnFaults(system) : null;

  // With a number of traitors, `fuzz` varies the system's own inputs, and replaces tosses by bits.
  const choosesTraitors = typeof faults?.byzantine === 'number' && values === undefined;
  const hasInputs =
    Array.isArray(values) ||
    faults?.inputs !== undefined ||
    (choosesTraitors && system.roles.some(findLoyalRole));
  const missing = hasInputs ? null : findMissingInputs(system, properties);

  const tried = (Array.isArray(values) ? values : name === 'fuzz' && missing?.values) as Value[] | false;
  const inputs =
    tried && tried.length > 0 ? fillInputs(system, tried[0] as Value) : (missing?.inputs ?? faults?.inputs);
  const subject = {
    system: Array.isArray(inputs) && inputs.length === system.nodes ? { ...system, inputs } : system,
    values: tried || (choosesTraitors ? listInputValues(system) : null),
  };
  refuseGaps({ name, options }, [
    own && askForBudget(name, own),
    missing &&
      (name === 'fuzz' ? askForValues(missing) : askForInputs(system, missing, faults ?? own?.budget)),
    findUndecidedNodes([subject], properties),
  ]);
  return hasInputs || !given ? options : { ...options, properties: hidePlaceholders(system, properties) };
}

const askForBudget = (name: string, { names, budget, flags }: OwnFaults): Gap => ({
  problem: `${name}() does not apply the faults of a system, but tries those that its option \`faults\` allows. For this system's ${formatList(names)}, add the option \`faults: ${formatSource(budget)}\` (on the command line, ${flags}). For none, add \`faults: {}\` (--lose none).`,
  remedy: { options: { faults: budget } },
});

function askForInputs(system: System, { problem, inputs }: MissingInputs, faults: object | undefined): Gap {
  // A copy of an experiment cannot give its traitors an input.
  if (system.roles.some(findLoyalRole))
    return {
      problem: `${problem} Choose them in \`faults.inputs\`, or let fuzz() try all \`values\` (--values 0,1).`,
      remedy: { options: { faults: { ...faults, inputs } } },
    };
  return {
    problem: `${problem} Give it the inputs to try.`,
    remedy: { subject: `system({ ...protocol, inputs: ${formatSource(inputs)} })` },
  };
}
