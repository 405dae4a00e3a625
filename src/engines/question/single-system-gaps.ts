/*
 * Finds what a call of `explore`, `fuzz` or `solve` lacks, and refuses it. These functions take a single system and have no defaults
 * for the faults, the inputs or the nodes that must decide, because a verdict on a guess would answer another question than the user's.
 *
 * For example, take a system that has a loss rate and no `inputs`, and whose nodes read `node.input`. Then
 *
 *   fuzz(protocol, { properties: [consistency] })
 *
 * would search without loss, and with null as every input. It has two gaps, so one error explains both and ends with the completed call:
 *
 *   fuzz(protocol, { properties: [consistency], faults: { lose: 'any' }, values: [0, 1] })
 *
 * This file finds the gaps and their remedies. `refusal.ts` writes the error.
 */

import { checkSystem, isSystem, type System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { findLoyalRole } from '../faults/loyal-roles.js';
import { checkProperties, type Property } from '../properties/properties.js';
import { refuseGenerators } from '../purity/refuse-generators.js';
import type { ExploreFaults } from '../state-space/fault-rules.js';
import { findOwnFaults, type OwnFaults } from '../state-space/search-budget.js';
import { fillInputs, listInputValues } from './input-values.js';
import { askForValues, findMissingInputs, hidePlaceholders, type MissingInputs } from './missing-inputs.js';
import { formatSource, type Gap, refuseGaps } from './refusal.js';
import { findUndecidedNodes, type Subject } from './undecided-nodes.js';

type Caller = 'explore' | 'fuzz' | 'solve';

/** The options that can close a gap. The caller may not have validated them yet. */
interface SearchOptions {
  readonly properties?: readonly Property[];
  readonly faults?: Omit<ExploreFaults, 'byzantine'> & { readonly byzantine?: unknown };
  readonly values?: readonly Value[] | 'fixed';
}

/**
 * Refuses an incomplete call, and otherwise returns the options with which to search. They are the given ones, except that a property
 * throws if it reads the placeholders of inputs that the nodes toss.
 *
 * @throws QuestionError if the call lacks a budget for the system's faults, the inputs, or a property that says who decides
 */
export function checkQuestion<Options extends object>(
  caller: Caller,
  system: System,
  options: Options,
): Options {
  // The caller reports invalid arguments itself.
  if (!isSystem(system) || !isRecord(options)) return options;
  checkSystem(caller, system);
  const asked: SearchOptions = options;
  const properties = checkProperties(asked.properties ?? []);
  // The steps below run the handlers, and a random generator in one would mislead them.
  refuseGenerators(system);

  // `solve` applies the system's own faults. The searches inject only those in the option `faults`.
  const ignoredFaults = caller !== 'solve' && asked.faults === undefined ? findOwnFaults(system) : null;
  const hasInputs = suppliesInputs(system, asked);
  const missing = hasInputs ? null : findMissingInputs(system, properties);
  // Only `fuzz` has the option `values`. The others need one input for each node.
  const inputGap =
    missing &&
    (caller === 'fuzz'
      ? askForValues(missing)
      : askForInputs(system, missing, asked.faults ?? ignoredFaults?.budget));

  refuseGaps({ name: caller, options }, [
    ignoredFaults && askForBudget(caller, ignoredFaults),
    inputGap,
    findUndecidedNodes([completeInputs(caller, system, asked, missing)], properties),
  ]);
  if (hasInputs || !asked.properties) return options;
  return { ...options, properties: hidePlaceholders(system, properties) };
}

/** Given a number of traitors and no `values`, `fuzz` chooses the inputs too, from among the system's own. */
const variesOwnInputs = ({ faults, values }: SearchOptions): boolean =>
  typeof faults?.byzantine === 'number' && values === undefined;

/** Whether the nodes of a built-in Byzantine experiment are in the system. They toss their inputs, and scripted traitors replace some. */
const hasExperimentRoles = ({ roles }: System): boolean => roles.some(findLoyalRole);

/** Whether the call gives the nodes inputs, whatever the system has. Where `fuzz` varies those of an experiment, it tries bits. */
const suppliesInputs = (system: System, asked: SearchOptions): boolean =>
  Array.isArray(asked.values) ||
  asked.faults?.inputs !== undefined ||
  (variesOwnInputs(asked) && hasExperimentRoles(system));

/**
 * Returns the system and the values that the completed call would search. Nodes that never decide are looked for there, because a node
 * may stay undecided only for lack of an input, and because the completed call should not be refused again.
 */
function completeInputs(
  caller: Caller,
  system: System,
  asked: SearchOptions,
  missing: MissingInputs | null,
): Subject {
  const suggested = caller === 'fuzz' ? missing?.values : undefined;
  const values: readonly Value[] | undefined = Array.isArray(asked.values) ? asked.values : suggested;
  const inputs = values?.length
    ? fillInputs(system, values[0] as Value)
    : (missing?.inputs ?? asked.faults?.inputs);
  // An invalid `faults.inputs` is for the caller to report.
  const isUsable = Array.isArray(inputs) && inputs.length === system.nodes;
  return {
    system: isUsable ? { ...system, inputs } : system,
    values: values ?? (variesOwnInputs(asked) ? listInputValues(system) : null),
  };
}

const askForBudget = (caller: Caller, { names, budget, flags }: OwnFaults): Gap => ({
  problem: `${caller}() does not apply the faults of a system, but tries those that its option \`faults\` allows. For this system's ${formatList(names)}, add the option \`faults: ${formatSource(budget)}\` (on the command line, ${flags}). For none, add \`faults: {}\` (--lose none).`,
  remedy: { options: { faults: budget } },
});

/** @param faults those of the completed call, which a remedy that sets `faults.inputs` must keep */
function askForInputs(system: System, { problem, inputs }: MissingInputs, faults: object | undefined): Gap {
  // A copy of an experiment cannot give its traitors an input, but `faults.inputs` can.
  if (hasExperimentRoles(system))
    return {
      problem: `${problem} Choose them in \`faults.inputs\`, or let fuzz() try all \`values\` (--values 0,1).`,
      remedy: { options: { faults: { ...faults, inputs } } },
    };
  return {
    problem: `${problem} Give it the inputs to try.`,
    remedy: { subject: `system({ ...protocol, inputs: ${formatSource(inputs)} })` },
  };
}
