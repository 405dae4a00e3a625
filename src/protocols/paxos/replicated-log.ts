import { type Action, send } from '../../model/actions.js';
import { normalizeStep, type Role, role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/value.js';
import { checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { resolveAliases } from '../../util/option-aliases.js';
import {
  type PaxosNode,
  type PaxosNodeMessage,
  type PaxosNodeOptions,
  Propose,
  ProposeFirst,
  paxosNode,
} from './paxos-node.js';

/*
 * A log that all nodes agree on (L. Lamport, "Paxos made simple" (2001), section 3): a row of slots, and a Paxos of its
 * own decides what stands in each. What the nodes do with the entries, in the order of the log, is the business of
 * other roles beside this one, which a node plays `together` with it.
 */

/** What a node tells itself when it wants something in the log. */
export interface AppendMessage {
  readonly type: 'Append';
  readonly command: Value;
}

/** What the log tells its own node, of one slot after the other: this is what stands there. */
export interface EntryMessage {
  readonly type: 'Entry';
  /** From 0. */
  readonly slot: number;
  readonly command: Value;
  /** The node that wanted it there. */
  readonly by: number;
}

/** A message of the Paxos that decides about a slot. */
export type SlotMessage = PaxosNodeMessage & { readonly slot: number };

export type LogMessage = AppendMessage | EntryMessage | SlotMessage;

/**
 * Asks a node to put a command into the log. A role beside the log sends it to its own node.
 *
 * @param command plain data
 * @example
 * Append('x = 1')   // { type: 'Append', command: 'x = 1' }
 */
export const Append = (command: Value): AppendMessage => ({ type: 'Append', command });

/** A command as it stands in the log: whose it is, and the how manyth of that node. No two are the same. */
export interface Entry {
  readonly by: number;
  readonly number: number;
  readonly command: Value;
}

export interface ReplicatedLogOptions extends PaxosNodeOptions {
  /**
   * Whether the node whose command stands in a slot may propose in the next one without asking first, in a round 0 that
   * nobody else has. As long as one node alone appends, it leads all the time, and saves Collect and Last. Default: false.
   */
  readonly steady?: boolean;
}

/** A node's part in the log. */
export interface ReplicatedLog {
  /** What it knows of the log, from its beginning, without a gap. */
  readonly entries: readonly Entry[];
  /** Where it stands in the Paxos of each later slot: of the first that it knows nothing of, the next, and so on. */
  readonly open: readonly PaxosNode[];
  /** Its own commands that are not in the log yet, the oldest first. */
  readonly waiting: readonly Entry[];
  /** How many commands it was asked to put there. */
  readonly asked: number;
}

/**
 * A log that all nodes agree on, whoever appends to it, as long as more than half of them can talk to each other. A node
 * may know less of it than another one, but never anything else.
 *
 * Source: L. Lamport, "Paxos made simple" (2001), section 3, whose leader asks for many slots at once, and then serves them
 * without asking. With `steady` it need not ask at all.
 *
 * @param options as of `paxosNode`: `timeout` in ms, `backoff`, and `rounds` that a node leads for each slot, at most; and
 *   `steady`, whether it goes on without Collect
 * @throws ArgumentError for a number out of range
 * @example
 * const clerk = role<{ read: Value[] }, LogMessage>({
 *   start: (self) => [{ read: [] }, send(self.id, Append(`from ${self.id}`))],
 *   on: { Entry: (me, { command }) => ({ read: [...me.read, command] }) },
 * });
 * const member = together({ clerk, log: replicatedLog({ timeout: 6 }) });
 * const { end } = run(system({ nodes: 3, role: member }));
 * const read = end.nodes.map(({ state }) => (state as { clerk: { read: Value[] } }).clerk.read);
 * read[0]?.length                  // 3
 * new Set(read.map(String)).size   // 1: all three read the same
 */
export function replicatedLog(options: ReplicatedLogOptions): Role<ReplicatedLog, LogMessage> {
  const given = resolveAliases('replicatedLog', options, { patience: 'timeout' });
  checkOptionNames('replicatedLog', given, ['timeout', 'backoff', 'rounds', 'steady']);
  const { steady = false, ...ofPaxosNode } = given;
  if (typeof steady !== 'boolean') {
    throw new ArgumentError(`steady of replicatedLog must be true or false, but is ${formatValue(steady)}.`);
  }
  const paxos = paxosNode(ofPaxosNode);
  const untouched = normalizeStep(paxos.start({ id: 0, nodes: 1, input: null }))[0];

  /** The Paxos of an open slot goes on; what it says goes out with the number of the slot. */
  const goOn = (me: ReplicatedLog, place: number, step: Step<PaxosNode, PaxosNodeMessage>, self: Self) => {
    const [state, ...actions] = normalizeStep(step);
    const slot = me.entries.length + place;
    const open = Array.from({ length: Math.max(me.open.length, place + 1) }, (_, i) =>
      i === place ? state : (me.open[i] ?? untouched),
    );
    const said = actions.flatMap((action): Action<LogMessage>[] => {
      if (action.action === 'decide') return [];
      // It leads in the first open slot only, so that is whose timer it is.
      if (action.action === 'cancelTimer') return place === 0 ? [action] : [];
      return 'message' in action ? [{ ...action, message: { ...action.message, slot } }] : [action];
    });
    const [after, ...told] = readOn({ ...me, open }, self);
    return [after, ...said, ...told] as const;
  };

  /** Reads what is decided, as far as there is no gap, and goes for the next slot if it has something to put there. */
  const readOn = (me: ReplicatedLog, self: Self) => {
    const decided = me.open.map(({ leader }) => leader.decided as Entry | null);
    const read = [...decided, null].indexOf(null);
    const next = decided.slice(0, read) as Entry[];
    const entries = [...me.entries, ...next];
    const waiting = me.waiting.filter((mine) => !next.some((one) => isSame(one, mine)));
    const after = { ...me, entries, open: me.open.slice(read), waiting };
    // Where a later slot is decided, it has missed what stands here. To lead a round is to find out; what it proposes
    // itself is not taken, as nobody goes for a slot before all below it are decided.
    const isBehind = decided.slice(read).some((one) => one !== null);
    const entry = waiting[0] ?? (isBehind ? { by: self.id, number: -1, command: null } : null);
    const { acceptor, leader } = after.open[0] ?? untouched;
    const isLeading = leader.wants !== null;
    // There is one such node, as there is one entry before this. If it has proposed already, its own acceptor knows.
    const isFirst =
      steady && entries.at(-1)?.by === self.id && acceptor.promised === 0 && acceptor.accepted === null;
    const propose = isFirst ? ProposeFirst : Propose;
    return [
      after,
      ...entriesToldFrom(me.entries.length, entries, self),
      ...(entry === null || isLeading
        ? []
        : [send<LogMessage>(self.id, { ...propose({ ...entry }), slot: entries.length })]),
    ] as const;
  };

  const inSlot =
    (type: string, handler: Handler) =>
    (me: ReplicatedLog, message: SlotMessage, from: number, self: Self) => {
      const place = message.slot - me.entries.length;
      if (place >= 0) return goOn(me, place, handler(me.open[place] ?? untouched, message, from, self), self);
      // Somebody who asks about what is decided has missed it.
      const value = me.entries[message.slot] as unknown as Value;
      return type === 'Collect' || type === 'Begin'
        ? ([me, send(from, { type: 'Success', value, slot: message.slot })] as const)
        : me;
    };
  const ofPaxos = Object.entries(paxos.on as { readonly [type: string]: Handler });

  return role<ReplicatedLog, LogMessage>({
    start: () => ({ entries: [], open: [], waiting: [], asked: 0 }),
    on: {
      ...(Object.fromEntries(ofPaxos.map(([type, handler]) => [type, inSlot(type, handler)])) as object),
      // Reading the log is optional for the node's other roles.
      Entry: (me) => me,
      Append: (me, { command }, _, self) => {
        const mine = { by: self.id, number: me.asked, command };
        return readOn({ ...me, asked: me.asked + 1, waiting: [...me.waiting, mine] }, self);
      },
    },
    timer: {
      'next round': (me, self) => {
        const first = me.open[0] ?? untouched;
        return goOn(me, 0, paxos.timer?.['next round']?.(first, self) ?? first, self);
      },
    },
    toss: {
      'back-off': (me, face, self) => {
        const first = me.open[0] ?? untouched;
        return goOn(me, 0, paxos.toss?.['back-off']?.(first, face, self) ?? first, self);
      },
    },
    stable: (me) => ({ ...me, open: me.open.map((slot) => paxos.stable?.(slot)) }),
    // Its node hears the log anew, from the beginning.
    recover: (kept: ReplicatedLog, self) => {
      const [after, ...told] = readOn(kept, self);
      return [after, ...entriesToldFrom(0, kept.entries, self), ...told];
    },
  });
}

type Handler = (
  me: PaxosNode,
  message: SlotMessage,
  from: number,
  self: Self,
) => Step<PaxosNode, PaxosNodeMessage>;

const isSame = (a: Entry, b: Entry) => a.by === b.by && a.number === b.number;

/** A node tells itself what stands in the log, from a slot on. */
const entriesToldFrom = (first: number, entries: readonly Entry[], { id }: Self) =>
  entries
    .map(({ by, command }, slot) => send<LogMessage>(id, { type: 'Entry', slot, command, by }))
    .slice(first);
