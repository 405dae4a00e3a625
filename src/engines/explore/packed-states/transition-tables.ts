import type { Local } from '../../../model/local-step.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import {
  type Behaviour,
  CRASH,
  type LocalTransition,
  RECOVER,
  START,
} from '../../state-space/local-transitions.js';
import { isMessage, type PendingEvent } from '../../state-space/pending-event.js';
import type { Reduction } from '../reduction/plan-reductions.js';
import { SleepSets, type Step } from '../reduction/sleep-sets.js';
import { writeSwapTables } from '../symmetry/swap-tables.js';
import { SymmetricBehaviour } from '../symmetry/symmetric-behaviour.js';
import type { Field, Layout } from './bit-layout.js';
import { ChannelOperations } from './channel-operations.js';
import type { Overflow } from './field-widths.js';
import { type HostCalls, type Sharing, WasmInstance } from './wasm-instance.js';

/** What a search is about, but for its layout. */
export interface SearchProblem {
  readonly behaviour: Behaviour;
  readonly rules: FaultRules;
  /** The nodes that start within the search. */
  readonly starting: readonly number[];
  /** The messages that Byzantine nodes may send. */
  readonly lies: readonly number[];
  /** What may be left out. */
  readonly reduction: Reduction | undefined;
  /** They need a search that expands every state as it is, with all that can happen in it; and messages that have fields. */
  readonly hasSleepSets: boolean;
  /** Which new states properties have to be asked about: none, those in which a node has decided, or all. */
  readonly asking: 'nothing' | 'decisions' | 'all';
}

// How the tables are laid out in memory: see `src/engines/explore/wasm/tables.ts`, which has these numbers too.
const NODE = 20;
const EVENT = 16;
const CHANNEL = 32;
const LIE = 12;
const [BY_STRIPS, OUTSIDE] = [1, 2];
const [DECIDED, STARTS] = [1, 2];
const [NEVER, DECIDES, SEVERAL, SENDS] = [1, 1, 2, 4];
/** Of a row, the bytes before its masks or entries; and the entries before those of pending events. */
const HEAD = 8;
const ALONE = [RECOVER, CRASH, START];
/** How many turns of channels the loop remembers. */
const TURNS = 1 << 14;

/**
 * What the nodes do, written down for the loop: for each local state of a node a row, with an entry for each event. An
 * entry is worked out when the loop first asks for it. It leads to steps, which are numbers to add to a packed state.
 */
export class TransitionTables {
  readonly machine: WasmInstance;
  /** Why the loop had to stop: for want of room, or by an error of a handler. */
  outgrown: Overflow | undefined;
  failed: { readonly error: unknown } | undefined;

  private readonly subject: SearchProblem;
  private readonly layout: Layout;
  /** For each node: its row of local state 0, the bytes of a row, and its pending events in the order of the entries. */
  private readonly rows: number[] = [];
  private readonly strides: number[] = [];
  private readonly own: readonly number[][];
  /** For each pending event its place in a row. */
  private readonly places: number[] = [];
  private readonly head: number;
  private readonly events: number;
  private readonly isMasking: boolean;
  private readonly steps: { readonly at: number; readonly node: number; readonly change: LocalTransition }[] =
    [];
  private readonly stepAt = new Map<number, LocalTransition>();
  private readonly asleep: SleepSets | undefined;
  /** The memory for steps, and how much of it is taken. */
  private readonly free: number;
  private readonly room: number;
  taken = 0;
  /** How many pending events are known, and how many local states of each node. */
  private known = 0;
  private readonly met: number[];
  /** The size of the behaviour when all of it was last taken in. */
  private size = 0;
  private readonly turns: ChannelOperations | undefined;
  /** Where nodes are interchangeable: takes in what is known of new local states. */
  private readonly learn: () => void = () => {};

  /** @param room how many bytes there are for steps */
  constructor(
    subject: SearchProblem,
    layout: Layout,
    room: number,
    calls: Omit<HostCalls, 'fill' | 'overflow' | 'sleeps' | 'turn'>,
    sharing?: Sharing,
  ) {
    this.subject = subject;
    this.layout = layout;
    const { behaviour, reduction } = subject;
    const own: HostCalls = {
      ...calls,
      fill: (entry) => this.fill(entry >>> 0),
      overflow: (step, bit) => this.overflow(step >>> 0, bit),
      sleeps: (set, bit) => {
        this.asleep?.settle(set >>> 0, bit);
        // That may have called handlers.
        return this.meetNew();
      },
      turn: (what, content) => (this.turns as ChannelOperations).turn(what, content),
    };
    this.machine = new WasmInstance({ ...layout, setBytes: subject.hasSleepSets ? 2 : 0 }, own, sharing);
    const { machine } = this;
    const { size } = machine;
    this.isMasking = reduction !== undefined || behaviour.timers.some((timers) => timers.length > 0);
    this.head = HEAD + (reduction ? 2 * size : 0);
    this.own = behaviour.locals.map(() => []);
    this.met = behaviour.locals.map(() => 1);
    this.events = machine.region(EVENT * 8 * size);
    this.setModes();
    this.layOutNodes();
    this.layOutEvents();
    this.layOutFaults();
    if (behaviour.channels) {
      const column = (pending: number): number => this.places[pending] as number;
      this.turns = new ChannelOperations(
        behaviour.channels,
        layout,
        column,
        (bytes) => this.space(bytes),
        machine,
        (why) => this.refuse(why),
      );
      this.layOutChannels(this.turns);
    }
    if (behaviour instanceof SymmetricBehaviour) {
      const hasStrips = layout.strips.length > 0;
      machine.set('symmetric', hasStrips ? BY_STRIPS : OUTSIDE);
      if (hasStrips) this.learn = writeSwapTables(behaviour, layout, machine);
    }
    if (subject.hasSleepSets) this.asleep = new SleepSets(behaviour, layout, machine);
    else machine.set('sleeping', machine.region(2 * size));
    this.free = machine.region(room);
    this.room = room;
    this.meetPendingEvents();
    this.meetAll();
  }

  private setModes(): void {
    const { machine, subject } = this;
    machine.set('turns', machine.region(subject.behaviour.channels ? 16 * TURNS : 0));
    machine.set('masking', Number(this.isMasking));
    machine.set('reducing', Number(subject.reduction !== undefined));
    machine.set('asking', ['nothing', 'decisions', 'all'].indexOf(subject.asking));
  }

  private layOutNodes(): void {
    const { machine, layout, subject } = this;
    const { pendingEvents } = subject.behaviour;
    const spare = layout.pendingEvents.length - pendingEvents.length;
    const nodes = machine.region(NODE * layout.nodes.length);
    for (const [node, { word, shift, bits }] of layout.nodes.entries()) {
      const events = pendingEvents.filter((one) => one.node === node).length + spare;
      const stride = Math.ceil((this.head + 4 * (ALONE.length + events)) / 8) * 8;
      const row = machine.region(stride * 2 ** bits);
      this.strides.push(stride);
      this.rows.push(row);
      machine.words.set([4 * word, shift, (2 ** bits - 1) | 0, stride, row], (nodes + NODE * node) >> 2);
    }
    this.setRange('nodes', nodes, NODE * layout.nodes.length);
    machine.set('standing', this.mask(layout.nodes));
  }

  private layOutEvents(): void {
    const { machine, layout, subject } = this;
    const { pendingEvents } = subject.behaviour;
    for (const { word, shift, bits, mask } of layout.pendingEvents) {
      for (let bit = shift; bit < shift + bits; bit++) {
        machine.words[((this.events + EVENT * (32 * word + bit) + 8) >> 2) + (word & 1)] = mask;
      }
    }
    machine.set('events', this.events);
    machine.set('happening', this.mask(layout.pendingEvents));
    const messages = layout.pendingEvents.filter((_, pending) => {
      const known = pendingEvents[pending];
      return known === undefined || isMessage(known);
    });
    machine.set('messages', this.mask(messages));
  }

  private layOutFaults(): void {
    const { machine, layout, subject } = this;
    const { rules, starting, lies, behaviour } = subject;
    const [lose, duplicate, crash, recover] = layout.budgets as [Field, Field, Field, Field];
    const always = this.budget(Number.POSITIVE_INFINITY, lose);
    machine.set('nothing', always);
    machine.set('losses', this.budget(rules.lose, lose));
    machine.set('doubles', this.budget(rules.duplicate, duplicate));
    this.layOutMoves(
      'starts',
      starting.map((node) => [node, START, always, []]),
    );
    const crashes = this.budget(rules.crash, crash);
    const recoveries = this.budget(rules.recover, recover);
    this.layOutMoves(
      'crashes',
      [
        ...rules.crashing.map((node) => [node, CRASH, crashes, behaviour.timers[node] ?? []] as const),
        ...rules.crashing.map((node) => [node, RECOVER, recoveries, []] as const),
      ].filter(([, event]) => (event === CRASH ? rules.crash : rules.recover) > 0),
    );
    const fields = lies.map((pending) => layout.pendingEvents[pending] as Field);
    const told = machine.region(LIE * fields.length);
    machine.words.set(
      fields.flatMap(({ word, mask, shift }) => [4 * word, mask, 1 << shift]),
      told >> 2,
    );
    this.setRange('lies', told, LIE * fields.length);
  }

  /** A fault that may happen so often: an endless budget is a field that is never 0, and costs nothing. */
  private budget(times: number, field: Field): number {
    const { machine, layout } = this;
    const at = machine.region(8 + machine.size);
    const isEndless = times === Number.POSITIVE_INFINITY;
    const { word, mask, shift } = isEndless ? (layout.nodes[0] as Field) : field;
    machine.words.set([4 * word, times > 0 ? mask : 0], at >> 2);
    if (!isEndless && times > 0) machine.words[(at >> 2) + 2 + word] = 1 << shift;
    return at;
  }

  /** Moves of nodes by themselves: the node, the event, the budget, and the timers that stop. */
  private layOutMoves(
    name: string,
    moves: readonly (readonly [node: number, event: number, budget: number, timers: readonly number[]])[],
  ): void {
    const { machine, layout } = this;
    const bytes = 16 + machine.size;
    const all = machine.region(bytes * moves.length);
    for (const [i, [node, event, budget, timers]] of moves.entries()) {
      const at = (all + bytes * i) >> 2;
      const { words } = machine;
      words.set([4 * node, this.placeOf(event), budget, 0], at);
      words.fill(-1, at + 4, at + bytes / 4);
      for (const timer of timers) {
        const { word, mask } = layout.pendingEvents[timer] as Field;
        words[at + 4 + word] = (words[at + 4 + word] as number) & ~mask;
      }
    }
    this.setRange(name, all, bytes * moves.length);
  }

  private layOutChannels(turns: ChannelOperations): void {
    const { machine, layout } = this;
    const all = machine.region(CHANNEL * layout.channels.length);
    for (const [channel, { word, shift, bits }] of layout.channels.entries()) {
      const mask = (2 ** bits - 1) | 0;
      machine.words.set(
        [4 * word, shift, mask, 4 * turns.receiver(channel), ...turns.ofChannel(channel)],
        (all + CHANNEL * channel) >> 2,
      );
      turns.at[channel] = all + CHANNEL * channel;
    }
    this.setRange('channels', all, CHANNEL * layout.channels.length);
  }

  private setRange(name: string, at: number, bytes: number): void {
    this.machine.set(name, at);
    this.machine.set(`${name}End`, at + bytes);
  }

  /** The bits of some fields, as a mask for a whole state. */
  private mask(fields: readonly Field[]): number {
    const { machine } = this;
    const at = machine.region(machine.size);
    const { words } = machine;
    for (const { word, mask } of fields) words[(at >> 2) + word] = (words[(at >> 2) + word] as number) | mask;
    return at;
  }

  /** The place of an event that is never pending in a row of its node. */
  private placeOf(event: number): number {
    return this.head + 4 * ALONE.indexOf(event);
  }

  /** Works out all that the behaviour has been asked for before. */
  fillMet(): void {
    const { behaviour } = this.subject;
    for (const { node, local, event } of [...behaviour.met()]) {
      // A step counts for coverage only once the loop asks for it.
      if (behaviour.changes(node, local, event)?.some((change) => behaviour.isNew(node, change))) continue;
      const place = event < 0 ? this.placeOf(event) : (this.places[event] as number);
      const entry = 4 * this.rowOf(node, local) + place;
      if (this.machine.words[entry >> 2] === 0) this.fill(entry);
    }
  }

  /** Works out the entry at an address; 0 where the loop has to stop. */
  private fill(entry: number): number {
    const { rows, strides, machine, head } = this;
    const node = rows.findLastIndex((row) => row <= entry);
    const [row, stride] = [rows[node] as number, strides[node] as number];
    const local = Math.floor((entry - row) / stride);
    const column = (((entry - row) % stride) - head) / 4;
    const event = ALONE[column] ?? (this.own[node]?.[column - ALONE.length] as number);
    let changes: readonly LocalTransition[] | null;
    try {
      changes = this.subject.behaviour.changes(node, local, event);
    } catch (error) {
      this.failed = { error };
      return 0;
    }
    if (event >= 0 && changes?.length !== 1) this.asleep?.vary(event);
    let found = NEVER;
    // Each outcome leads to the next one.
    for (const change of changes?.toReversed() ?? []) {
      this.subject.behaviour.record(node, change);
      found = this.add({ node, local, event, change }, found);
      if (found === 0) return 0;
    }
    // Another thread that reads this entry also sees the steps that it leads to.
    Atomics.store(machine.words, entry >> 2, found);
    return found;
  }

  /** Writes down a step, and returns its entry; 0 where something has no room. */
  private add(step: Step, others: number): number {
    const { node, local, change } = step;
    const { machine, layout, subject, turns } = this;
    const { behaviour, reduction } = subject;
    const { size } = machine;
    if (!this.meetNew()) return 0;
    const copies = new Map<number, number>();
    if (!turns) for (const pending of change.sends) copies.set(pending, (copies.get(pending) ?? 0) + 1);
    const many = [...copies].filter(
      ([pending, times]) => times > 2 ** ((layout.pendingEvents[pending] as Field).bits - 1),
    );
    if (many.length > 0) return this.refuse({ pendingEvents: many.map(([pending]) => pending) });
    const at = this.space(4 * size + 8 + (this.isMasking ? 2 * size : 0));
    const sends = turns && change.sends.length > 0 ? turns.sending(change.sends) : 0;
    if (at === 0 || sends === undefined) return 0;

    this.steps.push({ at, node, change });
    this.stepAt.set(at, change);
    const { words, longs } = machine;
    const put = ({ word, shift }: Field, by: number): void => {
      const long = (at >> 3) + (word >> 1);
      longs[long] = (longs[long] as bigint) + (BigInt(by) << BigInt(shift + 32 * (word & 1)));
    };
    put(layout.nodes[node] as Field, change.next - local);
    for (const [pending, times] of copies) {
      const field = layout.pendingEvents[pending] as Field;
      put(field, times);
      // A field counts as full when its highest bit is set. So one bit tells, and the other half is room for what is added.
      words[((at + size) >> 2) + field.word] = (words[((at + size) >> 2) + field.word] as number) | field.top;
    }
    words.set([others, sends], (at + 2 * size) >> 2);
    this.asleep?.add(at + 2 * size + 8, step);
    if (this.isMasking) {
      words.fill(-1, this.keepOf(at), this.keepOf(at) + size / 4);
      for (const timer of change.stops) this.mend(at, timer, 0);
      for (const timer of change.runs) this.mend(at, timer, 1);
      if (reduction)
        for (let pending = 0; pending < this.known; pending++) this.bury(at, node, change, pending);
    }
    const decides = behaviour.locals[node]?.[change.next]?.decisions.length ? DECIDES : 0;
    return at | decides | (others === NEVER ? 0 : SEVERAL) | (sends === 0 ? 0 : SENDS);
  }

  /** Takes in the local states and pending events that are new; false where the layout has no room for them. */
  private meetNew(): boolean {
    const { behaviour } = this.subject;
    const { strips, nodes } = this.layout;
    // Strips need local states that name no other node of the group.
    const stripsFit = strips.length === 0 || behaviour.alike;
    if (stripsFit && behaviour.size === this.size) return true;
    // All nodes are checked: where some are interchangeable, a new local state comes with its images at others.
    const narrow = nodes.findIndex(
      ({ bits }, node) => (behaviour.locals[node] as Local[]).length > 2 ** bits,
    );
    if (narrow >= 0 || !stripsFit || !this.knowsPending()) {
      this.refuse(narrow >= 0 ? { node: narrow } : { more: true });
      return false;
    }
    this.meetAll();
    this.size = behaviour.size;
    return true;
  }

  /** Where a step's mask of bits to keep begins, in words; that of bits to set follows. */
  private keepOf(step: number): number {
    return (step + 4 * this.machine.size + 8) >> 2;
  }

  /** Lets a step set a pending event to 0 or 1. */
  private mend(step: number, pending: number, to: 0 | 1): void {
    const { words, size } = this.machine;
    const { word, mask, shift } = this.layout.pendingEvents[pending] as Field;
    const keep = this.keepOf(step) + word;
    const set = keep + size / 4;
    words[keep] = (words[keep] as number) & ~mask;
    words[set] = ((words[set] as number) & ~mask) | (to << shift);
  }

  /** Lets a step remove a pending event that is dead in the node's next local state. */
  private bury(step: number, node: number, { next }: LocalTransition, pending: number): void {
    const { behaviour, reduction } = this.subject;
    if ((behaviour.pendingEvents[pending] as PendingEvent).node !== node) return;
    if (reduction?.isDead?.(node, next, pending)) this.mend(step, pending, 0);
  }

  /** So many bytes for a step, or for what it sends; 0 where there are none. */
  private space(bytes: number): number {
    const at = this.free + this.taken;
    this.taken += Math.ceil(bytes / 8) * 8;
    return this.taken > this.room ? this.refuse({ steps: true }) : at;
  }

  /** Takes in the local states that are new. */
  private meetAll(): void {
    const { locals } = this.subject.behaviour;
    for (let node = 0; node < locals.length; node++) {
      const end = Math.min((locals[node] as Local[]).length, 2 ** (this.layout.nodes[node] as Field).bits);
      for (let local = this.met[node] as number; local < end; local++) this.meetLocal(node, local);
      this.met[node] = end;
    }
    this.learn();
  }

  private meetLocal(node: number, local: number): void {
    const { subject, machine } = this;
    const { decisions, up, started } = (subject.behaviour.locals[node] as Local[])[local] as Local;
    const row = this.rowOf(node, local);
    machine.words[row] = (decisions.length > 0 ? DECIDED : 0) | (up && !started ? STARTS : 0);
    if (!subject.reduction) return;
    const live = row + HEAD / 4;
    machine.words.fill(-1, live, live + machine.size / 4);
    for (const pending of this.own[node] as number[]) this.maskPending(node, local, pending);
  }

  /** Where a row begins, in words. */
  private rowOf(node: number, local: number): number {
    return ((this.rows[node] as number) + local * (this.strides[node] as number)) >> 2;
  }

  /** Notes in a row whether a pending event no longer matters, or is enough. */
  private maskPending(node: number, local: number, pending: number): void {
    const { reduction } = this.subject;
    const { words, size } = this.machine;
    const { word, mask } = this.layout.pendingEvents[pending] as Field;
    const live = this.rowOf(node, local) + HEAD / 4 + word;
    const enough = live + size / 4;
    if (reduction?.isDead?.(node, local, pending)) words[live] = (words[live] as number) & ~mask;
    else if (reduction?.isEnough?.(node, local, pending)) words[enough] = (words[enough] as number) | mask;
  }

  /** Takes in new messages, as long as there are fields for them; false for a new timer, which needs new tables. */
  private knowsPending(): boolean {
    const { layout, subject } = this;
    const { pendingEvents } = subject.behaviour;
    if (pendingEvents.length > layout.pendingEvents.length) return false;
    if (!pendingEvents.slice(this.known).every(isMessage)) return false;
    this.meetPendingEvents();
    return true;
  }

  private meetPendingEvents(): void {
    const { layout, subject, machine } = this;
    for (const { node } of subject.behaviour.pendingEvents.slice(this.known)) {
      const pending = this.known++;
      const own = this.own[node] as number[];
      const place = this.head + 4 * (ALONE.length + own.length);
      own.push(pending);
      this.places.push(place);
      const { word, shift, bits } = layout.pendingEvents[pending] as Field;
      for (let bit = shift; bit < shift + bits; bit++) {
        machine.words.set([4 * node, place], (this.events + EVENT * (32 * word + bit)) >> 2);
      }
      if (subject.reduction) this.meetPending(node, pending);
      this.asleep?.meet(pending);
    }
  }

  /** Adds a new pending event to the masks of the known rows and steps. */
  private meetPending(node: number, pending: number): void {
    for (let local = 1; local < (this.met[node] as number); local++) this.maskPending(node, local, pending);
    for (const { at, node: whose, change } of this.steps) this.bury(at, whose, change, pending);
  }

  private refuse(why: Overflow): 0 {
    this.outgrown = why;
    return 0;
  }

  private overflow(step: number, bit: number): void {
    const change = this.stepAt.get(step);
    const owner = this.layout.pendingEvents.findIndex(
      ({ word, shift, bits }) => bit >= 32 * word + shift && bit < 32 * word + shift + bits,
    );
    this.outgrown = { pendingEvents: change ? [...new Set(change.sends)] : [owner] };
  }
}
