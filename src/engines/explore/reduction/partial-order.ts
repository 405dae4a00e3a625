import { stronglyConnectedComponents } from '../../../util/strongly-connected-components.js';
import { CRASH, type LocalTransition, START } from '../../state-space/local-transitions.js';
import { isMessage, type PendingEvent } from '../../state-space/pending-event.js';
import { type AllowedLocals, createJointReachability, type JointlyReachable } from './joint-reachability.js';
import {
  type Closure,
  findAncestors,
  type IncomingStep,
  listIncomingSteps,
  onlyTransition,
  transitionsOf,
} from './local-closure.js';

/**
 * Finds the deliveries that commute with everything that can happen before them.
 *
 * Let message x be in flight to node n, whose local state is l. While x waits, n may see other events and reach other
 * local states, all known before the search (`closure.ts`). Suppose that in each of them x commutes with each event
 * that may happen there: both orders lead to the same local state, messages and timers. Then x can be delivered at
 * once. A run that delivers it later reaches the same state, and a run that never delivers it can do so first, too.
 * Steps of other nodes affect neither n nor x. So from such a state it is enough to expand the moves of x: it arrives,
 * or is lost or duplicated where the faults allow. This is a persistent set. (A loss and a duplication commute with
 * everything else as well, since the order in which a budget is spent does not matter.) No other event is postponed for
 * ever, since such deliveries alone form no cycle: each either sends nothing, so that fewer messages are in flight, or
 * takes n to a local state from which it cannot return.
 *
 * A property must not see the difference. One on decisions (`sees` of a property) does not: no decision is ever undone, so
 * an early delivery can only add some. For any other property only deliveries count that do not change the local state.
 *
 * A run that is shown may be longer than a shortest one, by early deliveries that were not needed.
 *
 * Source: A. Valmari, "A stubborn attack on state explosion", Formal Methods in System Design 1 (1992); P. Godefroid,
 * "Partial-order methods for the verification of concurrent systems", LNCS 1032 (1996).
 *
 * @param decisionsOnly whether all properties are about decisions
 * @returns whether it is enough to deliver a message to its node in a local state, in the closure's numbers
 */
export function findCommutingDeliveries(
  closure: Closure,
  decisionsOnly: boolean,
): {
  readonly isEnough: (node: number, local: number, pending: number) => boolean;
  /** Pairs of a local state and a message that can arrive in it, and how many of them are enough. */
  readonly pairs: number;
  readonly enough: number;
} {
  const { behaviour, events } = closure;
  const underWay = createJointReachability(closure);
  const ways = [...behaviour.locals.keys()].map((node) => listIncomingSteps(closure, node));
  const found = new Map<number, ReadonlySet<number>>();
  let [pairs, enough] = [0, 0];
  for (const node of behaviour.locals.keys()) {
    const parts = partsOf(closure, node);
    for (const message of events[node] as readonly number[]) {
      if (message < 0 || !isMessage(behaviour.pendingEvents[message] as PendingEvent)) continue;
      const can = localsOf(closure, node).filter((local) => closure.answer(node, local, message) !== null);
      const unsafe = unsafeFor(closure, node, message, ways, underWay, decisionsOnly);
      const safe = can.filter((local) => {
        const step = onlyTransition(closure.answer(node, local, message));
        if (step === undefined || unsafe.has(local)) return false;
        return step.sends.length === 0 || parts[step.next] !== parts[local];
      });
      found.set(message, new Set(safe));
      pairs += can.length;
      enough += safe.length;
    }
  }
  const isEnough = (_: number, local: number, pending: number): boolean =>
    found.get(pending)?.has(local) === true;
  return { isEnough, pairs, enough };
}

const localsOf = ({ behaviour }: Closure, node: number): number[] =>
  Array.from({ length: (behaviour.locals[node] as readonly unknown[]).length - 1 }, (_, i) => i + 1);

/** The local states from which a node may reach one in which a waiting message does not commute with some event. */
function unsafeFor(
  closure: Closure,
  node: number,
  message: number,
  ways: readonly (readonly (readonly IncomingStep[])[])[],
  underWay: ReturnType<typeof createJointReachability>,
  decisionsOnly: boolean,
): Set<number> {
  const { events, answer } = closure;
  const senderMay = allowedForSender(closure, message, ways);
  const own = ways[node] as readonly (readonly IncomingStep[])[];
  // Not all local states and events of the closure can occur together: those that can while the message waits are
  // worked out more exactly.
  const met = new Map<number, JointlyReachable | undefined>();
  const togetherIn = (local: number): JointlyReachable | undefined => {
    if (!met.has(local)) met.set(local, underWay(senderMay.with(node, findAncestors(own, [local]))));
    return met.get(local);
  };
  const isPossible = (local: number, event: number): boolean => {
    const together = togetherIn(local);
    if (together === undefined) return true;
    return together.locals[node]?.[local] === 1 && (event < 0 || together.pendingEvents[event] === 1);
  };
  const others = (events[node] as readonly number[]).filter((event) => event !== message);
  const inConflict = localsOf(closure, node).filter((local) => {
    const step = onlyTransition(answer(node, local, message));
    if (step === undefined || !(decisionsOnly || step.next === local)) return isPossible(local, START);
    return others.some((event) => !commute(closure, node, local, message, event) && isPossible(local, event));
  });
  return findAncestors(own, inConflict, ({ from, event }) => event !== message && isPossible(from, event));
}

/** For each local state the number of its strongly connected component. */
function partsOf({ behaviour, events, answer }: Closure, node: number): number[] {
  const edges = (behaviour.locals[node] as readonly unknown[]).map((_, local) =>
    (events[node] as readonly number[]).flatMap((event) =>
      transitionsOf(answer(node, local, event)).map(({ next }) => next),
    ),
  );
  const part: number[] = [];
  for (const [number, those] of stronglyConnectedComponents(edges).entries())
    for (const local of those) part[local] = number;
  return part;
}

/**
 * The local states that the nodes may have had while a message is in flight. For the sender these are the ones that can
 * lead to the sending or follow it.
 */
function allowedForSender(
  closure: Closure,
  message: number,
  ways: readonly (readonly (readonly IncomingStep[])[])[],
): AllowedLocals {
  const { behaviour, events, answer, lies } = closure;
  const anywhere: AllowedLocals = behaviour.locals.map(() => undefined);
  const { event: sent } = behaviour.pendingEvents[message] as PendingEvent;
  if (lies.includes(message) || sent.event !== 'message') return anywhere;
  const sender = sent.from;
  const changesFrom = (from: number): readonly LocalTransition[] =>
    (events[sender] as readonly number[]).flatMap((event) => transitionsOf(answer(sender, from, event)));
  const sending = new Set<number>();
  const afterwards = new Set<number>();
  for (const from of localsOf(closure, sender)) {
    for (const { sends, next } of changesFrom(from)) {
      if (!sends.includes(message)) continue;
      sending.add(from);
      afterwards.add(next);
    }
  }
  for (const one of afterwards) for (const { next } of changesFrom(one)) afterwards.add(next);
  const before = findAncestors(ways[sender] as readonly (readonly IncomingStep[])[], sending);
  return anywhere.with(sender, new Set([...before, ...afterwards]));
}

/**
 * Whether a message and another event lead to the same result in either order. An event that cannot happen commutes.
 */
function commute(closure: Closure, node: number, local: number, message: number, event: number): boolean {
  const { answer } = closure;
  if (answer(node, local, event) === null) return true;
  const message1 = onlyTransition(answer(node, local, message));
  const event1 = onlyTransition(answer(node, local, event));
  if (message1 === undefined || event1 === undefined || message1.stops.includes(event)) return false;
  const message2 = onlyTransition(answer(node, event1.next, message));
  const event2 = onlyTransition(answer(node, message1.next, event));
  if (message2 === undefined || event2 === undefined || message2.next !== event2.next) return false;
  const taken = taking(closure, node, event);
  return (
    sorted([...message1.sends, ...event2.sends]) === sorted([...event1.sends, ...message2.sends]) &&
    timersAfter([message1, taken, event2]) === timersAfter([taken, event1, message2])
  );
}

type Timers = Pick<LocalTransition, 'runs' | 'stops'>;

/** What an event does to timers by itself: a timer that fires has stopped, and a crash stops all. */
function taking({ behaviour }: Closure, node: number, event: number): Timers {
  if (event === CRASH) return { runs: [], stops: behaviour.timers[node] ?? [] };
  const rings = event >= 0 && !isMessage(behaviour.pendingEvents[event] as PendingEvent);
  return { runs: [], stops: rings ? [event] : [] };
}

/** A text for the result of some steps: which of the timers that they touch run afterwards, and which do not. */
function timersAfter(steps: readonly Timers[]): string {
  const running = new Map<number, boolean>();
  for (const { runs, stops } of steps) {
    for (const timer of stops) running.set(timer, false);
    for (const timer of runs) running.set(timer, true);
  }
  return [...running].sort(([a], [b]) => a - b).join();
}

const sorted = (numbers: number[]): string => numbers.sort((a, b) => a - b).join();
