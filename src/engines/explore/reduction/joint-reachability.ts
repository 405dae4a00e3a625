import { type Closure, listTransitions } from './local-reachability.js';

/** For each node, the local states that it may pass through; undefined allows all. */
export type AllowedLocals = readonly (ReadonlySet<number> | undefined)[];

/** Flags for the local states and pending events that can occur. */
export interface JointlyReachable {
  readonly locals: readonly Uint8Array[];
  readonly pendingEvents: Uint8Array;
}

/** A local transition, with the messages and timers that it creates. */
interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
  readonly next: number;
  readonly creates: readonly number[];
}

/** Beyond this many steps, the analysis costs more than it saves. */
const MAX_STEPS = 10_000_000;

/**
 * Refines a closure: computes what can occur if some nodes are restricted to some of their local states. For example,
 * a leader that has not proposed yet gets no reply to its proposal.
 *
 * @returns a function that returns undefined once the step budget is spent; callers must then assume that anything
 *   can occur
 */
export function createJointReachability({
  behaviour,
  events,
  resultOf,
  lies,
}: Closure): (allowed: AllowedLocals) => JointlyReachable | undefined {
  let budget = MAX_STEPS;
  const { locals, pendingEvents, beginning } = behaviour;
  // Most events have no effect in most local states. Filter those out once for all queries.
  const ofLocal: Step[][][] = locals.map((own) => own.map(() => []));
  const ofPending: Step[][] = pendingEvents.map(() => []);
  for (const [node, own] of ofLocal.entries()) {
    for (const [local, steps] of own.entries()) {
      for (const event of events[node] as readonly number[]) {
        for (const { next, sends, runs } of listTransitions(resultOf(node, local, event))) {
          if (next === local && sends.length + runs.length === 0) continue;
          const step = { node, local, event, next, creates: [...sends, ...runs] };
          steps.push(step);
          if (event >= 0) ofPending[event]?.push(step);
        }
      }
    }
  }
  return (allowed) => {
    const found = locals.map(({ length }) => new Uint8Array(length));
    const sent = new Uint8Array(pendingEvents.length);
    const waiting: Step[] = [];
    const addPending = (pending: number): void => {
      if (sent[pending] === 1) return;
      sent[pending] = 1;
      for (const step of ofPending[pending] ?? [])
        if (found[step.node]?.[step.local] === 1) waiting.push(step);
    };
    const addLocal = (node: number, local: number): void => {
      const own = found[node] as Uint8Array;
      if (own[local] === 1) return;
      own[local] = 1;
      for (const step of ofLocal[node]?.[local] ?? [])
        if (step.event < 0 || sent[step.event] === 1) waiting.push(step);
    };
    for (const lie of lies) addPending(lie);
    for (const [node, local] of beginning.entries()) addLocal(node, local);
    for (let step = waiting.pop(); step !== undefined; step = waiting.pop()) {
      if (budget-- <= 0) return undefined;
      if (allowed[step.node]?.has(step.next) === false) continue;
      addLocal(step.node, step.next);
      for (const pending of step.creates) addPending(pending);
    }
    return { locals: found, pendingEvents: sent };
  };
}
