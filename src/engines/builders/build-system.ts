/*
 * Builds a protocol's system for one point of a grid, with the loss and the crashes that the grid names and no others. `compare` and
 * `sweep` both build here.
 *
 * `call-protocol.ts` gets the system, and says which parameters the protocol takes. A fault of the grid is then added here,
 * unless the protocol has applied it itself.
 */

import type { Parameters, System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { checkInteger, checkProbability } from '../../util/arguments/argument-checks.js';
import { ArgumentError, QuestionError } from '../../util/arguments/errors.js';
import { findBuilder } from '../built-ins/changed-copies.js';
import { chooseDepth, NODE_FAULTS } from '../built-ins/default-size.js';
import { losesOnlyMarkers, specifications } from '../built-ins/specification.js';
import { isDownThroughout, listStoppingNodes } from '../faults/faulty-nodes.js';
import { applyLeaders, checkFaultyFit, chooseDownNodes, listOpenLeaders } from '../faults/suspects.js';
import { mayTossForFaults } from '../simulate/ignored-faults.js';
import { type BuiltSystem, type CallOptions, callProtocol } from './call-protocol.js';
import type { ComparedProtocol } from './grid.js';
import { EXAMPLE_DRAWS } from './random-builder.js';

type Fault = 'loss' | 'down' | 'crashed';

export interface FaultySystem extends BuiltSystem {
  /** The faults of the point that the protocol has not applied. `system` has them, except for `crashed`, which needs a search. */
  readonly added: readonly Fault[];
  /** The nodes that crash or stop in `system` because of the point's `down` or `crashed`. Any other crash is the system's own. */
  readonly gridNodes: readonly number[];
}

interface BuildOptions extends Partial<CallOptions> {
  /** The faults to apply, if they are known. */
  readonly added?: readonly Fault[] | undefined;
}

export function buildSystem(
  protocol: ComparedProtocol,
  point: Parameters,
  { added: known, ...given }: BuildOptions = {},
): FaultySystem {
  const options = { depth: chooseDepth(point), ...given };
  const built = placeLeader(callProtocol(protocol, point, options), point);
  const { loss, down = 0, crashed = 0 } = point as { readonly [fault in Fault]?: number };
  const isMissing = { loss: loss !== undefined && built.system.network.loss !== loss, down, crashed };
  const added = [...(known ?? [])];
  const gridNodes: number[] = [];
  for (const fault of known ? [] : (['loss', 'down', 'crashed'] as const)) {
    if (!isMissing[fault]) continue;
    const other = findCounterpart(protocol, built, fault, point, options);
    if (other === undefined) added.push(fault);
    else if (fault !== 'loss') {
      const before = listCrashingNodes(other);
      const nodes = listCrashingNodes(built.system).filter((node) => !before.includes(node));
      if (nodes.length <= Number(point[fault])) gridNodes.push(...nodes);
    }
  }

  let system = options.isScripted ? built.system : omitImpossibleCrashes(built.system);
  if (added.includes('loss')) system = applyLoss(system, checkProbability('loss', loss));
  if (added.includes('down')) {
    checkFaultyFit(checkNodesMayCrash(system, 'down'), checkInteger('down', down, 0));
    const traitors = options.isScripted || built.scriptsTraitors ? 0 : Number(point.traitors ?? 0);
    const last = chooseDownNodes(system, down, added.includes('crashed') ? crashed : traitors);
    system = takeDown(system, last);
    gridNodes.push(...last);
  }
  if (added.includes('crashed') && !options.isScripted)
    checkCrashesApply(checkNodesMayCrash(system, 'crashed'), point, built.isDrawn);
  return { ...built, system, added, gridNodes };
}

/** Lets a grid's `commander`, `king` or `sender` say who may fail, unless the user's function reads it. */
function placeLeader(built: BuiltSystem, point: Parameters): BuiltSystem {
  // A built-in protocol has set the lists already, but those of a copy have replaced them.
  const handled = built.isExperiment && specifications.has(built.system.outcomes) ? built.read : built.taken;
  const names = NODE_FAULTS.some((name) => name in point) ? listOpenLeaders(point, handled) : [];
  if (names.length === 0) return built;
  const system = applyLeaders(built.system, point, names);
  return { ...built, system, taken: new Set([...built.taken, ...names]) };
}

const listCrashingNodes = (system: System): number[] => [
  ...system.faults.crash.flatMap(({ node, chance }) => (chance === 0 ? [] : node)),
  ...listStoppingNodes(system),
];

/** Lists the parts of a system in which a fault shows. Empty if the system has no fault of that kind. */
function listFaultParts(system: System, fault: Fault): unknown[] {
  const { network, faults, parameters } = system;
  if (fault !== 'loss')
    return [...faults.crash, ...Object.keys(faults.byzantine), ...listStoppingNodes(system)];
  return [losesOnlyMarkers(system) ? parameters.loss : network.loss].filter((loss) => loss !== 0);
}

/**
 * Finds out whether a protocol applies a fault in its own way, such as loss on some links only, and so must not get it twice. A function
 * may also read the parameter just to choose a timeout. So if its system has such a fault, it is called with another value, to see
 * whether the fault follows.
 *
 * @returns the system at that other value if it does
 */
function findCounterpart(
  protocol: ComparedProtocol,
  built: BuiltSystem,
  fault: Fault,
  point: Parameters,
  options: CallOptions,
): System | undefined {
  if (!built.taken.has(fault)) return undefined;
  if (fault === 'loss' && losesOnlyMarkers(built.system) && built.system.parameters.loss === point.loss)
    return built.system;
  if (!built.isDrawn && listFaultParts(built.system, fault).length === 0) return undefined;
  const value = Number(point[fault]);
  const others = [0, fault === 'loss' ? 0.1 : value + 1].filter((other) => other !== value);
  // The fault need not show in every draw, as in a graph without links.
  for (const draw of built.isDrawn ? EXAMPLE_DRAWS : [undefined]) {
    const callAt = (at: number): System =>
      callProtocol(protocol, { ...point, [fault]: at }, { ...options, draw }).system;
    const other = callAtFirst(callAt, others);
    // This point comes last: if the function passes the fault through an outer variable, the guard must find its value there.
    const system = callAt(value);
    if (other && !deepEqual(listFaultParts(other, fault), listFaultParts(system, fault))) return other;
  }
  return undefined;
}

/** Calls a protocol with the first of some values that it accepts. They are not the grid's, so it may refuse them. */
export function callAtFirst<Built>(
  callAt: (value: number) => Built,
  values: readonly number[],
): Built | undefined {
  for (const value of values) {
    try {
      return callAt(value);
    } catch (error) {
      if (!(error instanceof ArgumentError || error instanceof RangeError)) throw error;
    }
  }
  return undefined;
}

export const formatCrashesTwice = (fault: string): string =>
  `The function reads \`${fault}\`, and the grid also crashes that many nodes. If your roles model the crashes, give the parameter another name. If not, the result is right.`;

/**
 * Lists the warnings about added faults that a user's handlers may act out as well.
 *
 * @param taken the parameters that the protocol or its handlers have read
 * @throws ArgumentError if they may lose messages themselves, which takes chance
 */
export function checkAppliedOnce(
  { system, added, isDrawn }: FaultySystem,
  taken: ReadonlySet<string>,
): string[] {
  if (findBuilder(system) !== undefined) return [];
  const isDoubtful = (fault: Fault): boolean => added.includes(fault) && taken.has(fault);
  const readsLoss = isDoubtful('loss') && system.network.loss !== 0 && system.nodes > 1;
  if (readsLoss && (isDrawn || mayTossForFaults(system)))
    throw new QuestionError(
      'The function reads `loss` and uses chance, but its network does not have that loss, so messages might be lost twice. To let the network lose them, pass it on: system({ …, network: { loss } }). If your handlers drop messages themselves, call the parameter `drop`, in the function and in the grid.',
    );
  return [
    ...(readsLoss
      ? [
          'The function reads `loss`, and the grid also makes the network lose that share of the messages. If your handlers model the loss, give the parameter another name. If not, pass it on as network: { loss }.',
        ]
      : []),
    ...(isDoubtful('down') ? [formatCrashesTwice('down')] : []),
  ];
}

function omitImpossibleCrashes(system: System): System {
  const crash = system.faults.crash.filter(({ chance }) => chance !== 0);
  return { ...system, faults: { ...system.faults, crash } };
}

function applyLoss(system: System, loss: number): System {
  if (typeof system.network.loss !== 'number')
    throw new ArgumentError(
      "The system has a loss rate for each link, which the grid's `loss` would replace. Compute those rates from the parameter `loss`, or remove it from the grid.",
    );
  return { ...system, exact: {}, network: { ...system.network, loss } };
}

function checkNodesMayCrash(system: System, fault: Fault): System {
  if (!specifications.get(system.outcomes)?.refusesCrashes) return system;
  throw new ArgumentError(
    `\`${fault}\` cannot be applied, because the experiment is about nodes that are up. Remove it from the grid.`,
  );
}

function checkCrashesApply({ faults }: System, point: Parameters, isDrawn = false): void {
  const obstacle =
    ('traitors' in point && '`traitors`, who may fall silent at any moment themselves') ||
    (isDrawn && 'a function that calls Math.random()') ||
    (!faults.crash.every(isDownThroughout) && "a system's own crashes that happen later or by chance");
  if (obstacle)
    throw new ArgumentError(
      `\`crashed\` searches for the worst crashes, which cannot be combined with ${obstacle}. Write \`down\` in its place, and the last nodes are down from the start.`,
    );
}

function takeDown(system: System, down: readonly number[]): System {
  const crash = [
    ...system.faults.crash.filter(({ node }) => !down.includes(node)),
    ...down.map((node) => ({ node, at: 0 })),
  ];
  // A system that has been changed has already lost its closed forms.
  const isPlain = Object.keys(system.exact).length > 0 && crash.length === down.length && !down.includes(0);
  const { exactWithCrashes } = specifications.get(system.outcomes) ?? {};
  const exact = isPlain ? exactWithCrashes?.(system.parameters, crash.length) : undefined;
  return { ...system, exact: exact ?? {}, faults: { ...system.faults, crash } };
}
