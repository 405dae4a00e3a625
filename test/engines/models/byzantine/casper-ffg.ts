/*
 * Casper FFG, after Buterin and Griffith, "Casper the friendly finality gadget" (2017). Partially synchronous, n = 3f + 1, equal
 * stakes. A checkpoint is its chain, with one block per epoch, and genesis is the empty chain. The clock changes the epoch, and node
 * e mod n proposes in epoch e, in place of the underlying blockchain. A node decides the first block of a finalized checkpoint.
 *
 * 1. A quorum of votes from a source to a target is a link, which a node forwards. Genesis is justified, and so is the target of
 *    a link from a justified source. A node's head is its highest justified checkpoint.
 * 2. The proposer extends its head to the height of the epoch.
 * 3. A node votes once per epoch, from its head to the proposed checkpoint, if that descends from the head.
 * 4. A link from a justified checkpoint to its direct child finalizes the former.
 *
 * Safety: a loyal node's targets rise and its sources never fall, so it casts neither two votes for one height nor a vote that
 * surrounds another. Two links share a loyal voter, so the same holds for links. Hence no link passes over a finalized checkpoint,
 * and every higher justified one descends from it. The model stops after LAST_EPOCH, so it claims only safety.
 */

import type { Context, VoteTally, VotingMessage } from 'quorumlab';
import { consistency, machine, system, votingWith } from 'quorumlab';

type Checkpoint = string[];
type Link = { source: Checkpoint; target: Checkpoint };
type Message = { type: 'Propose'; target: Checkpoint } | VotingMessage<'Vote', Link>;
type Node = Context<Message, string>;

type State = {
  epoch: number;
  votedIn: number;
  /** In the order in which the node learned of them. */
  justified: Checkpoint[];
  /** The links whose source is not justified yet. */
  pending: Link[];
  votes: VoteTally;
  hasDecided: boolean;
};

// The bugs' names say nothing, so that a search can be measured on them by someone who has not seen them.
/** A node votes for any fork, from the highest justified checkpoint on that fork, so its vote may surround an earlier one. */
const SOURCE_ON_ANY_FORK = 'bug-1';
/** Any link finalizes its source, even if it skips epochs. */
const FINALIZE_ACROSS_GAP = 'bug-2';
/** The head is the checkpoint that was justified last, so a late link moves it back. */
const LATEST_AS_HEAD = 'bug-3';

export const timing = 'partial';
export const bugs = {
  [SOURCE_ON_ANY_FORK]: { nodes: 4, traitors: 1 },
  [FINALIZE_ACROSS_GAP]: { nodes: 4, traitors: 1 },
  [LATEST_AS_HEAD]: { nodes: 4, traitors: 1 },
};
export const properties = [consistency];

const EPOCH_MS = 3;
const LAST_EPOCH = 12;
const voting = votingWith<State, Message, Link>('symbolic');

const isCheckpoint = (given: unknown): boolean =>
  Array.isArray(given) && given.every((block) => typeof block === 'string');
const isPrefix = (prefix: Checkpoint, chain: Checkpoint): boolean =>
  prefix.every((block, index) => block === chain[index]);
const isJustified = (me: State, checkpoint: Checkpoint): boolean =>
  me.justified.some((one) => one.length === checkpoint.length && isPrefix(one, checkpoint));
const findHighest = (checkpoints: Checkpoint[]): Checkpoint =>
  checkpoints.reduce((highest, one) => (one.length > highest.length ? one : highest), []);
/** `votingWith` assumes that inputs have the type of the votes' values, but never reads them. */
const asVoter = (node: Node) => node as unknown as Context<Message, Link>;

export default function casperFfg({ nodes = 4, bug = '' } = {}) {
  const findHead = (me: State): Checkpoint =>
    bug === LATEST_AS_HEAD ? (me.justified.at(-1) ?? []) : findHighest(me.justified);

  function startEpoch(me: State, node: Node): void {
    me.epoch += 1;
    if (me.epoch < LAST_EPOCH) node.setTimer('epoch', EPOCH_MS);
    if (me.epoch % nodes !== node.id) return;
    const head = findHead(me);
    const target = Array.from({ length: me.epoch }, (_, index) => head[index] ?? node.input);
    node.toEveryone({ type: 'Propose', target });
  }

  /** Applies the pending links from the lowest up, since each may justify the source of a higher one. */
  function applyLinks(me: State, node: Pick<Node, 'decide'>): void {
    const links = me.pending.toSorted((a, b) => a.target.length - b.target.length);
    me.pending = [];
    for (const { source, target } of links) {
      if (!isJustified(me, source)) {
        me.pending.push({ source, target });
        continue;
      }
      me.justified.push(target);
      const [first] = source;
      const isFinalized = target.length === source.length + 1 || bug === FINALIZE_ACROSS_GAP;
      if (!isFinalized || first === undefined || me.hasDecided) continue;
      me.hasDecided = true;
      node.decide(first);
    }
  }

  const role = machine<State, Message, string>({
    state: () => ({ epoch: 0, votedIn: 0, justified: [[]], pending: [], votes: {}, hasDecided: false }),
    start: startEpoch,
    timer: { epoch: startEpoch },
    on: {
      Propose(me, { target }, from, node) {
        if (!isCheckpoint(target) || target.length !== me.epoch) return;
        if (from !== me.epoch % nodes || me.votedIn === me.epoch) return;
        const source =
          bug === SOURCE_ON_ANY_FORK
            ? findHighest(me.justified.filter((one) => isPrefix(one, target)))
            : findHead(me);
        if (source.length >= target.length || !isPrefix(source, target)) return;
        me.votedIn = me.epoch;
        voting.cast({ type: 'Vote', round: me.epoch, value: { source, target } }, asVoter(node));
      },
      ...(voting.onQuorum(
        {
          // A quorum includes a loyal voter, so the link is well formed.
          Vote(me, { value: { source, target } }, node) {
            me.pending.push({ source: [...source], target: [...target] });
            applyLinks(me, node);
          },
        },
        { forward: true },
      ) as object),
    },
  });
  return system({
    nodes,
    role,
    inputs: Array.from({ length: nodes }, (_, id) => (id % 2 === 0 ? 'A' : 'B')),
  });
}
