import { canonicalJson } from '../../../model/value.js';
import { type Behaviour, CRASH, RECOVER, START } from '../../state-space/local-transitions.js';
import type { PendingEvent } from '../../state-space/pending-event.js';

/** A step of a node: in a local state, on an event. */
export interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
}

const OTHERS: { readonly [event: number]: string } = {
  [START]: 'starts',
  [CRASH]: 'crashes',
  [RECOVER]: 'recovers',
};

/** A step as errors describe it. */
export function formatStep({ locals, pendingEvents }: Behaviour, { node, local, event }: Step): string {
  const state = short(locals[node]?.[local]?.state);
  const what = pendingEvents[event]?.event;
  if (what === undefined) return `node ${node} in state ${state} ${OTHERS[event]}`;
  return what.event === 'timer'
    ? `timer ${what.name} of node ${node} in state ${state} rings`
    : `node ${node} in state ${state} gets ${short(what.message)} from node ${what.from}`;
}

/** A local state of a node. */
export function formatState({ locals }: Behaviour, node: number, local: number): string {
  return short(locals[node]?.[local]?.state);
}

/** A message that is sent. */
export function formatSend({ pendingEvents }: Behaviour, pending: number): string {
  const { node, event } = pendingEvents[pending] as PendingEvent;
  return `${short((event as { message?: unknown }).message)} to node ${node}`;
}

const LONGEST = 100;

function short(value: unknown): string {
  const text = canonicalJson(value ?? null, 'it');
  return text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
}
