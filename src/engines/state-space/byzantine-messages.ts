import type { FaultRules } from './fault-rules.js';
import type { Behaviour } from './local-transitions.js';

/** The numbers of the messages that Byzantine nodes may send to other nodes. */
export function listByzantineMessages(behaviour: Behaviour, { byzantine }: FaultRules): number[] {
  return [...byzantine].flatMap(([from, messages]) => {
    const others = behaviour.locals.flatMap((_, node) => (node === from ? [] : node));
    return others.flatMap((node) =>
      messages.map((message) => behaviour.pending({ node, event: { event: 'message', from, message } })),
    );
  });
}
