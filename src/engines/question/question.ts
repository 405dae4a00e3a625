/*
 * Resolves a call of `compare` or `tolerance` into the question that it asks of one system. The searches and the captions read that
 * record, and have no defaults of their own. The command line and the grader call these two functions, so they ask the same.
 */
import { longestDelay } from '../../model/network.js';
import type { System } from '../../model/system.js';
import { checkPlainValue, type Value } from '../../model/values/value.js';
import { invalidArgument } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import type { RoundFaults } from '../attacks/rounds/round-model.js';
import { hasTimers } from '../fuzz/diagnostics/caveats.js';
import type { FuzzOptions, Timing } from '../fuzz/options.js';
import { fillInputs, listInputValues } from '../fuzz/timed/inputs.js';
import type { ProbeLimits } from '../simulate/check-setup.js';
import { expectsMalformed, specifications } from '../specification.js';
import { checkProperties, type Property } from '../state-space/properties.js';
import { type Criterion, chooseCriterion, type ProblemTraits } from './criterion.js';
import { chooseInputs, type Inputs } from './inputs.js';

/** The inputs, what is judged, the faults and the timing. Only the number of traitors is left to each search. */
export interface Question extends Inputs {
  /** It has the faults that need no adversary, such as loss. */
  readonly system: System;
  readonly criterion: Criterion;
  /** What the faulty nodes do: say anything, say nothing, or follow the protocol until they crash. */
  readonly conduct: RoundFaults['conduct'];
  /** Whether traitors may send malformed messages. */
  readonly malformed: boolean;
  readonly timing: Timing;
}

/** The options that shape a question, as the user has given them. */
export interface Asked {
  readonly properties?: readonly Property[] | undefined;
  readonly values?: readonly Value[] | 'fixed' | undefined;
  readonly timing?: Timing | undefined;
  readonly malformed?: boolean | undefined;
  /** Default: 'lies'. */
  readonly conduct?: Question['conduct'] | undefined;
}

/** @param caller names the public function in errors */
export function checkValues(
  caller: string,
  values: readonly unknown[] | 'fixed' | undefined,
): Asked['values'] {
  if (values === undefined || values === 'fixed') return values;
  if (!Array.isArray(values) || values.length === 0)
    throw invalidArgument(`values of ${caller}`, "a list of inputs, such as [0, 1], or 'fixed'", values);
  return Array.from(values, (value, i) => checkPlainValue(`values[${i}]`, value));
}

/** Rejects a list of properties in which traitors would have nothing to violate. */
export function checkViolableProperties(caller: string, given: unknown): void {
  const properties = checkProperties(given ?? []);
  if (properties.length === 0)
    throw new ArgumentError(
      `${caller} needs \`properties\` for the traitors to violate, such as [consistency, termination].`,
    );
  const reachability = properties.find(({ kind }) => kind === 'sometimes');
  if (reachability) {
    throw new ArgumentError(
      `${caller} cannot use the sometimes() property '${reachability.name}', because no run violates it. Use always(), eventually() or atEnd().`,
    );
  }
}

/** What the rest of a call says about its question. */
export interface Conditions extends ProblemTraits {
  /** Whether a system's own inputs are varied without the option `values`. */
  readonly variesInputs: boolean;
  /** Set once the inputs have been chosen, so that all loss rates and threads have the same. */
  readonly inputs?: Inputs;
}

export function resolveQuestion(
  built: System,
  asked: Asked,
  conditions: Conditions,
  limits: ProbeLimits = {},
): Question {
  const specification = specifications.get(built.outcomes);
  const hasTraitors = conditions.hasTraitors || Object.keys(built.faults.byzantine).length > 0;
  const { values, inputSource } =
    conditions.inputs ?? chooseInputs(built, { ...asked, ...conditions, hasTraitors, limits });
  const needsInputs = values !== null && listInputValues(built).length === 0;
  const system = needsInputs ? { ...built, inputs: fillInputs(built, values[0] as Value) } : built;
  const isSynchronous = hasTimers(system) && longestDelay(system.network.delay) < Infinity;
  return {
    system,
    values,
    inputSource,
    criterion: chooseCriterion(system, asked.properties, { ...conditions, hasTraitors }),
    conduct: asked.conduct ?? 'lies',
    malformed: asked.malformed ?? expectsMalformed(system),
    timing: asked.timing ?? specification?.timing ?? (isSynchronous ? 'synchronous' : 'asynchronous'),
  };
}

/** Puts a question into the terms of `fuzz`, whose problem the exact search takes too. */
export const toFuzzOptions = ({ criterion, values, timing, malformed }: Question, traitors: number) =>
  ({
    properties: criterion.properties,
    faults: { byzantine: traitors },
    values: values ?? 'fixed',
    timing,
    malformed,
  }) satisfies FuzzOptions;
