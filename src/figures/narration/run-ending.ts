/* Says how a run ends: who has decided what, who is down, and who still waits. */

import { experimentCalls, listOwnOutcomes, specifications } from '../../engines/built-ins/specification.js';
import { formatNodes } from '../../engines/compare/rows/facts.js';
import { replayRecords } from '../../engines/compare/rows/replay-trial.js';
import { markStoppedNodes } from '../../engines/faults/faulty-nodes.js';
import { findLoyalRole } from '../../engines/faults/loyal-roles.js';
import { attackRecords } from '../../engines/fuzz/timed/attack-record.js';
import { runSystems } from '../../engines/results/result-provenance.js';
import { createRunner, type Run, type RunEvent } from '../../engines/simulate/run.js';
import { measureDeclaredLength } from '../../model/in-rounds.js';
import type { AnyRole } from '../../model/role.js';
import { stoppingRoles } from '../../model/stop-after-sends.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { formatList } from '../../util/text/format-text.js';
import { truncate } from '../core/format-text.js';
import { describeNested } from './describe-value.js';
import { mergeLateStarts } from './late-starts.js';
import { listKnownViolations } from './violations.js';

/**
 * What has become of a node, apart from its decisions. `stopping` has ended a node that is `stopped`. One that is `waiting` or
 * `blocked` lacks a decision that is expected of it, and if it is `blocked`, nothing is left to happen. `undecided` makes no such claim.
 */
export type Fate = 'traitor' | 'crashed' | 'stopped' | 'decided' | 'waiting' | 'blocked' | 'undecided';

export function listFates(run: Run): Fate[] {
  // A run that was put together by hand may lack its end.
  if (run.end === undefined) return [];
  const system = runSystems.get(run.events);
  const record = replayRecords.get(run.events);
  const { randomTraitors } = specifications.get((record?.row.setup.system ?? system)?.outcomes ?? {}) ?? {};
  const end = system ? markStoppedNodes(system, run.end) : run.end;
  const turns = mergeLateStarts(run).events.filter(({ kind }) => kind === 'crash' || kind === 'recover');
  const { nodes } = randomTraitors?.mark(end) ?? end;
  const fates = nodes.map(({ byzantine, crashed, decided }, id): Fate => {
    if (byzantine) return 'traitor';
    if (turns.findLast(({ node }) => node === id)?.kind === 'crash') return 'crashed';
    if (crashed && stoppingRoles.has(system?.roles[id] as AnyRole)) return 'stopped';
    return decided === undefined ? 'undecided' : 'decided';
  });
  // Nobody waits in a run that an error has ended.
  if (system === undefined || run.events.some(({ failed }) => failed)) return fates;
  const undecided = [...fates.keys()].filter((id) => fates[id] === 'undecided' && !nodes[id]?.crashed);
  const loyal = rebuildWithoutCrashes(findLoyalSystem(run) ?? system);
  const expected = selectDeciders(removeFaults({ ...loyal, inputs: system.inputs }), undecided, run);
  return fates.map((fate, id) => (expected.includes(id) ? (isAtRest(run) ? 'blocked' : 'waiting') : fate));
}

/** Returns the system of a run as it was before a search added its faults. */
export const findLoyalSystem = ({ events }: Run): System | undefined =>
  replayRecords.get(events)?.row.faultFree.setup.system ??
  attackRecords.get(events)?.loyalSystem ??
  runSystems.get(events);

/** A built-in experiment may give its crashed nodes a role that does nothing. */
function rebuildWithoutCrashes(system: System): System {
  const call = experimentCalls.get(system.roles);
  if (!call || !specifications.has(system.outcomes) || !system.parameters.crashed) return system;
  const { parameters, outcomes } = system;
  const sizes = specifications.get(outcomes)?.chooseSizes?.(Number(parameters.crashed), parameters);
  return { ...system, roles: call.experiment({ ...sizes, ...call.given, crashed: 0 }).roles };
}

const isAtRest = ({ finished, stoppedAt, messages }: Run): boolean =>
  finished && stoppedAt === undefined && messages.every(({ lost, arrived }) => lost || arrived !== null);

/** A system does not keep the loyal role of a traitor, which therefore gets that of the other nodes if they all have the same. */
function removeFaults(system: System): System {
  const { network, faults } = system;
  const roles = system.roles.map((role) => stoppingRoles.get(role) ?? role);
  const loyal = distinct(roles.filter((_, id) => !(id in faults.byzantine)));
  const restore = (role: AnyRole): AnyRole =>
    findLoyalRole(role)?.role ?? (loyal.length === 1 ? (loyal[0] as AnyRole) : role);
  return {
    ...system,
    roles: roles.map((role, id) => (id in faults.byzantine ? restore(role) : role)),
    network: { ...network, loss: 0, duplication: 0, lifetime: Infinity, partitions: [] },
    faults: { ...faults, crash: [], byzantine: {} },
    outcomes: {},
  };
}

/** With random delays or coins, one run would make the chance winner of an election look like a node that must decide. */
const TRIALS = 8;
/** Limits a run that never ends to this many events, or to a multiple of those of the run in question. */
const TRIAL_LENGTH = { least: 1_000, factor: 4 };

/** Selects the nodes that decide in every trial of a system. */
function selectDeciders(system: System, candidates: readonly number[], { events }: Run): readonly number[] {
  const declared = measureDeclaredLength(system.roles).events;
  const maxEvents = Math.max(TRIAL_LENGTH.least, TRIAL_LENGTH.factor * events.length, declared);
  let deciders = candidates;
  try {
    for (let trial = 0; trial < TRIALS && deciders.length > 0; trial++) {
      const awaited = new Set(deciders);
      const endsWith = ({ node, decided }: RunEvent): boolean =>
        decided !== undefined && awaited.delete(node) && awaited.size === 0;
      runMuted(() => createRunner(system, maxEvents, { endsWith })({ trial }));
      deciders = deciders.filter((node) => !awaited.has(node));
    }
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof ArgumentError) return [];
    throw error;
  }
  return deciders;
}

const MAX_NAMED_NODES = 6;
const MAX_NAMED_VALUES = 5;
export const MAX_VALUE_LENGTH = 40;

/** Each in the singular and the plural. */
const PHRASES: { readonly [fate in Fate]?: readonly [string, string] } = {
  crashed: ['has crashed', 'have crashed'],
  stopped: ['has stopped', 'have stopped'],
  waiting: ['is still waiting for a decision', 'are still waiting for a decision'],
  blocked: ['is left waiting and never decides', 'are left waiting and never decide'],
};

/**
 * Returns a sentence on the nodes and one on the user's own outcomes, as far as there is something to say.
 *
 * @param decisions the events in which loyal nodes decide, with the values as they are shown
 */
export function describeEnding(
  run: Run,
  fates: readonly Fate[],
  decisions: readonly RunEvent[],
  names: readonly string[],
): string[] {
  const byNode = groupBy(decisions, ({ node }) => node);
  const formatDecisions = (node: number): string =>
    (byNode.get(node) ?? []).map(({ decided }) => describeNested(decided as Value)).join(' and then ');
  const values = distinct([...byNode.keys()].map(formatDecisions));
  const violatesTermination = listKnownViolations(run).some(({ name }) => name === 'termination');
  const describe = (node: number, form: 0 | 1): string => {
    const [fate, has] = [fates[node] as Fate, form === 0 ? 'has' : 'have'];
    if (fate === 'traitor') return '';
    if (fate === 'undecided') return violatesTermination ? `${has} not decided` : '';
    const value = values.length > MAX_NAMED_VALUES ? '' : truncate(formatDecisions(node), MAX_VALUE_LENGTH);
    const decision = byNode.has(node) && `${has} decided ${value || `one of ${values.length} values`}`;
    return [decision, PHRASES[fate]?.[form]].filter(Boolean).join(' and ');
  };
  const told = [...fates.keys()].filter((node) => describe(node, 0) !== '');
  // Long values that differ may be cut to the same text.
  const identify = (node: number): string =>
    describe(node, 0) + (values.length > MAX_NAMED_VALUES ? '' : formatDecisions(node));
  const clauses = Array.from(
    groupBy(told, identify).values(),
    (nodes) => `${nameNodes(nodes, names)} ${describe(nodes[0] as number, nodes.length > 1 ? 1 : 0)}`,
  );
  return [...(clauses.length > 0 ? [`At the end, ${clauses.join('; ')}.`] : []), ...describeOutcomes(run)];
}

/**
 * Returns a sentence on the loyal nodes' inputs if they differ and one of them is decided, since the decision then had an alternative.
 *
 * @param values the names that the diagram gives to values
 */
export function describeInputs(
  { events, messages, byzantine }: Run,
  fates: readonly Fate[],
  names: readonly string[],
  values: { readonly [value: string]: string } = {},
): string[] {
  const inputs = runSystems.get(events)?.inputs ?? [];
  // A node that only replies and never decides, such as an acceptor, has put no value forward.
  const active = new Set([
    ...messages
      .filter(({ sentBy }) => sentBy !== null && events[sentBy]?.kind !== 'message')
      .map(({ from }) => from),
    ...events.filter(({ decided }) => decided !== undefined).map(({ node }) => node),
    ...listWaiting(fates),
  ]);
  const nodes = [...inputs.keys()].filter(
    (node) => inputs[node] !== null && active.has(node) && !byzantine.includes(node),
  );
  const format = (input: Value): string =>
    truncate(
      Object.hasOwn(values, String(input)) ? (values[String(input)] as string) : describeNested(input),
      MAX_VALUE_LENGTH,
    );
  const holders = groupBy(nodes, (node) => format(inputs[node] as Value));
  const isDecided = events.some(({ decided }) => decided !== undefined && holders.has(format(decided)));
  // A student may name the nodes after their inputs, as in a ring election.
  const areInNames = nodes.every(
    (node) => names[node]?.endsWith(` ${format(inputs[node] as Value)}`) && names[node] !== `node ${node}`,
  );
  if (!isDecided || areInNames || holders.size < 2 || holders.size > MAX_NAMED_VALUES) return [];
  return [
    `Inputs: ${Array.from(holders, ([input, own]) => `${input} at ${nameNodes(own, names)}`).join('; ')}.`,
  ];
}

export function listWaiting(fates: readonly Fate[]): number[] {
  return [...fates.keys()].filter((node) => fates[node] === 'waiting' || fates[node] === 'blocked');
}

/** Returns a clause on the nodes that wait, if there are any. */
export function describeWaiting(fates: readonly Fate[], names: readonly string[]): string[] {
  const nodes = listWaiting(fates);
  const phrases = PHRASES[fates[nodes[0] ?? -1] ?? 'undecided'];
  return phrases ? [`${nameNodes(nodes, names)} ${phrases[nodes.length > 1 ? 1 : 0]}`] : [];
}

export function nameNodes(nodes: readonly number[], names: readonly string[]): string {
  const hasDefaultNames = nodes.every((node) => names[node] === `node ${node}`);
  const isRange = nodes.every((node, i) => node - i === nodes[0]);
  if (nodes.length > MAX_NAMED_NODES && !(hasDefaultNames && isRange)) return `${nodes.length} nodes`;
  return hasDefaultNames ? formatNodes(nodes) : formatList(nodes.map((node) => names[node] as string));
}

/** A trial of `compare` has its verdict instead, and an outcome says nothing about a run that was cut off. */
function describeOutcomes({ events, outcomes, finished }: Run): string[] {
  const system = runSystems.get(events);
  if (!finished || !system || replayRecords.has(events)) return [];
  const verdicts = listOwnOutcomes(system).map(
    (name) => `“${name}” ${outcomes[name] ? 'holds' : 'does not hold'}`,
  );
  return verdicts.length > 0 ? [`The condition ${formatList(verdicts)}.`] : [];
}
