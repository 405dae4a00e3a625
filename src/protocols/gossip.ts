import { type Action, cancelTimer, send, setTimer, toss } from '../model/actions.js';
import { type Role, role, type Self, type Step } from '../model/role.js';
import {
  checkChoice,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../util/arguments/argument-checks.js';

/*
 * Gossip: a rumour spreads like an epidemic, from each node to randomly chosen peers (A. Demers et al., "Epidemic
 * algorithms for replicated database maintenance", PODC 1987). No node tracks who has heard it. In the paper's terms, a
 * node is susceptible before it hears the rumour, infective while it spreads it, and removed afterwards.
 */

/** The rumour (push), or a request for it (pull). */
export type GossipMessage = { readonly type: 'Rumour' } | { readonly type: 'AnyNews' };

export interface GossipNode {
  readonly heard: boolean;
  /** The number of rounds started: pull rounds before it hears the rumour, and push rounds since. */
  readonly rounds: number;
}

/**
 * The modes in which nodes exchange a rumour.
 *
 * - `push`: a node that has heard the rumour sends it.
 * - `pull`: a node that has not heard it asks for it.
 * - `push-pull`: both.
 *
 * @example
 * exchanges.length   // 3
 */
export const exchanges = Object.freeze(['push', 'pull', 'push-pull'] as const);
export type Exchange = (typeof exchanges)[number];

export interface GossipOptions {
  /** Default: push. */
  readonly exchange?: Exchange;
  /** The number of peers contacted per round, chosen with replacement. */
  readonly fanout: number;
  /** The maximum number of pull rounds, and the number of push rounds. Default 1. */
  readonly rounds?: number;
  /** How long a round lasts, in ms. Default 1. */
  readonly every?: number;
}

/**
 * Creates a gossip node. Node 0 starts with the rumour. A node spreads it as soon as it hears it, and stops after
 * `rounds` rounds regardless of who already knew it (the paper's blind variant with a counter).
 *
 * Source: A. Demers et al. (1987), sections 1.3 and 1.4.
 *
 * @param options `exchange`: push, pull or both; `fanout`: peers per round; `rounds`: rounds per node; `every`: the
 *   length of a round, in ms
 * @throws ArgumentError for an option out of range
 * @example
 * const spread = system({
 *   nodes: 50,
 *   role: gossipNode({ fanout: 3 }),
 *   measures: { reached: ({ nodes }: End<GossipNode>) => nodes.filter(({ state }) => state.heard).length / 50 },
 * });
 * sample(spread, { trials: 1000 }).measured.reached?.mean   // about 0.94
 */
export function gossipNode(options: GossipOptions): Role<GossipNode, GossipMessage> {
  checkOptionNames('gossipNode', options, ['exchange', 'fanout', 'rounds', 'every']);
  const exchange = checkChoice('exchange of gossipNode', options.exchange ?? 'push', exchanges);
  const fanout = checkInteger('fanout of gossipNode', options.fanout, 1, 1000);
  const rounds = checkInteger('rounds of gossipNode', options.rounds ?? 1, 1);
  const every = checkNumber('every of gossipNode', options.every ?? 1, 0);
  const others = Array.from({ length: fanout }, (_, i) => `other ${i + 1}`);

  const isActive = ({ heard }: GossipNode) =>
    exchange === 'push-pull' || exchange === (heard ? 'push' : 'pull');
  const beginRound = (me: GossipNode, { nodes }: Self): Step<GossipNode, GossipMessage> => {
    if (!isActive(me) || me.rounds === rounds || nodes === 1) return me;
    const started = me.rounds + 1;
    const next: Action<never>[] = started < rounds ? [setTimer('next round', every)] : [];
    return [{ ...me, rounds: started }, ...others.map((name) => toss(name, nodes - 1)), ...next];
  };
  const contactPeer = (me: GossipNode, face: number, { id }: Self) =>
    [
      me,
      send<GossipMessage>(face < id ? face : face + 1, { type: me.heard ? 'Rumour' : 'AnyNews' }),
    ] as const;

  return role<GossipNode, GossipMessage>({
    start: (self) => beginRound({ heard: self.id === 0, rounds: 0 }, self),
    timer: { 'next round': beginRound },
    toss: Object.fromEntries(others.map((name) => [name, contactPeer])),
    on: {
      Rumour: (me, _, __, self) => {
        if (me.heard) return me;
        const informed = { heard: true, rounds: 0 };
        return isActive(informed) ? beginRound(informed, self) : [informed, cancelTimer('next round')];
      },
      AnyNews: (me, _, from) => (me.heard ? [me, send(from, { type: 'Rumour' })] : me),
    },
  });
}
