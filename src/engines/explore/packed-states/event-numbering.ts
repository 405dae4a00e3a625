/*
 * Numbers most local states and events before the search, by seeded random walks through the protocol.
 * `BreadthFirstSearch` calls it first, because the `Behaviour` numbers them only as it meets them, and a packed state
 * needs room for each. The search then rarely outgrows its first layout (`bit-layout.ts`).
 *
 * The numbers also decide the order of successors, and thus which of several shortest counterexamples is reported, so
 * any change to the walks changes released results.
 */
import { ProtocolError } from '../../../util/arguments/errors.js';
import {
  type Behaviour,
  isMessage,
  type LocalTransition,
  type PendingEvent,
  START,
} from '../../state-space/local-transitions.js';
import { PackedStates } from './packed-states.js';

const MAX_WALKS = 200;
const MAX_STEPS = 200;
/** A behaviour of this size is often infinite, so the walks stop. */
const MAX_SIZE = 2000;
/** The walks stop after this many in a row find nothing new. */
const MAX_IDLE_WALKS = 20;

/** A handler's error only ends the walks: the search reaches it by a shortest path, which makes a better message. */
export function numberEventsByWalks(behaviour: Behaviour, loses: boolean): void {
  let seed = 1;
  const randomInt = (n: number): number => {
    seed = (Math.imul(seed, 1103515245) + 12345) | 0;
    return (seed >>> 8) % n;
  };
  try {
    for (let walks = 0, idle = 0; walks < MAX_WALKS && idle < MAX_IDLE_WALKS && isSmall(behaviour); walks++) {
      const before = behaviour.size;
      walk(behaviour, loses, randomInt);
      idle = behaviour.size > before ? 0 : idle + 1;
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
}

const isSmall = ({ size, pendingEvents }: Behaviour): boolean =>
  size < MAX_SIZE && pendingEvents.length <= PackedStates.maxEvents;

interface DueEvent {
  readonly node: number;
  readonly event: number;
}

function walk(behaviour: Behaviour, loses: boolean, randomInt: (n: number) => number): void {
  const locals = [...behaviour.beginning];
  const pending: DueEvent[] = locals.map((_, node) => ({ node, event: START }));
  for (let steps = 0; steps < MAX_STEPS && pending.length > 0 && isSmall(behaviour); steps++) {
    const due = pending.splice(
      findOldestInChannel(behaviour, pending, randomInt(pending.length)),
      1,
    )[0] as DueEvent;
    const { node, event } = due;
    if (loses && event >= 0 && randomInt(8) === 0) continue;
    const changes = behaviour.changes(node, locals[node] as number, event);
    if (changes === null) {
      // A message waits until its node has started.
      if (event >= 0) pending.push(due);
      continue;
    }
    const { next, stops, runs, sends } = changes[randomInt(changes.length)] as LocalTransition;
    locals[node] = next;
    for (const timer of stops) {
      const at = pending.findIndex((other) => other.event === timer);
      if (at >= 0) pending.splice(at, 1);
    }
    for (const timer of runs)
      if (!pending.some((other) => other.event === timer)) pending.push({ node, event: timer });
    for (const message of sends)
      pending.push({ node: behaviour.pendingEvents[message]?.node as number, event: message });
  }
}

/** With FIFO channels, replaces the picked message by the oldest one in its channel. */
function findOldestInChannel(
  { channels, pendingEvents }: Behaviour,
  pending: readonly DueEvent[],
  picked: number,
): number {
  if (!channels) return picked;
  const { event } = pending[picked] as DueEvent;
  const isSent = (number: number): boolean => number >= 0 && isMessage(pendingEvents[number] as PendingEvent);
  if (!isSent(event)) return picked;
  const channel = channels.of(event);
  return pending.findIndex(({ event: other }) => isSent(other) && channels.of(other) === channel);
}
