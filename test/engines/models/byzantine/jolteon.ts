/*
 * One decision of Jolteon, the two-chain HotStuff of Gelashvili et al., "Jolteon and Ditto" (2022). Partially synchronous,
 * n = 3f + 1. Node r mod n leads round r. A block names its parent by round and repeats its value, so the value stands for the
 * first block of the chain. Votes go to everyone, not only to the next leader.
 *
 * 1. A quorum of votes for a block is a quorum certificate (QC), and a quorum of timeouts is a timeout certificate (TC). Either
 *    starts the next round, whose leader extends its highest QC.
 * 2. A node votes once in its current round, for a block whose QC is of the previous round, or that comes with a TC of the previous
 *    round and a QC at least as high as any that the TC reports.
 * 3. A node whose timer fires stops voting in that round, and signs a timeout that reports its highest QC.
 * 4. A QC for a block whose parent is of the round just before commits the parent.
 *
 * Safety: by 2 a round certifies at most one block. If the block of round r is committed, f + 1 loyal nodes held its QC when they
 * voted in round r + 1, and by 3 before they timed out in that round or a later one. So each TC from then on reports round r or
 * higher, and by 2 every later certified block descends from it. The model stops after LAST_ROUND, so it claims only safety.
 */

import type { Certificate, Context, VoteTally, VotingMessage } from 'quorumlab';
import { consistency, machine, signingWith, system, votingWith } from 'quorumlab';

type Block = { parent: number; value: string };
/** Null stands for the QC of genesis. */
type QC = Certificate<Block> | null;
type Timeout = { signer: number; highRound: number; signature: string };
type TC = { round: number; timeouts: Timeout[] } | null;

type Message =
  | { type: 'Propose'; round: number; value: string; qc: QC; tc: TC }
  | { type: 'Timeout'; round: number; signature: string; qc: QC; tc: TC }
  | VotingMessage<'Vote', Block>;
type Node = Context<Message, string>;

type State = {
  round: number;
  /** The node votes in no round up to this one. */
  closedRound: number;
  highQC: QC;
  lastTC: TC;
  timeouts: Record<number, Timeout[]>;
  votes: VoteTally;
  hasDecided: boolean;
};

export const timing = 'partial';
export const bugs = {
  // Any certified child commits its parent, even if rounds lie between them.
  'commit-across-gap': { nodes: 4, traitors: 1 },
  // The TC of any earlier round justifies a proposal.
  'stale-tc': { nodes: 4, traitors: 1 },
  // A node still votes in a round in which it has timed out.
  'vote-after-timeout': { nodes: 4, traitors: 1 },
};
export const properties = [consistency];

const ROUND_MS = 4;
const GENESIS = 0;
const LAST_ROUND = 12;
const { sign, isSignedBy } = signingWith('symbolic');
const voting = votingWith<State, Message, Block>('symbolic');

const getRound = (qc: QC): number => qc?.round ?? GENESIS;
export const formatTimeout = (round: number, highRound: number): string => `timeout ${round} ${highRound}`;
/** `votingWith` assumes that inputs have the type of the votes' values, but never reads them. */
const asVoter = (node: Node) => node as unknown as Context<Message, Block>;

export default function jolteon({ nodes = 4, bug = '' } = {}) {
  const quorum = nodes - Math.floor((nodes - 1) / 3);

  const isQC = (qc: QC): boolean => qc === null || (voting.isCertificate(qc, nodes) && qc.step === 'Vote');
  const isTimeout = (timeout: Timeout, round: number): boolean =>
    Number.isInteger(timeout?.signer) &&
    Number.isInteger(timeout.highRound) &&
    timeout.signer >= 0 &&
    timeout.signer < nodes &&
    isSignedBy(timeout.signer, formatTimeout(round, timeout.highRound), timeout.signature);
  const isTC = (tc: TC): boolean =>
    tc === null ||
    (Number.isInteger(tc?.round) &&
      Array.isArray(tc.timeouts) &&
      tc.timeouts.every((timeout) => isTimeout(timeout, tc.round)) &&
      new Set(tc.timeouts.map(({ signer }) => signer)).size >= quorum);

  function isJustified(round: number, qc: QC, tc: TC): boolean {
    if (getRound(qc) === round - 1) return true;
    if (tc === null || (bug !== 'stale-tc' && tc.round !== round - 1)) return false;
    return tc.timeouts.every(({ highRound }) => highRound <= getRound(qc));
  }

  function advanceTo(me: State, round: number, node: Node): void {
    if (round <= me.round) return;
    me.round = round;
    if (round > LAST_ROUND) {
      node.cancelTimer('round');
      return;
    }
    node.setTimer('round', ROUND_MS);
    if (round % nodes !== node.id) return;
    const value = me.highQC?.value.value ?? node.input;
    node.toEveryone({ type: 'Propose', round, value, qc: me.highQC, tc: me.lastTC });
  }

  function learn(me: State, qc: QC, tc: TC, node: Node): void {
    if (getRound(qc) > getRound(me.highQC)) me.highQC = qc;
    if (tc !== null && tc.round >= me.round) me.lastTC = tc;
    if (qc !== null && qc.value.parent !== GENESIS && !me.hasDecided) {
      me.hasDecided = qc.value.parent === qc.round - 1 || bug === 'commit-across-gap';
      if (me.hasDecided) node.decide(qc.value.value);
    }
    advanceTo(me, Math.max(getRound(qc), tc?.round ?? GENESIS) + 1, node);
  }

  const role = machine<State, Message, string>({
    state: () => ({
      round: GENESIS,
      closedRound: GENESIS,
      highQC: null,
      lastTC: null,
      timeouts: {},
      votes: {},
      hasDecided: false,
    }),
    start(me, node) {
      advanceTo(me, GENESIS + 1, node);
    },
    timer: {
      round(me, node) {
        if (bug !== 'vote-after-timeout') me.closedRound = me.round;
        const signature = sign(node.id, formatTimeout(me.round, getRound(me.highQC)));
        node.toEveryone({ type: 'Timeout', round: me.round, signature, qc: me.highQC, tc: me.lastTC });
      },
    },
    on: {
      Propose(me, { round, value, qc, tc }, from, node) {
        if (!Number.isInteger(round) || typeof value !== 'string' || !isQC(qc) || !isTC(tc)) return;
        if (from !== round % nodes || round > LAST_ROUND || (qc !== null && qc.value.value !== value)) return;
        learn(me, qc, tc, node);
        if (round !== me.round || round <= me.closedRound || !isJustified(round, qc, tc)) return;
        me.closedRound = round;
        voting.cast({ type: 'Vote', round, value: { parent: getRound(qc), value } }, asVoter(node));
      },
      Timeout(me, { round, signature, qc, tc }, from, node) {
        if (!Number.isInteger(round) || round > LAST_ROUND || !isQC(qc) || !isTC(tc)) return;
        const timeout = { signer: from, highRound: getRound(qc), signature };
        if (!isTimeout(timeout, round)) return;
        learn(me, qc, tc, node);
        const earlier = me.timeouts[round] ?? [];
        if (round < me.round || earlier.some(({ signer }) => signer === from)) return;
        const timeouts = [...earlier, timeout];
        if (timeouts.length < quorum) me.timeouts[round] = timeouts;
        else learn(me, null, { round, timeouts: timeouts.map((one) => ({ ...one })) }, node);
      },
      ...(voting.onQuorum({
        Vote: (me, qc, node) => learn(me, qc, null, node as unknown as Node),
      }) as object),
    },
  });
  return system({
    nodes,
    role,
    inputs: Array.from({ length: nodes }, (_, id) => (id % 2 === 0 ? 'A' : 'B')),
  });
}
