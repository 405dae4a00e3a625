import { canonicalJson } from '../../../model/value.js';
import { type Behaviour, CRASH, RECOVER, START } from '../../state-space/local-transitions.js';
import type { PendingEvent } from '../../state-space/pending-event.js';

/** An event at a node in a local state. */
export interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
}

const NODE_EVENT_VERBS: { readonly [event: number]: string } = {
  [START]: 'starts',
  [CRASH]: 'crashes',
  [RECOVER]: 'recovers',
};

/** Describes a step for an error message. */
export function formatStep(behaviour: Behaviour, { node, local, event }: Step): string {
  const state = formatState(behaviour, node, local);
  const what = behaviour.pendingEvents[event]?.event;
  if (what === undefined) return `node ${node} in state ${state} ${NODE_EVENT_VERBS[event]}`;
  return what.event === 'timer'
    ? `timer ${what.name} of node ${node} in state ${state} fires`
    : `node ${node} in state ${state} receives ${abbreviate(what.message)} from node ${what.from}`;
}

export function formatState({ locals }: Behaviour, node: number, local: number): string {
  return abbreviate(locals[node]?.[local]?.state);
}

export function formatSend({ pendingEvents }: Behaviour, pending: number): string {
  const { node, event } = pendingEvents[pending] as PendingEvent;
  return `${abbreviate((event as { message?: unknown }).message)} to node ${node}`;
}

const MAX_LENGTH = 100;

function abbreviate(value: unknown): string {
  const text = canonicalJson(value ?? null, 'it');
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
