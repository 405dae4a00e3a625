/*
 * Computes the *closure*: an over-approximation of what each node can do, assuming that any message that some node can
 * send may arrive at any time, any number of times. It contains every reachable local state, so whatever holds in all
 * of its states holds in every run. `plan-reductions.ts` computes it before a search, for the analyses in
 * `dead-events.ts` and `partial-order.ts`. The games' hints use it too.
 *
 * For example, a node that keeps the set of the two peers that have voted has four such sets in the closure. A node
 * that increments a counter for each vote has infinitely many states there, even if each peer votes only once, so the
 * computation gives up.
 */
import type { System } from '../../../model/system.js';
import { ArgumentError, ProtocolError } from '../../../util/arguments/errors.js';
import { formatCount } from '../../../util/text/format-text.js';
import { describeGrowth } from '../../state-space/describe-state-growth.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import {
  Behaviour,
  CRASH,
  isMessage,
  type LocalTransition,
  type PendingEvent,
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
 * The closure has its own Behaviour, and so its own numbering, so that the search spends no bits on unreachable states.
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

/** Why there is no closure. */
export interface AbandonedClosure {
  readonly reason: string;
  /** Describes a number in a node's state that seems to grow without bound. */
  readonly growth: string | null;
}

/**
 * Computes the closure. At first, a timer may fire in any local state. If that exceeds the step limit, as it does when
 * a timer increments a counter, a second attempt fires a timer only where it may be running.
 */
export function computeClosure(system: System, rules: FaultRules): Closure | AbandonedClosure {
  const behaviour = new Behaviour(system);
  const closure = findFixedPoint(behaviour, rules, false);
  const hasTimers = behaviour.timers.some(({ length }) => length > 0);
  return 'reason' in closure && hasTimers ? findFixedPoint(new Behaviour(system), rules, true) : closure;
}

function findFixedPoint(
  behaviour: Behaviour,
  rules: FaultRules,
  tracksTimers: boolean,
): Closure | AbandonedClosure {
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
  const running: Set<number>[][] = behaviour.locals.map(() => []);
  const isTimer = (event: number): boolean =>
    event >= 0 && !isMessage(behaviour.pendingEvents[event] as PendingEvent);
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
      const timers = running[node] as Set<number>[];
      for (let local = 1; local < locals.length; local++) {
        rows[local] ??= new Map();
        const row = rows[local] as Map<number, StepResult>;
        // Unless timers are skipped, rows are filled from the left, so missing entries are at the end.
        for (let i = tracksTimers ? 0 : row.size; i < own.length; i++) {
          const event = own[i] as number;
          if (row.has(event) || (tracksTimers && isTimer(event) && !timers[local]?.has(event))) continue;
          const result = attempt(() => behaviour.changes(node, local, event));
          row.set(event, result);
          if (tracksTimers) propagateTimers(rows, timers, { from: local, event });
          steps += Math.max(1, listTransitions(result).length);
          if (steps > MAX_STEPS)
            return { reason: describeLimit(behaviour), growth: describeGrowth(behaviour.locals) };
        }
      }
    }
  }
  const resultOf = (node: number, local: number, event: number): StepResult =>
    results[node]?.[local]?.get(event) ?? null;
  return { behaviour, events, resultOf, lies };
}

/** Updates the timers that may be running in each local state of a node, after a step has been added to `rows`. */
function propagateTimers(
  rows: readonly ReadonlyMap<number, StepResult>[],
  running: Set<number>[],
  added: IncomingStep,
): void {
  const queue = [added];
  for (const { from, event } of queue) {
    for (const { next, runs, stops } of listTransitions(rows[from]?.get(event) ?? null)) {
      const kept = [...(running[from] ?? [])].filter((timer) => timer !== event && !stops.includes(timer));
      const known = running[next] ?? new Set();
      running[next] = new Set([...known, ...kept, ...runs]);
      if (running[next].size === known.size) continue;
      for (const later of rows[next]?.keys() ?? []) queue.push({ from: next, event: later });
    }
  }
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
  return (
    `the analysis of the nodes' local states was abandoned after ${formatCount(MAX_STEPS)} steps ` +
    `(node ${counts.indexOf(largest)} has at least ${formatCount(largest)} local states)`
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
