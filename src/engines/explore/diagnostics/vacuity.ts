/*
 * A property holds *vacuously* if the search never tested it, as when no two nodes disagree because none ever decides.
 * After a search, `explore` and `fuzz` look here for the usual causes, and put them into the result's `warning`:
 * nothing happens after the start, a message has no handler, a fault cannot occur, or an `eventually` property is true
 * from the beginning.
 */
import type { System } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';
import { distinct } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { stripClient } from '../../linearizability/client-routing.js';
import { consistency, obedience, type Property, unanimity, validity } from '../../properties/properties.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import { type Activity, type Traffic, typeOf } from '../../state-space/handler-activity.js';
import type { Verdict } from '../verdicts.js';
import { type Coverage, listHandlerNames } from './coverage.js';
import type { PurityMonitor } from './purity-monitor.js';

/** A finished search. */
export interface Findings {
  /** The system and the faults as the user gave them. */
  readonly system: System;
  readonly rules: FaultRules;
  readonly result: {
    readonly complete: boolean;
    readonly stopped: string | null;
    readonly transitions: number;
    readonly properties: readonly Verdict[];
    readonly coverage: Coverage;
  };
  readonly activity: Activity;
  /** In the order of the result's verdicts. */
  readonly properties: readonly PurityMonitor[];
  /** False with `from`: then the search has not seen the first moves. */
  readonly isFromStart: boolean;
}

/** Yields warnings about a search that checked less than its verdicts suggest. */
export function* findVacuity(findings: Findings): Generator<string> {
  const causes = [...checkProgress(findings), ...checkMessages(findings)];
  yield* causes;
  yield* checkFaults(findings);
  yield* checkLiveness(findings);
  // Each of those causes would already explain why no node decides.
  if (causes.length === 0) yield* checkDecisions(findings);
}

function quote(names: Iterable<string>): string {
  return formatList(Array.from(names, (name) => `'${name}'`));
}

function* checkProgress({ result, isFromStart }: Findings): Generator<string> {
  const { stopped, complete, transitions, coverage } = result;
  const onlyStarted = isFromStart && hasOnlyStarted(coverage);
  if (stopped === 'outside' && transitions === 0) {
    yield 'The initial state is outside the constraint, so no other state was checked. Make `within` accept it: the state ' +
      'of a node that has not started is null.';
  } else if (stopped === 'outside' && onlyStarted) {
    yield 'The constraint ended the search before any message or timer was handled. Relax `within` or `limits.copies`.';
  } else if (complete && transitions === 0 && onlyStarted) {
    yield 'Nothing can happen in the initial state, so no other state was checked. Send a message or set a timer in start.';
  }
}

/** Whether the nodes did nothing but start or recover, although they have other handlers. */
function hasOnlyStarted({ ran, neverRan }: Coverage): boolean {
  // `recover` is idle in any search without recoveries.
  const hasIdleHandler = neverRan.some((handler) => !handler.startsWith('recover'));
  return hasIdleHandler && ran.every((handler) => /^(start|recover)/.test(handler));
}

/**
 * Lists the message types that seem to be misspelt: a loyal node is sent one that no role handles, while another type has a handler
 * but is never sent, or differs only in case. A search of such a protocol proves nothing about the one that was meant.
 */
export function listMisspeltTypes(system: System, rules: FaultRules, activity: Activity): string[] {
  const handled = [...collectHandlers(system, new Set(system.roles.keys()))]
    .filter((handler) => handler.startsWith('on '))
    .map((handler) => handler.slice('on '.length));
  const lies = listLies(rules).map((lie) => stripClient(typeOf(lie)));
  const sent = listSentTypes(activity);
  const isLoyalTraffic = (type: string): boolean => {
    const { senders, receivers } = collectTraffic(activity, type);
    return countLoyal(system, senders) > 0 && countLoyal(system, receivers) === receivers.size;
  };
  const hasIdleHandler = handled.some((type) => !sent.includes(type) && !lies.includes(type));
  return distinct([...sent.filter(isLoyalTraffic), ...lies]).filter(
    (type) =>
      !handled.includes(type) &&
      (hasIdleHandler || handled.some((one) => one.toLowerCase() === type.toLowerCase())),
  );
}

function* checkMessages({ system, rules, result, activity, isFromStart }: Findings): Generator<string> {
  const handlers = collectHandlers(system, new Set(system.roles.keys()));
  const idle = result.coverage.neverRan.filter((handler) => handler.startsWith('on '));
  const lieTypes = listLies(rules).map((lie) => stripClient(typeOf(lie)));
  const unhandled = new Set(lieTypes.filter((type) => !handlers.has(`on ${type}`)));

  for (const type of listSentTypes(activity)) {
    const traffic = collectTraffic(activity, type);
    // A Byzantine strategy may send anything, and may have replaced the only role that handles a message.
    const loyalSenders = countLoyal(system, traffic.senders);
    const loyalReceivers = countLoyal(system, traffic.receivers);
    if (loyalSenders === 0 || loyalReceivers === 0) continue;
    const mayBeReplaced = loyalReceivers < traffic.receivers.size;
    if (mayBeReplaced && idle.length === 0) continue;

    if (!handlers.has(`on ${type}`)) unhandled.add(type);
    else if (result.complete && isFromStart && !mayBeReplaced)
      yield* checkReceivers(system, type, traffic, idle);
  }
  if (unhandled.size === 0) return;
  const hint = idle.length > 0 ? ` (${quote(idle)} never ran)` : '';
  yield `No role handles messages of type ${quote(unhandled)}, so they are ignored. Check the spelling${hint}, or add a handler.`;
}

/**
 * Warns if messages of a type that some role handles never reach that role.
 *
 * @param idle the message handlers that never ran
 */
function* checkReceivers(
  system: System,
  type: string,
  { senders, receivers }: Traffic,
  idle: readonly string[],
): Generator<string> {
  const receiverHandlers = collectHandlers(system, receivers);
  if (receiverHandlers.has(`on ${type}`)) return;
  // A role may broadcast a type that only its own kind handles, but a receiver's idle handler suggests a typo.
  const suspects = idle.filter((handler) => receiverHandlers.has(handler));
  if (suspects.length === 0 && collectHandlers(system, senders).has(`on ${type}`)) return;
  const advice =
    suspects.length > 0 ? ` Also check the spelling of ${quote(suspects)}, which never ran.` : '';
  yield `Messages of type '${type}' are only sent to nodes that do not handle them. Check the destination passed to send().${advice}`;
}

/** Collects the names of the handlers that any of the nodes has, such as `on Vote`. */
function collectHandlers({ roles }: System, nodes: ReadonlySet<number>): Set<string> {
  const nodeRoles = roles.filter((_, node) => nodes.has(node));
  return new Set(distinct(nodeRoles).flatMap(listHandlerNames));
}

function countLoyal({ faults }: System, nodes: ReadonlySet<number>): number {
  return [...nodes].filter((node) => !(node in faults.byzantine)).length;
}

function listLies({ byzantine }: FaultRules): Value[] {
  return [...byzantine.values()].flat();
}

function listSentTypes({ traffic }: Activity): string[] {
  return distinct([...traffic.keys()].map(stripClient)).sort();
}

/** Merges the traffic of one message type, which the search records separately for each client. */
function collectTraffic({ traffic }: Activity, type: string): Traffic {
  const merged: Traffic = { senders: new Set(), receivers: new Set() };
  for (const [recordedType, { senders, receivers }] of traffic) {
    if (stripClient(recordedType) !== type) continue;
    for (const sender of senders) merged.senders.add(sender);
    for (const receiver of receivers) merged.receivers.add(receiver);
  }
  return merged;
}

function* checkFaults({ rules, result, activity, isFromStart }: Findings): Generator<string> {
  if (rules.crash > 0 && rules.crashing.length === 0) {
    yield '`faults.crash` has no effect: no node may crash. List a node that is not Byzantine in `faults.crash.nodes`.';
  }
  if (rules.recover > 0 && rules.crash === 0) {
    yield '`faults.recover` has no effect without `faults.crash`: only a crashed node can recover. Allow at least one crash.';
  }
  if (!result.complete || !isFromStart || usesNetwork(rules, activity)) return;
  for (const fault of ['lose', 'duplicate'] as const) {
    if (rules[fault] > 0) yield `\`faults.${fault}\` has no effect: no node sends a message to another node.`;
  }
}

/** Whether any message can pass from one node to another. */
function usesNetwork(rules: FaultRules, { traffic }: Activity): boolean {
  for (const { senders, receivers } of traffic.values()) {
    if (new Set([...senders, ...receivers]).size > 1) return true;
  }
  return listLies(rules).length > 0;
}

function* checkLiveness({ result, properties, isFromStart }: Findings): Generator<string> {
  for (const [index, { name, kind, verdict }] of result.properties.entries()) {
    if (kind !== 'eventually') continue;
    const monitor = properties[index] as PurityMonitor<Property>;
    if (verdict === 'holds within' && !monitor.wasTrue) {
      yield `The property '${name}' was not true in any state: it holds within the constraint only because every run ` +
        'leaves the constraint first. Check the property, or relax `within` or `limits.copies`.';
    }
    if (isFromStart && !monitor.predicate.isFinal && holdsBeforeStart(monitor)) {
      yield `The property '${name}' is true before any node has started, so eventually checks nothing. Make it false ` +
        'while the state of a node is null, or use atEnd() to judge it at the end of each run.';
    }
  }
}

function holdsBeforeStart({ first }: PurityMonitor): boolean {
  if (!first?.answer) return false;
  return first.at.nodes.every(({ state }) => state === null);
}

export const NO_DECISION = 'No node decides in any visited state';

function* checkDecisions(findings: Findings): Generator<string> {
  if (findings.activity.hasDecision || !findings.isFromStart) return;
  const trivial = listTrivialProperties(findings);
  if (trivial.length === 0) return;
  yield `${NO_DECISION}, so ${quote(trivial)} cannot fail. Check that a handler reaches decide(), or choose other ` +
    'properties if the protocol makes no decisions.';
}

/** Names the properties that hold, and that only a decision could violate. */
function listTrivialProperties({ result, properties }: Findings): string[] {
  const names: string[] = [];
  for (const [index, { name, verdict }] of result.properties.entries()) {
    const predicate = properties[index]?.predicate;
    const needsDecision = [consistency, validity, unanimity, obedience].some(
      ({ holds }) => holds === predicate?.holds,
    );
    if (needsDecision && verdict.startsWith('holds')) names.push(name);
  }
  return names;
}
