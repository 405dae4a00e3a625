/* The notebook's Multi-Paxos with rounds that grow. Every few slots, a snapshot replaces the executed part of the log. */
import type { Context } from 'quorumlab';
import { machine } from 'quorumlab';
import type { ClientMessage, Command, Machine } from './state-machine.js';
import { emptyMachine, execute, isApplied, toReply } from './state-machine.js';

type Log = Record<number, { round: number; command: Command | null }>;
type Snapshot = { next: number; store: Machine };
type Message =
  | ClientMessage
  | { type: 'Collect'; round: number }
  | { type: 'Last'; round: number; accepted: Log; snapshot: Snapshot }
  | { type: 'Begin'; round: number; slot: number; command: Command | null }
  | { type: 'Accept'; round: number; slot: number }
  | { type: 'Install'; snapshot: Snapshot };
type State = {
  promised: number;
  accepted: Log;
  snapshot: Snapshot;
  executed: Snapshot;
  /** The call for which this server campaigns. */
  waiting: Command | null;
  /** The first free slot, while this server leads. */
  free: number | null;
  chosen: number[];
};
type Node = Context<Message>;

const SNAPSHOT_INTERVAL = 8;
const EMPTY: Snapshot = { next: 0, store: emptyMachine };

const listSlots = (log: Log): number[] => Object.keys(log).map(Number);

function promise(me: State, round: number): void {
  if (round > me.promised) Object.assign(me, { promised: round, waiting: null, free: null, chosen: [] });
}

function install(me: State, snapshot: Snapshot): void {
  if (snapshot.next > me.snapshot.next) me.snapshot = snapshot;
  if (me.snapshot.next > me.executed.next) me.executed = me.snapshot;
  for (const slot of listSlots(me.accepted)) if (slot < me.snapshot.next) delete me.accepted[slot];
}

function propose(me: State, slot: number, command: Command | null, node: Node): void {
  me.free = slot + 1;
  node.toEveryone({ type: 'Begin', round: me.promised, slot, command });
}

export const myStore = machine<State, Message>({
  state: () => ({
    promised: 0,
    accepted: {},
    snapshot: EMPTY,
    executed: EMPTY,
    waiting: null,
    free: null,
    chosen: [],
  }),
  stable: ['promised', 'accepted', 'snapshot'],
  on: {
    Call(me, { command }, _, node) {
      const { store } = me.executed;
      if (isApplied(store, command)) return node.send(command.client, toReply(store, command));
      const isRetry = Object.values(me.accepted).some(
        (entry) => entry.command?.client === command.client && entry.command.seq === command.seq,
      );
      if (me.free !== null && me.free >= me.executed.next && !isRetry)
        return propose(me, me.free, command, node);
      promise(me, Math.ceil(me.promised / node.nodes) * node.nodes + node.id + 1);
      me.waiting = command;
      node.broadcast({ type: 'Collect', round: me.promised });
    },
    Collect(me, { round }, from, node) {
      if (round <= me.promised) return;
      promise(me, round);
      node.send(from, { type: 'Last', round, accepted: me.accepted, snapshot: me.snapshot });
    },
    // With three servers, one reply completes a majority.
    Last(me, last, _, node) {
      if (me.waiting === null || last.round !== me.promised) return;
      install(me, last.snapshot);
      const end = Math.max(me.executed.next - 1, ...listSlots(me.accepted), ...listSlots(last.accepted)) + 1;
      for (let slot = me.executed.next; slot < end; slot++) {
        const [own, other] = [me.accepted[slot], last.accepted[slot]];
        const latest = (own?.round ?? 0) > (other?.round ?? 0) ? own : other;
        propose(me, slot, latest?.command ?? null, node);
      }
      propose(me, end, me.waiting, node);
      me.waiting = null;
    },
    Begin(me, { round, slot, command }, from, node) {
      if (round < me.promised) return;
      promise(me, round);
      if (slot >= me.snapshot.next) me.accepted[slot] = { round, command };
      if (from !== node.id) node.send(from, { type: 'Accept', round, slot });
    },
    Accept(me, { round, slot }, _, node) {
      if (me.free === null || round !== me.promised) return;
      me.chosen.push(slot);
      while (me.chosen.includes(me.executed.next)) {
        const command = me.accepted[me.executed.next]?.command ?? null;
        me.executed = { next: me.executed.next + 1, store: execute(me.executed.store, command) };
        if (command !== null) node.send(command.client, toReply(me.executed.store, command));
      }
      me.chosen = me.chosen.filter((one) => one > me.executed.next);
      if (me.executed.next >= me.snapshot.next + SNAPSHOT_INTERVAL)
        node.toEveryone({ type: 'Install', snapshot: me.executed });
    },
    Install(me, { snapshot }) {
      install(me, snapshot);
    },
  },
});
