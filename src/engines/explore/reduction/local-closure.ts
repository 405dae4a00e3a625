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
 * What a node does in a local state on an event: null where it cannot happen, 'breaks' where a handler broke a rule.
 * That is no error yet, since the search may never get there.
 */
export type StepResult = readonly LocalTransition[] | null | 'breaks';

/**
 * An over-approximation of what each node can do: it assumes that any message may arrive at any time, in any order, any
 * number of times. So it has all local states that a search meets, and more. What holds in all of them holds in every
 * run, and is known before the search.
 *
 * It has a behaviour, and so numbers, of its own: the search then needs no bits for what never happens.
 */
export interface Closure {
  readonly behaviour: Behaviour;
  /** For each node the events that may happen to it. */
  readonly events: readonly (readonly number[])[];
  readonly answer: (node: number, local: number, event: number) => StepResult;
  /** Messages that may be pending without having been sent: those of Byzantine nodes. */
  readonly lies: readonly number[];
}

/** The changes of an answer; none where the event cannot happen or the handler fails. */
export const transitionsOf = (answer: StepResult): readonly LocalTransition[] =>
  answer === null || answer === 'breaks' ? [] : answer;

/** The change of an answer with exactly one. */
export const onlyTransition = (answer: StepResult): LocalTransition | undefined => {
  const changes = transitionsOf(answer);
  return changes.length === 1 ? changes[0] : undefined;
};

/** After so many local steps it gives up: there may be no end, as with a counter that grows. */
const MOST_STEPS = 50_000;

/**
 * Works out everything that the nodes could do.
 *
 * @returns a text that says why not, where there is no end
 */
export function computeClosure(
  system: System,
  rules: FaultRules,
  most: number = MOST_STEPS,
): Closure | string {
  const behaviour = new Behaviour(system);
  const lies = listByzantineMessages(behaviour, rules);
  const answers: Map<number, StepResult>[][] = behaviour.locals.map(() => []);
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
      for (let local = 1; local < locals.length; local++) {
        const row = answerRow(answers[node] as Map<number, StepResult>[], local);
        // Rows are filled from the left, so missing entries are at the end.
        for (let i = row.size; i < own.length; i++) {
          const event = own[i] as number;
          const answer = attempt(() => behaviour.changes(node, local, event));
          row.set(event, answer);
          steps += Math.max(1, transitionsOf(answer).length);
          if (steps > most) return endless(behaviour, most);
        }
      }
    }
  }
  const answer = (node: number, local: number, event: number): StepResult =>
    answers[node]?.[local]?.get(event) ?? null;
  return { behaviour, events, answer, lies };
}

function answerRow(rows: Map<number, StepResult>[], local: number): Map<number, StepResult> {
  rows[local] ??= new Map();
  return rows[local];
}

/** A handler may fail here in a combination of state and event that never happens in a run. */
function attempt(work: () => readonly LocalTransition[] | null): StepResult {
  try {
    return work();
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof ArgumentError) return 'breaks';
    throw error;
  }
}

function endless({ locals }: Behaviour, most: number): string {
  const counts = locals.map(({ length }) => length - 1);
  const largest = Math.max(...counts);
  const number = (count: number): string => count.toLocaleString('en');
  return (
    `what the nodes could do comes to no end in ${number(most)} local steps ` +
    `(node ${counts.indexOf(largest)} has ${number(largest)} local states and more)`
  );
}

/** A local state that leads to another, and the event by which it does. */
export interface IncomingStep {
  readonly from: number;
  readonly event: number;
}

/** For each local state of a node the steps that lead to it. */
export function listIncomingSteps({ behaviour, events, answer }: Closure, node: number): IncomingStep[][] {
  const locals = behaviour.locals[node] as readonly unknown[];
  const ways: IncomingStep[][] = locals.map(() => []);
  for (let from = 1; from < locals.length; from++) {
    for (const event of events[node] as readonly number[]) {
      for (const { next } of transitionsOf(answer(node, from, event))) ways[next]?.push({ from, event });
    }
  }
  return ways;
}

/** These local states, and all from which one of them can be reached by steps that may be taken. */
export function findAncestors(
  ways: readonly (readonly IncomingStep[])[],
  these: Iterable<number>,
  mayTake: (way: IncomingStep) => boolean = () => true,
): Set<number> {
  const found = new Set(these);
  for (const local of found) {
    for (const way of ways[local] ?? []) if (!found.has(way.from) && mayTake(way)) found.add(way.from);
  }
  return found;
}

/** Translates the numbers of a search's behaviour into those of the closure. */
export function createTranslator(
  closure: Closure,
  from: Behaviour,
): {
  readonly local: (node: number, local: number) => number;
  readonly pending: (pending: number) => number;
} {
  const locals: number[][] = from.locals.map(() => []);
  const pendingEvents: number[] = [];
  const { behaviour } = closure;
  return {
    local: (node, local) => {
      const row = locals[node] as number[];
      row[local] ??= behaviour.local(
        node,
        from.locals[node]?.[local] as (typeof from.locals)[number][number],
      );
      return row[local];
    },
    pending: (pending) => {
      pendingEvents[pending] ??= behaviour.pending(
        from.pendingEvents[pending] as (typeof from.pendingEvents)[number],
      );
      return pendingEvents[pending];
    },
  };
}
