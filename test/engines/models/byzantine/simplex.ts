/*
 * One decision of Simplex, after Chan and Pass, "Simplex consensus" (2023). Partially synchronous, n = 3f + 1. Node v mod n leads
 * view v. A proposal names its parent by view and repeats its value, so the value stands for the first block of the chain.
 *
 * 1. A quorum of Vote notarizes a value in a view, and a quorum of Skip skips the view. Either starts the next view. A node
 *    forwards every certificate.
 * 2. A proposal is justified if its parent is notarized with the same value, or is genesis, and all views between them are skipped.
 * 3. A node votes for the leader's first proposal of its current view, once that is justified.
 * 4. A node whose timer fires sends Skip. A node that sees a notarization sends Finalize, unless it sent Skip in that view.
 * 5. A quorum of Finalize decides, and the node stops.
 *
 * Safety: by 3 a view notarizes at most one value, and by 4 a finalized view is never skipped. So by 2 every later notarization
 * descends from it. Liveness: a loyal node that leaves a view or stops takes the others along, and if none does, all send Skip. Once
 * the network has healed, a loyal leader's proposal is notarized everywhere within three delays of the first entry into its view,
 * which is before any timer fires, so all loyal nodes send Finalize.
 */

import type { Context, VoteTally, VotingMessage } from 'quorumlab';
import { consistency, machine, system, termination, votingWith } from 'quorumlab';

type Proposal = { parent: number; value: string };
type Message =
  | ({ type: 'Propose'; view: number } & Proposal)
  | VotingMessage<'Vote' | 'Skip' | 'Finalize', string>;
type Node = Context<Message, string>;

type State = {
  view: number;
  proposedIn: number;
  votedIn: number;
  timedOutIn: number[];
  proposals: Record<number, Proposal>;
  notarized: Record<number, string>;
  skipped: number[];
  votes: VoteTally;
  hasDecided: boolean;
};

export const timing = 'partial';
export const bugs = {
  // A node sends Finalize for a view in which it has sent Skip.
  'finalize-after-skip': { nodes: 4, traitors: 1 },
  // Of the views between a proposal and its parent, only the last must be skipped.
  'last-skip-only': { nodes: 4, traitors: 1 },
  // Certificates are not forwarded, since every vote goes to everyone anyway.
  'no-forwarding': { nodes: 4, traitors: 1 },
};
export const properties = [consistency, termination];

const VIEW_MS = 4;
const GENESIS = -1;
const voting = votingWith<State, Message, string>('symbolic');

export default function simplex({ nodes = 4, bug = '' } = {}) {
  function isJustified(me: State, { parent, value }: Proposal): boolean {
    if (parent !== GENESIS && me.notarized[parent] !== value) return false;
    const first = bug === 'last-skip-only' ? Math.max(parent + 1, me.view - 1) : parent + 1;
    for (let view = first; view < me.view; view++) if (!me.skipped.includes(view)) return false;
    return true;
  }

  function tryToPropose(me: State, node: Node): void {
    if (me.view % nodes !== node.id || me.proposedIn === me.view) return;
    const parent = Math.max(GENESIS, ...Object.keys(me.notarized).map(Number));
    const proposal = { parent, value: me.notarized[parent] ?? node.input };
    if (!isJustified(me, proposal)) return;
    me.proposedIn = me.view;
    node.toEveryone({ type: 'Propose', view: me.view, ...proposal });
  }

  function tryToVote(me: State, node: Node): void {
    const proposal = me.proposals[me.view];
    if (proposal === undefined || me.votedIn === me.view || !isJustified(me, proposal)) return;
    me.votedIn = me.view;
    voting.cast({ type: 'Vote', round: me.view, value: proposal.value }, node);
  }

  /** The certificate of an old view changes no view, but may be the last that a proposal needs. */
  function advanceTo(me: State, view: number, node: Node): void {
    if (me.hasDecided) return;
    if (view > me.view) {
      me.view = view;
      node.setTimer('view', VIEW_MS);
    }
    tryToPropose(me, node);
    tryToVote(me, node);
  }

  const role = machine<State, Message, string>({
    state: () => ({
      view: GENESIS,
      proposedIn: GENESIS,
      votedIn: GENESIS,
      timedOutIn: [],
      proposals: {},
      notarized: {},
      skipped: [],
      votes: {},
      hasDecided: false,
    }),
    start(me, node) {
      advanceTo(me, 0, node);
    },
    timer: {
      view(me, node) {
        me.timedOutIn.push(me.view);
        voting.cast({ type: 'Skip', round: me.view }, node);
      },
    },
    on: {
      Propose(me, { view, parent, value }, from, node) {
        if (!Number.isSafeInteger(view) || !Number.isSafeInteger(parent) || typeof value !== 'string') return;
        if (me.hasDecided || view < me.view || from !== view % nodes) return;
        if (parent < GENESIS || parent >= view) return;
        me.proposals[view] ??= { parent, value };
        tryToVote(me, node);
      },
      ...voting.onQuorum(
        {
          Vote(me, { round, value }, node) {
            me.notarized[round] = value;
            if (bug === 'finalize-after-skip' || !me.timedOutIn.includes(round))
              voting.cast({ type: 'Finalize', round, value }, node);
            advanceTo(me, round + 1, node);
          },
          Skip(me, { round }, node) {
            me.skipped.push(round);
            advanceTo(me, round + 1, node);
          },
          Finalize(me, { value }, node) {
            me.hasDecided = true;
            node.cancelTimer('view');
            node.decide(value);
          },
        },
        { forward: bug !== 'no-forwarding' },
      ),
    },
  });
  return system({
    nodes,
    role,
    inputs: Array.from({ length: nodes }, (_, id) => (id % 2 === 0 ? 'A' : 'B')),
  });
}
