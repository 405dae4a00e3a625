/*
 * Finds the nodes that take no part in the decision, such as a commander or the acceptors of Paxos. `termination` would blame them in
 * every run, so the call must say who decides. A node that decides in some runs, and a run in which none does, are violations.
 */

import { constant, createNetwork, type Delay, exponential, getTypicalDelay } from '../../model/network.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { findOriginal, hasNewRole } from '../built-ins/changed-copies.js';
import { isCheckRunning } from '../faults/check-scope.js';
import { listStoppingNodes } from '../faults/faulty-nodes.js';
import { consistency, type Property, termination, totality } from '../properties/properties.js';
import type { Run } from '../results/run-record.js';
import { type ProbeLimits, probe } from '../simulate/check-setup.js';
import { broadcastAgreement, findSender, isTrueOf } from './criterion.js';
import { fillInputs } from './input-values.js';
import { Code, type Gap } from './refusal.js';

/** Whether the user has written the system's roles. */
export const isOwnProtocol = (system: System): boolean => !findOriginal(system) || hasNewRole(system);

/** A system, with the values that a call tries as its inputs. */
export interface Subject {
  readonly system: System;
  readonly values: readonly Value[] | null;
}

const PROBES = { seeds: 8, values: 4, eventsPerNode: 200 };

/**
 * Returns the gap if `properties` fail at every size of a call, and only because of nodes that never decide. In a check, such an answer
 * is simply wrong.
 */
export function findUndecidedNodes(
  subjects: readonly Subject[],
  properties: readonly Property[],
  limits: ProbeLimits = {},
): Gap | null {
  // Only in a broadcast does a node have a reason to stay out of a delivery.
  const isBroadcast = subjects.every(({ system }) => findSender(system) !== undefined);
  const asksAll = properties.includes(termination) || (isBroadcast && properties.includes(totality));
  if (isCheckRunning() || !asksAll) return null;
  let gap: Gap | null = null;
  for (const subject of subjects.filter(({ system }) => system.nodes > 1)) {
    const undecided = listUndecided(subject, properties, limits);
    if (undecided.length === 0) return null;
    // Only a larger size shows whether the last of two nodes stands for all but the first.
    if (gap === null || subject.system.nodes > 2) gap = describeGap(subject.system, undecided, properties);
  }
  return gap;
}

const asksEveryNode = (property: Property): boolean => property === termination || property === totality;

/** Lists the nodes that stay undecided without faults, whatever the inputs, the coins and the delays, while all others decide. */
function listUndecided(
  { system, values }: Subject,
  properties: readonly Property[],
  limits: ProbeLimits,
): number[] {
  const { nodes, network, faults } = system;
  if (!isOwnProtocol(system) || Object.keys(faults.byzantine).length > 0) return [];
  const typical = getTypicalDelay(network.delay);
  const runWith = (inputs: readonly Value[], delay: Delay, seed: number): Run | null => {
    const reliable = createNetwork({ delay, fifo: network.fifo }, nodes);
    const changed = { ...system, inputs, network: reliable, faults: { ...faults, crash: [] }, outcomes: {} };
    return probe(changed, 0, limits, PROBES.eventsPerNode * nodes, seed);
  };
  const listWaiting = (run: Run | null): number[] =>
    listNodes(nodes).filter((id) => run?.end.nodes[id]?.decided === undefined);

  const undecided = listWaiting(runWith(system.inputs, constant(typical), 1));
  if ([0, nodes].includes(undecided.length)) return [];
  // A role that only imitates a crash is a fault.
  if (listStoppingNodes(system).some((id) => undecided.includes(id))) return [];
  const equal = (values ?? []).slice(0, PROBES.values).map((value) => fillInputs(system, value));
  const mixed = equal.map((inputs, i) => inputs.with(0, equal.at(i - 1)?.[0] as Value));
  const others = properties.filter((one) => !asksEveryNode(one) && (one.kind === 'always' || one.isFinal));
  for (const inputs of [system.inputs, ...equal, ...mixed])
    for (let seed = 1; seed <= PROBES.seeds; seed++) {
      const run = runWith(inputs, constant(typical), seed);
      if (!run?.finished || run.stoppedAt !== undefined || `${listWaiting(run)}` !== `${undecided}`)
        return [];
      if (!others.every((one) => isTrueOf(one, run.end, { ...system, inputs }))) return [];
      const reordered = listWaiting(runWith(inputs, exponential(typical || 1), seed));
      if (!undecided.every((id) => reordered.includes(id))) return [];
    }
  return undecided;
}

const IS_FAULTY = 'node.crashed || node.byzantine';

function describeGap(system: System, undecided: readonly number[], properties: readonly Property[]): Gap {
  const sender = findSender(system);
  const names = undecided.slice(0, 5).map((id) => (id === sender ? `${id} (the sender)` : `${id}`));
  const more = undecided.length > names.length ? [`${undecided.length - names.length} more`] : [];
  const who =
    undecided.length === 1
      ? `Node ${names[0]} never decides`
      : `Nodes ${formatList([...names, ...more])} never decide`;
  const deciders = selectOthers(system.nodes, undecided);
  // If the only node that decides has crashed, the protocol has failed.
  const needsSurvivor = !(undecided.length === 1 && undecided[0] === sender);
  const restate = (property: Property): Property | Code => {
    if (!asksEveryNode(property)) return property === broadcastAgreement ? consistency : property;
    const all = `${deciders}.every((node) => ${IS_FAULTY} || node.decided !== undefined)`;
    const some = `${deciders}.some((node) => node.byzantine || node.decided !== undefined)`;
    const none = `${deciders}.every((node) => ${IS_FAULTY} || node.decided === undefined)`;
    const holds = property === totality ? `${all} || ${none}` : needsSurvivor ? `${all} && ${some}` : all;
    return new Code(`atEnd('${property.name}', ({ nodes }) => ${holds})`);
  };
  const [outcome] = 'success' in system.outcomes ? [] : Object.keys(system.outcomes);
  const alternative = outcome
    ? ` If the outcome \`${outcome}\` is what you mean by success, rename it instead, as in outcomes: { success: … }, and give no \`properties\`.`
    : '';
  return {
    problem: `${who}, even without faults, so every run would violate '${properties.find(asksEveryNode)?.name}'. If that is a mistake, call node.decide(value) there too. Otherwise say in \`properties\` which nodes must decide; for the command line, export them from the file.${alternative}`,
    remedy: { options: { properties: properties.map(restate) } },
  };
}

/** Writes the nodes that are not among `omitted`, if possible in a way that suits other sizes too. */
function selectOthers(nodes: number, omitted: readonly number[]): string {
  const [first, count] = [omitted[0] as number, omitted.length];
  const isLast = first + count === nodes;
  if (omitted.at(-1) === count - 1)
    return 2 * count > nodes ? `nodes.slice(${count - nodes})` : `nodes.slice(${count})`;
  if (isLast) return `nodes.slice(0, ${2 * count < nodes ? -count : first})`;
  return `nodes.filter((_, id) => ![${omitted.join(', ')}].includes(id))`;
}
