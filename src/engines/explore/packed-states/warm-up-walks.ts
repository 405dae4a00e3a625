import { ProtocolError } from '../../../util/errors.js';
import { type Behaviour, type LocalTransition, START } from '../../state-space/local-transitions.js';
import { isMessage, type PendingEvent } from '../../state-space/pending-event.js';

/** The number of walks, and the largest number of steps of each. */
const WALKS = 200;
const STEPS = 200;
/** With so many local states and events there is often no end to them: then the walks stop. */
const MANY = 2000;
/** After so many walks without anything new there is hardly more to find. */
const QUIET = 20;

/**
 * Takes random walks through the states, which find most local states and events: then the search begins with a layout
 * that it hardly ever outgrows. Only the numbers that `behaviour` has given remain. Where a handler breaks a rule the
 * walks stop: the search gets there by a shortest path, which makes the better error.
 */
export function runWarmUpWalks(behaviour: Behaviour, loses: boolean): void {
  let seed = 1;
  const below = (n: number): number => {
    seed = (Math.imul(seed, 1103515245) + 12345) | 0;
    return (seed >>> 8) % n;
  };
  try {
    for (let walks = 0, quiet = 0; walks < WALKS && quiet < QUIET && behaviour.size < MANY; walks++) {
      const before = behaviour.size;
      walk(behaviour, loses, below);
      quiet = behaviour.size > before ? 0 : quiet + 1;
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
}

/** An event that may happen next. */
interface Due {
  readonly node: number;
  readonly event: number;
}

function walk(behaviour: Behaviour, loses: boolean, below: (n: number) => number): void {
  const locals = [...behaviour.beginning];
  const ahead: Due[] = locals.map((_, node) => ({ node, event: START }));
  for (let steps = 0; steps < STEPS && ahead.length > 0 && behaviour.size < MANY; steps++) {
    const due = ahead.splice(oldest(behaviour, ahead, below(ahead.length)), 1)[0] as Due;
    const { node, event } = due;
    if (loses && event >= 0 && below(8) === 0) continue;
    const changes = behaviour.changes(node, locals[node] as number, event);
    if (changes === null) {
      // A message waits until its node has started.
      if (event >= 0) ahead.push(due);
      continue;
    }
    const { next, stops, runs, sends } = changes[below(changes.length)] as LocalTransition;
    locals[node] = next;
    for (const timer of stops) {
      const at = ahead.findIndex((other) => other.event === timer);
      if (at >= 0) ahead.splice(at, 1);
    }
    for (const timer of runs)
      if (!ahead.some((other) => other.event === timer)) ahead.push({ node, event: timer });
    for (const message of sends)
      ahead.push({ node: behaviour.pendingEvents[message]?.node as number, event: message });
  }
}

/** With FIFO channels, the place of the oldest message of the picked one's channel. */
function oldest({ channels, pendingEvents }: Behaviour, ahead: readonly Due[], picked: number): number {
  if (!channels) return picked;
  const { event } = ahead[picked] as Due;
  const isSent = (number: number): boolean => number >= 0 && isMessage(pendingEvents[number] as PendingEvent);
  if (!isSent(event)) return picked;
  const channel = channels.of(event);
  return ahead.findIndex(({ event: other }) => isSent(other) && channels.of(other) === channel);
}
