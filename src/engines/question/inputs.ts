/* Chooses the inputs that a search tries. The manual's reference for `compare` has the same rules in the same order. */
import { findRoundProtocol } from '../../model/in-rounds.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { formatPrinted } from '../../util/format-printed.js';
import { BITS } from '../attacks/restore-protocol.js';
import { isInRounds } from '../attacks/rounds/round-model.js';
import { fillInputs, listInputValues } from '../fuzz/timed/inputs.js';
import type { Run } from '../results/run-record.js';
import { type ProbeLimits, probe } from '../simulate/check-setup.js';
import { decisionsIn, type Property } from '../state-space/properties.js';
import { hasOwnOutcome, isTrueOf, successOutcome } from './criterion.js';
import { markStoppedNodes } from './faulty-nodes.js';

/** The inputs of a question, as plain data. */
export interface Inputs {
  /** The values of which every combination is an input. Null if the system keeps its own inputs. */
  readonly values: readonly Value[] | null;
  /** Where they come from: the option `values`, the system's `inputs`, the values of its messages in round 1, or a pair of bits. */
  readonly inputSource: 'option' | 'system' | 'messages' | 'bits';
}

export interface InputRequest {
  /** The options of that name. */
  readonly values?: readonly Value[] | 'fixed' | undefined;
  readonly properties?: readonly Property[] | undefined;
  /** Whether a system's own inputs are varied without the option `values`. */
  readonly variesInputs: boolean;
  /** Whether traitors may lie. */
  readonly hasTraitors: boolean;
  readonly limits: ProbeLimits;
}

const KEPT: Inputs = { values: null, inputSource: 'system' };

const PAIRS: readonly Inputs[] = [BITS, [false, true]].map((values) => ({ values, inputSource: 'bits' }));

export function chooseInputs(system: System, request: InputRequest): Inputs {
  const { values, properties, variesInputs, hasTraitors, limits } = request;
  if (values !== undefined) return { values: values === 'fixed' ? null : values, inputSource: 'option' };
  // An outcome does not see the inputs, so it may count on the system's own.
  const hasOutcome = hasOwnOutcome(system, 'success');
  if (hasOutcome && !properties) return KEPT;
  const possible = listPossibleInputs(system);
  if (listInputValues(system).length === 0)
    return findReadInputs(system, limits) ?? (hasTraitors && isConstant(system, limits) ? possible : KEPT);
  if (!variesInputs) return KEPT;
  const needsOwn = hasOutcome && needsOwnInputs(system, possible.values ?? [], properties ?? [], limits);
  return needsOwn ? KEPT : possible;
}

/** Lists what a protocol's inputs may be, the likeliest first. A protocol in rounds often starts by sending its input. */
function listCandidates(system: System): Inputs[] {
  const values = isInRounds(system) ? (findRoundProtocol(system.roles[0] as AnyRole)?.values[0] ?? []) : [];
  const arePlain = values.length > 1 && values.every((value) => typeof value !== 'object');
  return [...(arePlain ? [{ values, inputSource: 'messages' as const }] : []), ...PAIRS];
}

/** Returns the inputs to vary, whether or not the nodes read them. */
export function listPossibleInputs(system: System): Inputs {
  const candidates = listCandidates(system);
  const own = listInputValues(system);
  const holdsOwn = ({ values }: Inputs): boolean => own.every((value) => values?.includes(value));
  // A single value, such as a commander's order, is one of several. Two or more are all that the user means.
  if (own.length < 2) return candidates.find(holdsOwn) ?? { values: own, inputSource: 'system' };
  // Seeded results depend on the order of the values, which is not that of the nodes if a candidate has one.
  const ordered = (isInRounds(system) ? candidates.slice(0, 1) : candidates).find(holdsOwn)?.values ?? own;
  return { values: ordered.filter((value) => own.includes(value)), inputSource: 'system' };
}

/** Says that the inputs were taken from the messages, for a run that fails on them without any fault. */
export const describeBorrowedInputs = ({ values }: Inputs): string =>
  `The inputs were taken from the \`values\` of round 1, ${formatPrinted([values], 80)}. If only some of those are inputs, list them in the option \`values\`.`;

/** Two of many values may well have the same effect, so this many are tried. */
const PROBED_VALUES = 8;

/** The parts of a run in which an input can show, from the most telling. A state may hold a value that the node never uses. */
const EFFECTS: readonly ((run: Run) => unknown)[] = [
  ({ messages }) => messages.map(({ from, to, message }) => [from, to, message]),
  ({ end }) => end.nodes.map(({ decisions }) => decisions),
  ({ end }) => end,
];

const probeWith = (system: System, input: Value, loss: number, limits: ProbeLimits): Run | null =>
  probe({ ...system, inputs: fillInputs(system, input), outcomes: {} }, loss, limits);

/** Finds the first candidates among which the nodes make a difference, in runs where all have the same input. */
function findReadInputs(system: System, limits: ProbeLimits): Inputs | undefined {
  const candidates = listCandidates(system);
  const probes = new Map<Inputs, (Run | null)[]>();
  const listRuns = (inputs: Inputs): (Run | null)[] => {
    const values = (inputs.values as Value[]).slice(0, PROBED_VALUES);
    if (!probes.has(inputs))
      probes.set(
        inputs,
        values.map((value) => probeWith(system, value, 0, limits)),
      );
    return probes.get(inputs) as (Run | null)[];
  };
  for (const readEffect of EFFECTS) {
    for (const inputs of candidates) {
      const runs = listRuns(inputs);
      if (runs.includes(null)) continue;
      if (new Set(runs.map((run) => JSON.stringify(readEffect(run as Run)))).size > 1) return inputs;
    }
  }
  // A handler fails on some values only. The search then reports that, with the run that leads there.
  return candidates.find((inputs) => listRuns(inputs).includes(null) && listRuns(inputs).some(Boolean));
}

/** Whether every node decides the same value even if it hears nothing, as in "always decide 0". Only inputs can expose that. */
function isConstant(system: System, limits: ProbeLimits): boolean {
  const nodes = [0, 1].flatMap((loss) => probeWith(system, null, loss, limits)?.end.nodes ?? []);
  return (
    nodes.length === 2 * system.nodes &&
    nodes.every(({ decided }) => decided !== undefined) &&
    decisionsIn({ nodes }).length === 1
  );
}

/** Whether equal inputs make the outcome `success` fail, although the properties find nothing wrong with the protocol. */
function needsOwnInputs(
  system: System,
  values: readonly Value[],
  properties: readonly Property[],
  limits: ProbeLimits,
): boolean {
  const meets = (all: readonly Property[]): boolean =>
    values.every((value) => {
      const changed = { ...system, inputs: fillInputs(system, value) };
      const run = probeWith(system, value, 0, limits);
      return run !== null && all.every((one) => isTrueOf(one, markStoppedNodes(changed, run.end), changed));
    });
  return !meets([successOutcome]) && meets(properties);
}
