/* Signed broadcasts of several designs, all correct without loss. Node 0 is the commander. */
import { type Context, machine, signingWith, system } from '../../../src/index.js';

type Link = { signer: number; seal: string };
type Chain = { type: 'Chain'; bit: number; links: Link[] };
type General = { round: number; accepted: number[]; toRelay: Chain[] };

export interface Design {
  readonly kind?: 'symbolic' | 'ed25519';
  /** Whether a node relays at once, and not at the end of the round. A harmful lie must then come later than any loyal message. */
  readonly isEager?: boolean;
  /** The form in which a signature travels. */
  readonly encode?: (signature: string, signer: number) => string;
  readonly decode?: (seal: string, signer: number) => string;
}

/** Builds the broadcast of Dolev and Strong for `depth` traitors. */
export function buildSignedBroadcast(nodes: number, depth: number, design: Design = {}) {
  const { kind = 'symbolic', isEager = false, encode = String, decode = String } = design;
  const { sign, isSignedBy } = signingWith(kind);
  function relay({ bit, links }: Chain, node: Context<Chain, number>) {
    const extended = [...links, { signer: node.id, seal: encode(sign(node.id, `order ${bit}`), node.id) }];
    for (let to = 0; to < nodes; to++)
      if (!extended.some(({ signer }) => signer === to))
        node.send(to, { type: 'Chain', bit, links: extended });
  }
  const isValid = ({ bit, links }: Chain, round: number) =>
    (bit === 0 || bit === 1) &&
    Array.isArray(links) &&
    links.every((link) => Number.isInteger(link?.signer) && typeof link.seal === 'string') &&
    links[0]?.signer === 0 &&
    new Set(links.map(({ signer }) => signer)).size >= round &&
    links.every(({ signer, seal }) => isSignedBy(signer, `order ${bit}`, decode(seal, signer)));
  const role = machine<General, Chain, number>({
    state: () => ({ round: 1, accepted: [], toRelay: [] }),
    start(_, node) {
      if (node.id > 0) return node.setTimer('round', 2);
      relay({ type: 'Chain', bit: node.input, links: [] }, node);
      node.decide(node.input);
    },
    on: {
      Chain(me, chain, _, node) {
        if (node.id === 0 || me.accepted.includes(chain.bit) || !isValid(chain, me.round)) return;
        me.accepted.push(chain.bit);
        if (me.round > depth) return;
        if (isEager) relay(chain, node);
        else me.toRelay.push(chain);
      },
    },
    timer: {
      round(me, node) {
        if (me.round > depth) return node.decide(me.accepted.length === 1 ? me.accepted[0]! : 0);
        for (const chain of me.toRelay.splice(0)) relay(chain, node);
        me.round++;
        node.setTimer('round', 2);
      },
    },
  });
  return system({ nodes, role, inputs: [1, ...Array(nodes - 1).fill(null)] });
}

type Signed = { type: 'Order' | 'Echo'; bit: number; seal: string };

/** Builds an asynchronous broadcast: each lieutenant signs an echo of the first order, and obeys `quorum` equal echoes. */
export function buildSignedEchoes(nodes: number, quorum: number, kind: Design['kind'] = 'symbolic') {
  const { sign, isSignedBy } = signingWith(kind);
  const say = (type: Signed['type'], bit: number, node: Context<Signed, number>) =>
    node.toEveryone({ type, bit, seal: sign(node.id, `${type} ${bit}`) });
  const isValid = ({ type, bit, seal }: Signed, signer: number) =>
    (bit === 0 || bit === 1) && isSignedBy(signer, `${type} ${bit}`, seal);
  const role = machine<
    { hasEchoed: boolean; isDone: boolean; echoes: Record<string, number> },
    Signed,
    number
  >({
    state: () => ({ hasEchoed: false, isDone: false, echoes: {} }),
    start(_, node) {
      if (node.id === 0) say('Order', node.input, node);
    },
    on: {
      Order(me, order, _, node) {
        if (me.hasEchoed || !isValid(order, 0)) return;
        me.hasEchoed = true;
        say('Echo', order.bit, node);
      },
      Echo(me, echo, from, node) {
        if (me.isDone || !isValid(echo, from)) return;
        me.echoes[from] = echo.bit;
        me.isDone = Object.values(me.echoes).filter((bit) => bit === echo.bit).length >= quorum;
        if (me.isDone) node.decide(echo.bit);
      },
    },
  });
  return system({ nodes, role, inputs: [1, ...Array(nodes - 1).fill(null)] });
}
