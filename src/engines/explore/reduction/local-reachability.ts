import type { System } from '../../../model/system.js';
import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import {
  Behaviour,
  CRASH,
  type LocalTransition,
  RECOVER,
  START,
} from '../../state-space/local-transitions.js';
import { listByzantineMessages } from '../../state-space/successors.js';

/**
 * The outcomes of an event in a local state: null if it is disabled, or 'breaks' if a handler broke a rule. That is
 * not an error yet, since the search may never get there.
 */
export type StepResult = readonly LocalTransition[] | null | 'breaks';

/**
 * An over-approximation of what each node can do, assuming that any message may arrive at any time, any number of
 * times. It contains every reachable local state, so whatever holds in all of its states holds in every run.
 *
 * It has its own Behaviour, and so its own numbering, so that the search spends no bits on unreachable states.
 */
export interface Closure {
  readonly behaviour: Behaviour;
  /** For each node, the events that it may see. */
  readonly events: readonly (readonly number[])[];
  readonly resultOf: (node: number, local: number, event: number) => StepResult;
  /** The messages that Byzantine nodes may send. */
  readonly lies: readonly number[];
}

export const listTransitions = (result: StepResult): readonly LocalTransition[] =>
  result === null || result === 'breaks' ? [] : result;

export const getOnlyTransition = (result: StepResult): LocalTransition | undefined => {
  const changes = listTransitions(result);
  return changes.length === 1 ? changes[0] : undefined;
};

/** The closure may be infinite, as with a growing counter. */
const MAX_STEPS = 50_000;

/**
 * Computes the closure as a fixed point.
 *
 * @returns the closure, or an explanation if it exceeds the step limit
 */
export function computeClosure(system: System, rules: FaultRules): Closure | string {
  const behaviour = new Behaviour(system);
  const lies = listByzantineMessages(behaviour, rules);
  const results: Map<number, StepResult>[][] = behaviour.locals.map(() => []);
  const events = behaviour.locals.map((_, node) => {
    const crashing = rules.crashing.includes(node);
    const faults = [
      ...(crashing && rules.crash > 0 ? [CRASH] : []),
      ...(crashing && rules.recover > 0 ? [RECOVER] : []),
    ];
    return [START, ...faults];
  });
  let known = 0;
  let steps = 0;
  for (let before = -1; before < steps; ) {
    before = steps;
    for (; known < behaviour.pendingEvents.length; known++) {
      const node = behaviour.pendingEvents[known]?.node as number;
      events[node]?.push(known);
    }
    for (const [node, locals] of behaviour.locals.entries()) {
      const own = events[node] as number[];
      const rows = results[node] as Map<number, StepResult>[];
      for (let local = 1; local < locals.length; local++) {
        rows[local] ??= new Map();
        const row = rows[local] as Map<number, StepResult>;
        // Rows are filled from the left, so missing entries are at the end.
        for (let i = row.size; i < own.length; i++) {
          const event = own[i] as number;
          const result = attempt(() => behaviour.changes(node, local, event));
          row.set(event, result);
          steps += Math.max(1, listTransitions(result).length);
          if (steps > MAX_STEPS) return describeLimit(behaviour);
        }
      }
    }
  }
  const resultOf = (node: number, local: number, event: number): StepResult =>
    results[node]?.[local]?.get(event) ?? null;
  return { behaviour, events, resultOf, lies };
}

/** A handler may fail on a combination of state and event that no run reaches. */
function attempt(work: () => readonly LocalTransition[] | null): StepResult {
  try {
    return work();
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof ArgumentError) return 'breaks';
    throw error;
  }
}

function describeLimit({ locals }: Behaviour): string {
  const counts = locals.map(({ length }) => length - 1);
  const largest = Math.max(...counts);
  const number = (count: number): string => count.toLocaleString('en');
  return (
    `the analysis of the nodes' local states was abandoned after ${number(MAX_STEPS)} steps ` +
    `(node ${counts.indexOf(largest)} has at least ${number(largest)} local states)`
  );
}

interface IncomingStep {
  readonly from: number;
  readonly event: number;
}

/** The incoming steps of each local state of a node. */
export type Incoming = readonly (readonly IncomingStep[])[];

export function listIncomingSteps({ behaviour, events, resultOf }: Closure, node: number): Incoming {
  const locals = behaviour.locals[node] as readonly unknown[];
  const incoming: IncomingStep[][] = locals.map(() => []);
  for (let from = 1; from < locals.length; from++) {
    for (const event of events[node] as readonly number[]) {
      for (const { next } of listTransitions(resultOf(node, from, event)))
        incoming[next]?.push({ from, event });
    }
  }
  return incoming;
}

/** Returns `targets` and all local states that can reach one of them through steps that `mayTake` accepts. */
export function findAncestors(
  incoming: Incoming,
  targets: Iterable<number>,
  mayTake: (step: IncomingStep) => boolean = () => true,
): Set<number> {
  const found = new Set(targets);
  for (const local of found) {
    for (const step of incoming[local] ?? [])
      if (!found.has(step.from) && mayTake(step)) found.add(step.from);
  }
  return found;
}
