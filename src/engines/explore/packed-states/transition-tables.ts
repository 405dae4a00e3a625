/*
 * Writes the lookup tables through which the WebAssembly loop (`../wasm/`) runs a protocol without calling its
 * handlers. `state-store.ts` and a parallel search create them for each memory. `../wasm/table-layout.ts` describes
 * their bytes.
 *
 * There is a *row* per local state of each node, with an *entry* per event. An entry is computed on first use: the loop
 * calls `fill`, which asks the `Behaviour` for the handler's result. It points to *steps*, one for each outcome of the
 * handler's tosses, which are deltas to add to a packed state.
 *
 * For example, in the layout shown in `bit-layout.ts`, node 1's field begins at bit 2 and message 1's at bit 7. If an
 * event takes node 1 from local state 5 to 6 and sends message 1, the delta is (1 << 2) + (1 << 7). The loop itself
 * removes the event that it delivers.
 */
import type { Local } from '../../../model/step/local-step.js';
import { isReserved } from '../../state-space/fault-rules.js';
import {
  CRASH,
  isMessage,
  type LocalTransition,
  type PendingEvent,
  RECOVER,
  START,
} from '../../state-space/local-transitions.js';
import { SleepSets, type Step } from '../reduction/sleep-sets.js';
import { writeSwapTables } from '../symmetry/swap-tables.js';
import { SymmetricBehaviour } from '../symmetry/symmetric-behaviour.js';
import type { SearchProblem } from '../visited-states.js';
import {
  BY_HOST,
  BY_STRIPS,
  CHANNEL,
  CHANNEL_CACHE_SLOT,
  CHANNEL_CACHE_SLOTS,
  CHECK_ALL,
  CHECK_DECISIONS,
  CHECK_NOTHING,
  COST,
  DECIDED,
  DECIDES,
  EVENT,
  LIE,
  LIVE,
  NEVER,
  NODE,
  OWN,
  SENDS,
  SEVERAL,
  STARTS,
} from '../wasm/table-constants.js';
import type { Field, Layout } from './bit-layout.js';
import { ChannelOperations } from './channel-operations.js';
import type { Overflow } from './field-widths.js';
import { type HostCalls, type Sharing, WasmInstance } from './wasm-instance.js';

/** The events whose entries precede those of pending events in a row. */
const NODE_EVENTS = [RECOVER, CRASH, START];

const CHECK_MODES = { nothing: CHECK_NOTHING, decisions: CHECK_DECISIONS, all: CHECK_ALL };

export class TransitionTables {
  readonly wasm: WasmInstance;
  /** Why the loop had to stop: an overflow, or a handler's error. */
  overflowed: Overflow | undefined;
  failed: { readonly error: unknown } | undefined;

  private readonly problem: SearchProblem;
  readonly layout: Layout;
  /** For each node: the address of row 0, the bytes per row, and its pending events in entry order. */
  private readonly rows: number[] = [];
  private readonly strides: number[] = [];
  private readonly own: readonly number[][];
  /** The offset of each pending event's entry in a row. */
  readonly places: number[] = [];
  private readonly head: number;
  private readonly events: number;
  private readonly isMasking: boolean;
  /** The steps written so far, by address. */
  private readonly steps = new Map<number, Step>();
  private readonly sleepSets: SleepSets | undefined;
  /** The address, capacity and usage of the memory for steps. */
  private readonly free: number;
  private readonly room: number;
  taken = 0;
  /** How many pending events, and how many local states of each node, are registered. */
  private registeredEvents = 0;
  private readonly registeredLocals: number[];
  /** The behaviour's size at the last registration. */
  private size = 0;
  private readonly channelOps: ChannelOperations | undefined;
  /** Adds new local states to the swap tables, if there are any. */
  private readonly updateSwapTables: () => void = () => {};

  /** @param room the bytes reserved for steps */
  constructor(
    problem: SearchProblem,
    layout: Layout,
    room: number,
    calls: Omit<HostCalls, 'fill' | 'overflow' | 'resolveSleep' | 'runChannelOp'>,
    sharing?: Sharing,
  ) {
    this.problem = problem;
    this.layout = layout;
    const { behaviour, reduction } = problem;
    const own: HostCalls = {
      ...calls,
      fill: (entry) => this.fill(entry >>> 0),
      overflow: (step, bit) => this.overflow(step >>> 0, bit),
      resolveSleep: (set, bit) => {
        this.sleepSets?.resolve(set >>> 0, bit);
        // That may have run handlers and found new states or events.
        return this.registerNew();
      },
      runChannelOp: (what, content) => (this.channelOps as ChannelOperations).run(what, content),
    };
    this.wasm = new WasmInstance({ ...layout, setBytes: problem.hasSleepSets ? 2 : 0 }, own, sharing);
    const { wasm } = this;
    const { size } = wasm;
    this.isMasking = reduction !== undefined || behaviour.timers.some((timers) => timers.length > 0);
    this.head = LIVE + (reduction ? 2 * size : 0);
    this.own = behaviour.locals.map(() => []);
    this.registeredLocals = behaviour.locals.map(() => 1);
    this.events = wasm.allocate(EVENT * 8 * size);
    this.setModes();
    this.layOutNodes();
    this.layOutEvents();
    this.layOutFaults();
    if (behaviour.channels) {
      this.channelOps = new ChannelOperations(behaviour.channels, this);
      this.layOutChannels(this.channelOps, behaviour.channels.receivers);
    }
    if (behaviour instanceof SymmetricBehaviour) {
      const hasStrips = layout.strips.length > 0;
      wasm.set('symmetric', hasStrips ? BY_STRIPS : BY_HOST);
      if (hasStrips) this.updateSwapTables = writeSwapTables(behaviour, layout, wasm);
    }
    if (problem.hasSleepSets) this.sleepSets = new SleepSets(behaviour, layout, wasm);
    else wasm.set('sleepSets', wasm.allocate(2 * size));
    this.free = wasm.allocate(room);
    this.room = room;
    this.registerEvents();
    this.registerLocals();
  }

  private setModes(): void {
    const { wasm, problem } = this;
    wasm.set(
      'channelCache',
      wasm.allocate(problem.behaviour.channels ? CHANNEL_CACHE_SLOT * CHANNEL_CACHE_SLOTS : 0),
    );
    wasm.set('masking', Number(this.isMasking));
    wasm.set('reducing', Number(problem.reduction !== undefined));
    wasm.set('checkMode', CHECK_MODES[problem.checkMode]);
  }

  private layOutNodes(): void {
    const { wasm, layout, problem } = this;
    const { pendingEvents } = problem.behaviour;
    const spare = layout.pendingEvents.length - pendingEvents.length;
    const nodes = wasm.allocate(NODE * layout.nodes.length);
    for (const [node, { word, shift, bits }] of layout.nodes.entries()) {
      const events = pendingEvents.filter((one) => one.node === node).length + spare;
      const stride = Math.ceil((this.head + 4 * (NODE_EVENTS.length + events)) / 8) * 8;
      const row = wasm.allocate(stride * 2 ** bits);
      this.strides.push(stride);
      this.rows.push(row);
      wasm.words.set([4 * word, shift, (2 ** bits - 1) | 0, stride, row], (nodes + NODE * node) >> 2);
    }
    this.setRange('nodes', nodes, NODE * layout.nodes.length);
    wasm.set('localsMask', this.mask(layout.nodes));
  }

  private layOutEvents(): void {
    const { wasm, layout, problem } = this;
    const { pendingEvents } = problem.behaviour;
    for (const { word, shift, bits, mask } of layout.pendingEvents) {
      for (let bit = shift; bit < shift + bits; bit++) {
        wasm.words[((this.events + EVENT * (32 * word + bit) + 8) >> 2) + (word & 1)] = mask;
      }
    }
    wasm.set('events', this.events);
    wasm.set('pendingMask', this.mask(layout.pendingEvents));
    const messages = layout.pendingEvents.filter((_, pending) => {
      const event = pendingEvents[pending];
      return event === undefined || isMessage(event);
    });
    wasm.set('messages', this.mask(messages));
  }

  private layOutFaults(): void {
    const { wasm, layout, problem } = this;
    const { rules, starting, lies, behaviour } = problem;
    const [lose, duplicate, crash, recover] = layout.budgets as [Field, Field, Field, Field];
    const always = this.budget(Number.POSITIVE_INFINITY, lose);
    wasm.set('freeBudget', always);
    wasm.set('losses', this.budget(rules.lose, lose));
    wasm.set('duplications', this.budget(rules.duplicate, duplicate));
    this.layOutMoves(
      'starts',
      starting.map((node) => [node, START, always, []]),
    );
    const crashes = this.budget(rules.crash, crash);
    const recoveries = this.budget(rules.recover, recover);
    this.layOutMoves(
      'crashes',
      [
        ...rules.crashing.map(
          (node) =>
            [node, CRASH, isReserved(rules, node) ? always : crashes, behaviour.timers[node] ?? []] as const,
        ),
        ...rules.crashing.map((node) => [node, RECOVER, recoveries, []] as const),
      ].filter(([, event]) => (event === CRASH ? rules.crash : rules.recover) > 0),
    );
    const fields = lies.map((pending) => layout.pendingEvents[pending] as Field);
    const lieTable = wasm.allocate(LIE * fields.length);
    wasm.words.set(
      fields.flatMap(({ word, mask, shift }) => [4 * word, mask, 1 << shift]),
      lieTable >> 2,
    );
    this.setRange('lies', lieTable, LIE * fields.length);
  }

  /** Writes a budget descriptor. An unlimited budget tests a field that is never 0, and subtracts nothing. */
  private budget(times: number, field: Field): number {
    const { wasm, layout } = this;
    const at = wasm.allocate(COST + wasm.size);
    const isEndless = times === Number.POSITIVE_INFINITY;
    const { word, mask, shift } = isEndless ? (layout.nodes[0] as Field) : field;
    wasm.words.set([4 * word, times > 0 ? mask : 0], at >> 2);
    if (!isEndless && times > 0) wasm.words[((at + COST) >> 2) + word] = 1 << shift;
    return at;
  }

  /** Writes the descriptors of starts, or of crashes and recoveries. */
  private layOutMoves(
    name: string,
    moves: readonly (readonly [node: number, event: number, budget: number, timers: readonly number[]])[],
  ): void {
    const { wasm, layout } = this;
    const bytes = OWN + wasm.size;
    const all = wasm.allocate(bytes * moves.length);
    for (const [i, [node, event, budget, timers]] of moves.entries()) {
      const at = (all + bytes * i) >> 2;
      const { words } = wasm;
      words.set([4 * node, this.placeOf(event), budget, 0], at);
      words.fill(-1, at + OWN / 4, at + bytes / 4);
      for (const timer of timers) {
        const { word, mask } = layout.pendingEvents[timer] as Field;
        words[at + OWN / 4 + word] = (words[at + OWN / 4 + word] as number) & ~mask;
      }
    }
    this.setRange(name, all, bytes * moves.length);
  }

  private layOutChannels(channelOps: ChannelOperations, receivers: readonly number[]): void {
    const { wasm, layout } = this;
    const all = wasm.allocate(CHANNEL * layout.channels.length);
    for (const [channel, { word, shift, bits }] of layout.channels.entries()) {
      const mask = (2 ** bits - 1) | 0;
      wasm.words.set(
        [4 * word, shift, mask, 4 * (receivers[channel] as number), ...channelOps.registerChannel(channel)],
        (all + CHANNEL * channel) >> 2,
      );
      channelOps.at[channel] = all + CHANNEL * channel;
    }
    this.setRange('channels', all, CHANNEL * layout.channels.length);
  }

  private setRange(name: string, at: number, bytes: number): void {
    this.wasm.set(name, at);
    this.wasm.set(`${name}End`, at + bytes);
  }

  /** Writes a state-sized mask of the fields, and returns its address. */
  private mask(fields: readonly Field[]): number {
    const { wasm } = this;
    const at = wasm.allocate(wasm.size);
    const { words } = wasm;
    for (const { word, mask } of fields) words[(at >> 2) + word] = (words[(at >> 2) + word] as number) | mask;
    return at;
  }

  /** Returns the row offset of START, CRASH or RECOVER. */
  private placeOf(event: number): number {
    return this.head + 4 * NODE_EVENTS.indexOf(event);
  }

  /** Fills the entries of all transitions that the behaviour has cached. */
  fillCached(): void {
    const { behaviour } = this.problem;
    for (const { node, local, event } of [...behaviour.listCached()]) {
      // A step counts for coverage only once the loop asks for it.
      if (behaviour.changes(node, local, event)?.some((change) => behaviour.isNew(node, change))) continue;
      const place = event < 0 ? this.placeOf(event) : (this.places[event] as number);
      const entry = 4 * this.rowOf(node, local) + place;
      if (this.wasm.words[entry >> 2] === 0) this.fill(entry);
    }
  }

  /** Computes the entry at an address. Returns 0 if the loop has to stop. */
  private fill(entry: number): number {
    const { rows, strides, wasm, head } = this;
    const node = rows.findLastIndex((row) => row <= entry);
    const row = rows[node] as number;
    const stride = strides[node] as number;
    const local = Math.floor((entry - row) / stride);
    const column = (((entry - row) % stride) - head) / 4;
    const event = NODE_EVENTS[column] ?? (this.own[node]?.[column - NODE_EVENTS.length] as number);
    let changes: readonly LocalTransition[] | null;
    try {
      changes = this.problem.behaviour.changes(node, local, event);
    } catch (error) {
      this.failed = { error };
      return 0;
    }
    if (event >= 0 && changes?.length !== 1) this.sleepSets?.markIrregular(event);
    let found = NEVER;
    // The outcomes form a linked list.
    for (const change of changes?.toReversed() ?? []) {
      this.problem.behaviour.record(node, change);
      found = this.add({ node, local, event, change }, found);
      if (found === 0) return 0;
    }
    // Atomic, so that a thread that reads the entry also sees its steps.
    Atomics.store(wasm.words, entry >> 2, found);
    return found;
  }

  /** Writes a step and returns its entry, or 0 on overflow. */
  private add(step: Step, others: number): number {
    const { node, local, change } = step;
    const { wasm, layout, problem, channelOps } = this;
    const { behaviour, reduction } = problem;
    const { size } = wasm;
    if (!this.registerNew()) return 0;
    const copies = new Map<number, number>();
    if (!channelOps) for (const pending of change.sends) copies.set(pending, (copies.get(pending) ?? 0) + 1);
    const tooMany = [...copies].filter(
      ([pending, times]) => times > 2 ** ((layout.pendingEvents[pending] as Field).bits - 1),
    );
    if (tooMany.length > 0)
      return this.reportOverflow({ pendingEvents: tooMany.map(([pending]) => pending) });
    const at = this.allocateStep(4 * size + 8 + (this.isMasking ? 2 * size : 0));
    const sends = channelOps && change.sends.length > 0 ? channelOps.writeSends(change.sends) : 0;
    if (at === 0 || sends === undefined) return 0;

    this.steps.set(at, step);
    const { words, longs } = wasm;
    const put = ({ word, shift }: Field, by: number): void => {
      const long = (at >> 3) + (word >> 1);
      longs[long] = (longs[long] as bigint) + (BigInt(by) << BigInt(shift + 32 * (word & 1)));
    };
    put(layout.nodes[node] as Field, change.next - local);
    for (const [pending, times] of copies) {
      const field = layout.pendingEvents[pending] as Field;
      put(field, times);
      // A field counts as full once its highest bit is set, so one bit test suffices and the addition cannot
      // overflow.
      words[((at + size) >> 2) + field.word] = (words[((at + size) >> 2) + field.word] as number) | field.top;
    }
    words.set([others, sends], (at + 2 * size) >> 2);
    this.sleepSets?.add(at + 2 * size + 8, step);
    if (this.isMasking) {
      words.fill(-1, this.keepMaskOf(at), this.keepMaskOf(at) + size / 4);
      for (const timer of change.stops) this.setEventCount(at, timer, 0);
      for (const timer of change.runs) this.setEventCount(at, timer, 1);
      if (reduction)
        for (let pending = 0; pending < this.registeredEvents; pending++)
          this.dropIfDead(at, node, change, pending);
    }
    const decides = behaviour.locals[node]?.[change.next]?.decisions.length ? DECIDES : 0;
    return at | decides | (others === NEVER ? 0 : SEVERAL) | (sends === 0 ? 0 : SENDS);
  }

  /** Registers new local states and pending events. Returns false if they do not fit the layout. */
  private registerNew(): boolean {
    const { behaviour } = this.problem;
    const { strips, nodes } = this.layout;
    // Strips require local states that mention no other node of the group.
    const stripsFit = strips.length === 0 || behaviour.hasAnonymousLocals;
    if (stripsFit && behaviour.size === this.size) return true;
    // Check every node: with symmetry, a new local state brings its images at other nodes.
    const narrow = nodes.findIndex(
      ({ bits }, node) => (behaviour.locals[node] as Local[]).length > 2 ** bits,
    );
    if (narrow >= 0 || !stripsFit || !this.tryRegisterEvents()) {
      this.reportOverflow(narrow >= 0 ? { node: narrow } : { more: true });
      return false;
    }
    this.registerLocals();
    this.size = behaviour.size;
    return true;
  }

  /** Returns the word address of a step's keep mask. Its set mask follows. */
  private keepMaskOf(step: number): number {
    return (step + 4 * this.wasm.size + 8) >> 2;
  }

  /** Makes a step set a pending event's count to 0 or 1. */
  private setEventCount(step: number, pending: number, to: 0 | 1): void {
    const { words, size } = this.wasm;
    const { word, mask, shift } = this.layout.pendingEvents[pending] as Field;
    const keep = this.keepMaskOf(step) + word;
    const set = keep + size / 4;
    words[keep] = (words[keep] as number) & ~mask;
    words[set] = ((words[set] as number) & ~mask) | (to << shift);
  }

  /** Makes a step remove a pending event that is dead in the node's next local state. */
  private dropIfDead(step: number, node: number, { next }: LocalTransition, pending: number): void {
    const { behaviour, reduction } = this.problem;
    if ((behaviour.pendingEvents[pending] as PendingEvent).node !== node) return;
    if (reduction?.isDead?.(node, next, pending)) this.setEventCount(step, pending, 0);
  }

  /** Allocates bytes for a step or its sends. Returns 0 if there is no room. */
  allocateStep(bytes: number): number {
    const at = this.free + this.taken;
    this.taken += Math.ceil(bytes / 8) * 8;
    return this.taken > this.room ? this.reportOverflow({ steps: true }) : at;
  }

  private registerLocals(): void {
    const { locals } = this.problem.behaviour;
    for (let node = 0; node < locals.length; node++) {
      const end = Math.min((locals[node] as Local[]).length, 2 ** (this.layout.nodes[node] as Field).bits);
      for (let local = this.registeredLocals[node] as number; local < end; local++)
        this.registerLocal(node, local);
      this.registeredLocals[node] = end;
    }
    this.updateSwapTables();
  }

  private registerLocal(node: number, local: number): void {
    const { problem, wasm } = this;
    const { decisions, up, started } = (problem.behaviour.locals[node] as Local[])[local] as Local;
    const row = this.rowOf(node, local);
    wasm.words[row] = (decisions.length > 0 ? DECIDED : 0) | (up && !started ? STARTS : 0);
    if (!problem.reduction) return;
    const live = row + LIVE / 4;
    wasm.words.fill(-1, live, live + wasm.size / 4);
    for (const pending of this.own[node] as number[]) this.maskPending(node, local, pending);
  }

  /** Returns the word address of a row. */
  private rowOf(node: number, local: number): number {
    return ((this.rows[node] as number) + local * (this.strides[node] as number)) >> 2;
  }

  /** Marks in a row whether a pending event is dead, or is a persistent set by itself. */
  private maskPending(node: number, local: number, pending: number): void {
    const { reduction } = this.problem;
    const { words, size } = this.wasm;
    const { word, mask } = this.layout.pendingEvents[pending] as Field;
    const live = this.rowOf(node, local) + LIVE / 4 + word;
    const persistent = live + size / 4;
    if (reduction?.isDead?.(node, local, pending)) words[live] = (words[live] as number) & ~mask;
    else if (reduction?.isPersistent?.(node, local, pending))
      words[persistent] = (words[persistent] as number) | mask;
  }

  /** Registers new messages while spare fields remain. Returns false for a new timer, which needs new tables. */
  private tryRegisterEvents(): boolean {
    const { layout, problem } = this;
    const { pendingEvents } = problem.behaviour;
    if (pendingEvents.length > layout.pendingEvents.length) return false;
    if (!pendingEvents.slice(this.registeredEvents).every(isMessage)) return false;
    this.registerEvents();
    return true;
  }

  private registerEvents(): void {
    const { layout, problem, wasm } = this;
    for (const { node } of problem.behaviour.pendingEvents.slice(this.registeredEvents)) {
      const pending = this.registeredEvents++;
      const own = this.own[node] as number[];
      const place = this.head + 4 * (NODE_EVENTS.length + own.length);
      own.push(pending);
      this.places.push(place);
      const { word, shift, bits } = layout.pendingEvents[pending] as Field;
      for (let bit = shift; bit < shift + bits; bit++) {
        wasm.words.set([4 * node, place], (this.events + EVENT * (32 * word + bit)) >> 2);
      }
      if (problem.reduction) this.maskNewEvent(node, pending);
      this.sleepSets?.register(pending);
    }
  }

  /** Adds a new pending event to the masks of the known rows and steps. */
  private maskNewEvent(node: number, pending: number): void {
    for (let local = 1; local < (this.registeredLocals[node] as number); local++)
      this.maskPending(node, local, pending);
    for (const [at, { node: owner, change }] of this.steps) this.dropIfDead(at, owner, change, pending);
  }

  reportOverflow(why: Overflow): 0 {
    this.overflowed = why;
    return 0;
  }

  private overflow(step: number, bit: number): void {
    const change = this.steps.get(step)?.change;
    const owner = this.layout.pendingEvents.findIndex(
      ({ word, shift, bits }) => bit >= 32 * word + shift && bit < 32 * word + shift + bits,
    );
    this.overflowed = { pendingEvents: change ? [...new Set(change.sends)] : [owner] };
  }
}
