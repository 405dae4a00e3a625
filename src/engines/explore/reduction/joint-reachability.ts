import { type Closure, transitionsOf } from './local-closure.js';

/** For each node the local states that it may have had; undefined: any. */
export type AllowedLocals = readonly (ReadonlySet<number> | undefined)[];

/** What can occur together: for each node the local states, and the pending events; 1 where it can occur. */
export interface JointlyReachable {
  readonly locals: readonly Uint8Array[];
  readonly pendingEvents: Uint8Array;
}

/** What an event can do to a node in a local state: where it leads, and the messages and timers that it leaves. */
interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
  readonly next: number;
  readonly leaves: readonly number[];
}

/** After so many steps it gives up: more would take longer than they save. */
const MOST_STEPS = 10_000_000;

/**
 * Narrows a closure down: what can occur when some nodes have only had some of their local states. For example, a
 * leader that has not proposed yet gets no answer to its proposal.
 *
 * @returns a function that returns undefined once the questions have taken too long: then assume that anything can occur
 */
export function createJointReachability({
  behaviour,
  events,
  answer,
  lies,
}: Closure): (allowed: AllowedLocals) => JointlyReachable | undefined {
  let left = MOST_STEPS;
  const { locals, pendingEvents, beginning } = behaviour;
  // Most events change nothing in most local states: those steps are left out once, and not for each question.
  const ofLocal: Step[][][] = locals.map((own) => own.map(() => []));
  const ofPending: Step[][] = pendingEvents.map(() => []);
  for (const [node, own] of ofLocal.entries()) {
    for (const [local, steps] of own.entries()) {
      for (const event of events[node] as readonly number[]) {
        for (const { next, sends, runs } of transitionsOf(answer(node, local, event))) {
          if (next === local && sends.length + runs.length === 0) continue;
          const step = { node, local, event, next, leaves: [...sends, ...runs] };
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
      if (left-- <= 0) return undefined;
      if (allowed[step.node]?.has(step.next) === false) continue;
      addLocal(step.node, step.next);
      for (const pending of step.leaves) addPending(pending);
    }
    return { locals: found, pendingEvents: sent };
  };
}
