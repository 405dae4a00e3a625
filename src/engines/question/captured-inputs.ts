/*
 * Refuses a property that reads the system's inputs from the outer list in which they were given. A search that tries other inputs
 * would judge every run by that list, and could prove a broken protocol.
 */
import { findGivenInputs, type System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listUserOutcomes } from '../built-ins/specification.js';
import { tryInNode } from '../closures/try-in-node.js';
import { isCheckRunning } from '../faults/check-scope.js';
import { BUILT_IN_PROPERTIES, type Property } from '../properties/properties.js';
import { fillInputs } from './input-values.js';

/** The functions that a search evaluates. Outcomes and measures are given by name. */
interface Judges {
  readonly properties?: readonly Property[] | undefined;
  readonly outcomes?: readonly string[];
  readonly measures?: readonly string[];
}

interface Capture {
  readonly kind: 'property' | 'outcome' | 'measure';
  readonly name: string;
  readonly variable: string;
}

/** Whether a search over `values` gives some node another input than the system does. */
export const changesInputs = (system: System, values: readonly Value[] | null): boolean =>
  values?.some((value) => !deepEqual(fillInputs(system, value), system.inputs)) ?? false;

/** Finds a function that reads the very list of the system's inputs. Where closures cannot be read, as in a web page, it finds none. */
export function findCapturedInputs(
  system: System,
  { properties = [], outcomes = [], measures = [] }: Judges,
): Capture | undefined {
  // The grader cannot see an answer's variables, and a check must give the same verdict in the notebook.
  if (isCheckRunning()) return undefined;
  const readers = [
    ...properties
      .filter((property) => !BUILT_IN_PROPERTIES.includes(property))
      .map(({ name, holds }) => ['property', name, holds] as const),
    ...listUserOutcomes(system)
      .filter((name) => outcomes.includes(name))
      .map((name) => ['outcome', name, system.outcomes[name]] as const),
    ...measures.map((name) => ['measure', name, system.measures[name]] as const),
  ];
  const lists = [findGivenInputs(system), system.inputs];
  for (const [kind, name, code] of readers) {
    const variable = tryInNode((load) => load('capturedValues').findListVariable(code as object, lists));
    if (variable !== undefined) return { kind, name, variable };
  }
  return undefined;
}

/**
 * @param values those that the search gives the nodes, or null if it keeps the system's inputs
 * @throws ArgumentError if the search varies the inputs, and a judge reads them from the outer list
 */
export function refuseCapturedInputs(system: System, values: readonly Value[] | null, judges: Judges): void {
  const capture = changesInputs(system, values) && findCapturedInputs(system, judges);
  if (capture) throw explainCapture(capture, "give the option values: 'fixed'");
}

/** Like {@link refuseCapturedInputs}, for a search whose option `faults.inputs` replaces the system's inputs. */
export function refuseReplacedInputs(
  system: System,
  inputs: readonly Value[] | undefined,
  properties: readonly Property[],
): void {
  const capture = inputs && !deepEqual(inputs, system.inputs) && findCapturedInputs(system, { properties });
  if (capture) throw explainCapture(capture, 'remove `faults.inputs`');
}

/** @param keeping how to make the search keep the system's inputs */
function explainCapture({ kind, name, variable }: Capture, keeping: string): ArgumentError {
  const remedy =
    kind === 'measure'
      ? "Keep each input in its node's state, and read it there: ({ nodes }) => … nodes[0].state.input …"
      : 'Read the inputs of each run from its second argument: ({ nodes }, { inputs }) => …';
  return new ArgumentError(
    `The ${kind} '${name}' reads the outer list \`${variable}\`, which was given as the system's \`inputs\`. The search tries other inputs, ` +
      `so it would judge them by the wrong list. ${remedy} To search only that list, ${keeping}. ` +
      `If the ${kind} uses the list for something else, give the system a copy: inputs: [...${variable}].`,
  );
}
