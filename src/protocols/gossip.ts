import { type Action, cancelTimer, send, setTimer, toss } from '../model/actions.js';
import { type Role, role, type Self, type Step } from '../model/role.js';
import { checkChoice, checkInteger, checkNumber, checkOptionNames } from '../util/argument-checks.js';

/*
 * Gossip: a rumour spreads like an epidemic, from one node to others that are chosen at random (A. Demers et al., "Epidemic
 * algorithms for replicated database maintenance", PODC 1987). Nobody needs to know who has heard it. In the paper's words a
 * node that has not is susceptible, one that spreads it is infective, and one that has lost interest is removed.
 */

/** The rumour; or the question whether there is one. */
export type GossipMessage = { readonly type: 'Rumour' } | { readonly type: 'AnyNews' };

export interface GossipNode {
  readonly heard: boolean;
  /** How many rounds of asking it has begun, or, since it has heard the rumour, of telling it. */
  readonly rounds: number;
}

/**
 * Who speaks first.
 *
 * - `push`: a node that has heard the rumour tells it.
 * - `pull`: a node that has not asks for it.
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
  /** How many others a node turns to in each round; each time to any of them, so perhaps to one twice. */
  readonly fanout: number;
  /** How many rounds a node asks, at most, and for how many it tells what it has heard. Default 1. */
  readonly rounds?: number;
  /** How long a round lasts, in ms. Default 1. */
  readonly every?: number;
}

/**
 * A node that gossips. Node 0 has the rumour from the beginning. A node tells it as soon as it has heard it, and loses
 * interest after so many rounds, whoever knew it already (the paper's variant `blind`, with a counter).
 *
 * Source: A. Demers et al. (1987), sections 1.3 and 1.4.
 *
 * @param options `exchange`: who speaks first; `fanout`: how many others a node turns to in a round; `rounds`: how many there
 *   are for each; `every`: how long one lasts, in ms
 * @throws ArgumentError for an option out of range
 * @example
 * const spread = system({
 *   nodes: 50,
 *   role: gossip({ fanout: 3 }),
 *   measures: { reached: ({ nodes }: End<GossipNode>) => nodes.filter(({ state }) => state.heard).length / 50 },
 * });
 * sample(spread, { trials: 10_000 }).measured.reached?.mean   // about 0.94
 */
export function gossip(options: GossipOptions): Role<GossipNode, GossipMessage> {
  checkOptionNames('gossip', options, ['exchange', 'fanout', 'rounds', 'every']);
  const exchange = checkChoice('exchange of gossip', options.exchange ?? 'push', exchanges);
  const fanout = checkInteger('fanout of gossip', options.fanout, 1, 1000);
  const rounds = checkInteger('rounds of gossip', options.rounds ?? 1, 1);
  const every = checkNumber('every of gossip', options.every ?? 1, 0);
  const others = Array.from({ length: fanout }, (_, i) => `other ${i + 1}`);

  const speaks = ({ heard }: GossipNode) =>
    exchange === 'push-pull' || exchange === (heard ? 'push' : 'pull');
  const beginRound = (me: GossipNode, { nodes }: Self): Step<GossipNode, GossipMessage> => {
    if (!speaks(me) || me.rounds === rounds || nodes === 1) return me;
    const begun = me.rounds + 1;
    const next: Action<never>[] = begun < rounds ? [setTimer('next round', every)] : [];
    return [{ ...me, rounds: begun }, ...others.map((name) => toss(name, nodes - 1)), ...next];
  };
  const turnTo = (me: GossipNode, face: number, { id }: Self) =>
    [
      me,
      send<GossipMessage>(face < id ? face : face + 1, { type: me.heard ? 'Rumour' : 'AnyNews' }),
    ] as const;

  return role<GossipNode, GossipMessage>({
    start: (self) => beginRound({ heard: self.id === 0, rounds: 0 }, self),
    timer: { 'next round': beginRound },
    toss: Object.fromEntries(others.map((name) => [name, turnTo])),
    on: {
      Rumour: (me, _, __, self) => {
        if (me.heard) return me;
        const told = { heard: true, rounds: 0 };
        return speaks(told) ? beginRound(told, self) : [told, cancelTimer('next round')];
      },
      AnyNews: (me, _, from) => (me.heard ? [me, send(from, { type: 'Rumour' })] : me),
    },
  });
}
