/*
 * Records what the handlers did in the transitions that a search took. When `explore` or `fuzz` has ended, it derives
 * its coverage and some warnings from this, such as that no node ever decided.
 */

import type { HandlerCall } from '../../model/step/local-step.js';
import type { Value } from '../../model/values/value.js';

/** The nodes that sent messages of one type, and those that the messages were addressed to. */
export interface Traffic {
  readonly senders: Set<number>;
  readonly receivers: Set<number>;
}

export const typeOf = (message: Value): string => (message as { readonly type: string }).type;

export class Activity {
  /** For each node, the handlers that ran. */
  readonly ran: readonly Set<string>[];
  /** By message type; includes messages that a node sent to itself. */
  readonly traffic = new Map<string, Traffic>();
  /** The handlers that depend on key order. */
  readonly keyOrder = new Set<string>();
  hasDecision = false;

  constructor(nodes: number) {
    this.ran = Array.from({ length: nodes }, () => new Set());
  }

  record(node: number, { handler, dependsOnKeyOrder, effects, after }: HandlerCall): void {
    if (handler === null) return;
    this.ran[node]?.add(handler);
    if (dependsOnKeyOrder) this.keyOrder.add(handler);
    this.hasDecision ||= after.decisions.length > 0;
    for (const effect of effects) {
      if (effect.action !== 'send') continue;
      const type = typeOf(effect.message);
      const traffic = this.traffic.get(type) ?? { senders: new Set(), receivers: new Set() };
      traffic.senders.add(node);
      traffic.receivers.add(effect.to);
      this.traffic.set(type, traffic);
    }
  }

  /** Whether recording a call would add anything. */
  isNew(node: number, { handler, dependsOnKeyOrder, effects, after }: HandlerCall): boolean {
    if (handler === null) return false;
    if (!this.ran[node]?.has(handler) || (dependsOnKeyOrder && !this.keyOrder.has(handler))) return true;
    if (after.decisions.length > 0 && !this.hasDecision) return true;
    return effects.some((effect) => {
      if (effect.action !== 'send') return false;
      const traffic = this.traffic.get(typeOf(effect.message));
      return !traffic?.senders.has(node) || !traffic.receivers.has(effect.to);
    });
  }
}
