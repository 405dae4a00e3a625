/*
 * Gossip: a node that first hears a rumour tells three random peers. What fraction of the nodes does it reach?
 * With many nodes the answer is r s, with r = 1 − e^(−3 (1 − loss) r) and s = 1 − (1 − (1 − loss) s)³: 0.940, 0.871 and 0.662 here.
 *
 * npx --no-install quorumlab sample gossip.ts --trials 2000
 *   0.9423 reached per trial, on average
 * npx --no-install quorumlab sample gossip.ts --trials 2000 --loss 0.2
 *   0.8778 reached per trial, on average
 * npx --no-install quorumlab sample gossip.ts --trials 2000 --loss 0.4
 *   0.6501 reached per trial, on average
 */
import { type End, role, type Self, send, system, toss } from 'quorumlab';

type Node = { heard: boolean };

export default ({ nodes = 50, fanout = 3 } = {}) => {
  const peers = Array.from({ length: fanout }, (_, i) => `peer ${i + 1}`);
  const tell = peers.map((peer) => toss(peer, nodes - 1));
  const pass = (me: Node, face: number, { id }: Self) =>
    [me, send(face < id ? face : face + 1, { type: 'Rumour' as const })] as const;
  const reached = ({ nodes }: End<Node>) => nodes.filter(({ state }) => state.heard).length / nodes.length;
  return system({
    nodes,
    role: role<Node, { type: 'Rumour' }>({
      start: ({ id }) => (id === 0 ? [{ heard: true }, ...tell] : { heard: false }),
      on: { Rumour: (me) => (me.heard ? me : [{ heard: true }, ...tell]) },
      toss: Object.fromEntries(peers.map((peer) => [peer, pass])),
    }),
    measures: { reached },
  });
};
