/*
 * Memoizes local steps for engines that follow one run at a time through `execution.ts`, such as `fuzz` and the
 * shrinker. Unlike `Behaviour` (`local-transitions.ts`), it keeps timer lengths, does not enumerate tosses and has a
 * bounded size. A miss usually calls the handler once, without the checks of `localStep`, so callers spot-check with
 * `verify`.
 *
 * The cache is a graph of objects. Equal local states of a node are one `CachedLocal`, and equal events are one
 * `AddressedEvent`. So a hit is a single look-up by identity, `before.transitions.get(event)`, and its result already
 * holds the objects for the next state and for the messages that the step sends.
 */

import { type Effect, handlerName, type NodeEvent } from '../../model/event.js';
import { CopyingStepper } from '../../model/fast-paths/copying-stepper.js';
import type { DirectStepper } from '../../model/fast-paths/direct-stepper.js';
import { EffectList } from '../../model/fast-paths/effect-list.js';
import {
  createImpurityError,
  findKeyOrderHandlers,
  type Local,
  localStep,
} from '../../model/step/local-step.js';
import type { NodeEnd, System } from '../../model/system.js';
import { firstDifference, type Value } from '../../model/values/value.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { CachePolicy } from './cache-policy.js';
import { initialLocals } from './initial-local-states.js';
import { Interner, serializeLocal } from './interner.js';

/** A local state, with the transitions that are known to leave it. */
export interface CachedLocal extends Local {
  /** Unique within the cache. */
  readonly id: number;
  readonly variant: Variant;
  /** What properties see of the node. */
  readonly end: NodeEnd;
  transitions: Map<AddressedEvent, Transition> | null;
}

/** One system of a cache. */
interface Variant {
  readonly system: System;
  readonly beginning: readonly Local[];
  /** Cached values are shared, so they are frozen. Others are copied, since frozen arrays are slow to read. */
  readonly freezing: DirectStepper | null;
  readonly copying: DirectStepper | null;
  /** The cached states of each node, by their JSON. */
  readonly locals: readonly Interner<CachedLocal>[];
  /** Those of them that are the `beginning`, as far as they have been needed. */
  readonly first: (CachedLocal | null)[];
  /** The start of each node, for runs without caching. */
  readonly starts: (Transition | null)[];
}

export interface Transition {
  readonly after: CachedLocal;
  readonly effects: readonly Effect[];
  /** The event that each effect refers to; null for a toss. */
  readonly targets: readonly (AddressedEvent | null)[];
  /** The kinds of the messages that the node sent itself. */
  readonly selfKinds: readonly EventKind[];
  /** Whether it neither decides nor has effects, as when a node only stores a vote. Most steps do no more. */
  readonly isQuiet: boolean;
}

/** The default of `maxBytes`, and the cost of an entry besides its JSON. */
const MAX_BYTES = 32 << 20;
const ENTRY_BYTES = 400;

/** This many transitions of each kind go through all the checks of `localStep`. */
const CHECKED_TRANSITIONS = 4;

/** Above this miss rate, calling the handlers is faster than caching their results. */
const MAX_MISS_RATE = 0.15;

const NO_KINDS: readonly EventKind[] = [];

export class TransitionCache {
  readonly system: System;
  readonly events: EventTable;
  /** While it is false, every step is computed anew. Change it only between runs. */
  isEnabled = true;
  /** The approximate size in bytes at which the cache is emptied. */
  maxBytes = MAX_BYTES;
  /** The number of steps that were computed. */
  misses = 0;
  /** The event of the last step that was computed, and the state before it. */
  lastEvent: AddressedEvent | null = null;
  lastLocal: CachedLocal | null = null;
  private readonly variants: readonly Variant[];
  private readonly policy = new CachePolicy(MAX_MISS_RATE);
  private readonly sink = new EffectList();
  private last: {
    readonly before: CachedLocal;
    readonly event: AddressedEvent;
    readonly transition: Transition;
  } | null = null;
  private bytes = 0;
  private nextId = 0;

  /**
   * @param checksAll whether every miss goes through all the checks of `localStep`
   * @param variants copies of the system with other inputs or roles, whose nodes may take part in a run. With any, a state
   *   stays valid after a step even while the cache is disabled, so that a caller can try several steps from it.
   * @param showsStates whether the user's properties may read the states
   */
  constructor(system: System, checksAll = false, variants: readonly System[] = [], showsStates = true) {
    this.system = system;
    this.events = new EventTable(system.nodes);
    const { sink } = this;
    this.variants = [system, ...variants].map((one) => {
      const freezing = checksAll ? null : new CopyingStepper(one, sink, 'freeze', showsStates);
      const copying =
        checksAll || variants.length > 0
          ? freezing
          : new CopyingStepper(one, sink, 'copy changes', showsStates);
      return {
        system: one,
        beginning: initialLocals(one),
        freezing,
        copying,
        locals: one.roles.map(() => new Interner()),
        first: one.roles.map(() => null),
        starts: one.roles.map(() => null),
      };
    });
  }

  /** Executes a run with or without caching, whichever has been faster so far. */
  *runWithPolicy<Result extends { readonly steps: number }>(
    run: Generator<number, Result, undefined>,
  ): Generator<number, Result, undefined> {
    const { misses } = this;
    const started = performance.now();
    this.isEnabled = this.policy.isCaching;
    try {
      const result = yield* run;
      this.policy.record(result.steps, this.misses - misses, performance.now() - started);
      return result;
    } finally {
      this.isEnabled = true;
    }
  }

  /** Whether the next call of `runWithPolicy` will cache its steps. */
  get willCache(): boolean {
    return this.policy.isCaching;
  }

  /**
   * Returns the initial local states of a new run. Messages are evicted only here, so equal ones of a run are identical.
   *
   * @param variants the variant of each node, as for `beginNode`
   */
  begin(variants: readonly number[] = []): CachedLocal[] {
    if (ENTRY_BYTES * this.events.count + this.events.characters > this.maxBytes) {
      this.events.evict();
      this.evictLocals();
    }
    return this.system.roles.map((_, node) => this.beginNode(node, variants[node] ?? 0));
  }

  /** Returns the initial state of a node in a variant. Variant 0 is the system itself. */
  beginNode(node: number, index: number): CachedLocal {
    const variant = this.variants[index] as Variant;
    const local = variant.beginning[node] as Local;
    if (!this.isEnabled) return this.create(variant, node, local);
    variant.first[node] ??= this.store(variant, node, local);
    return variant.first[node];
  }

  /** Returns a node's local state with another `state`, which must be frozen and have sorted keys. */
  replaceState(local: CachedLocal, node: number, state: Value): CachedLocal {
    return this.store(local.variant, node, { ...toLocal(local), state });
  }

  /** Addresses a message, which must be frozen and have sorted keys. */
  addressMessage(from: number, to: number, message: Value): AddressedEvent {
    return this.isEnabled
      ? this.events.message(from, to, message)
      : this.events.address(to, { event: 'message', from, message });
  }

  /** @throws ProtocolError if the handler breaks a rule */
  step(before: CachedLocal, event: AddressedEvent): Transition {
    if (!this.isEnabled)
      return this.variants.length > 1 ? this.recall(before, event) : this.compute(before, event);
    before.transitions ??= new Map();
    let transition = before.transitions.get(event);
    if (transition === undefined) {
      transition = copyTransition(this.compute(before, event));
      before.transitions.set(event, transition);
      this.bytes += ENTRY_BYTES;
      if (this.bytes > this.maxBytes) this.evictLocals();
    }
    return transition;
  }

  /**
   * Like `step`, but also takes the step with all checks.
   *
   * @param keyOrder collects the handlers that depend on key order
   * @throws ProtocolError if the handler breaks a rule, or the two results differ
   */
  verify(before: CachedLocal, event: AddressedEvent, keyOrder: Set<string>): Transition {
    const { node, handler } = event.kind;
    const checked = runMuted(() => localStep(before.variant.system, node, toLocal(before), event.event));
    const transition = this.step(before, event);
    const changed =
      firstDifference(toLocal(transition.after), checked.after, 'result') ??
      firstDifference(transition.effects, checked.effects, 'result.effects');
    if (changed !== null) throw createImpurityError(node, handler, changed);
    for (const name of findKeyOrderHandlers(checked)) keyOrder.add(name);
    return transition;
  }

  /** Computes a step, unless it is a start or repeats the last step: a traitor tries a lie on its receiver before telling it. */
  private recall(before: CachedLocal, event: AddressedEvent): Transition {
    if (!before.started && before.up && event.event.event === 'start') {
      const { starts } = before.variant;
      starts[event.kind.node] ??= this.compute(before, event);
      return starts[event.kind.node] as Transition;
    }
    if (this.last?.before !== before || this.last.event !== event)
      this.last = { before, event, transition: this.compute(before, event) };
    return this.last.transition;
  }

  private compute(before: CachedLocal, addressed: AddressedEvent): Transition {
    const { kind, event } = addressed;
    this.lastEvent = addressed;
    this.lastLocal = before;
    const { node } = kind;
    const { variant } = before;
    const direct = this.isEnabled ? variant.freezing : variant.copying;
    this.misses += 1;
    this.sink.discard();
    let after = ++kind.computed > CHECKED_TRANSITIONS ? direct?.take(node, before, event, null) : null;
    let effects: readonly Effect[] = this.sink.effects;
    let selfMessages = direct?.selfMessages as readonly NodeEvent[];
    if (!after) {
      const step = localStep(variant.system, node, toLocal(before), event);
      ({ after, effects } = step);
      selfMessages = step.calls.slice(1).map((call) => call.event);
    }
    const isUnchanged =
      after.state === before.state &&
      after.decisions === before.decisions &&
      after.up === before.up &&
      after.started === before.started;
    return {
      after: isUnchanged ? before : this.store(variant, node, after),
      effects,
      targets: effects.map((effect) => this.findTarget(node, effect)),
      selfKinds:
        selfMessages.length === 0 ? NO_KINDS : selfMessages.map((one) => this.events.address(node, one).kind),
      isQuiet: effects.length === 0 && after.decisions.length === before.decisions.length,
    };
  }

  private findTarget(from: number, effect: Effect): AddressedEvent | null {
    const { events } = this;
    if (effect.action !== 'send') return effect.action === 'toss' ? null : events.timer(from, effect.name);
    return this.addressMessage(from, effect.to, effect.message);
  }

  private store(variant: Variant, node: number, local: Local): CachedLocal {
    if (!this.isEnabled) return this.create(variant, node, local);
    const key = serializeLocal(local);
    return (variant.locals[node] as Interner<CachedLocal>).intern(key, () => {
      Object.freeze(local.decisions);
      this.bytes += ENTRY_BYTES + 2 * key.length;
      return copyLocal(this.create(variant, node, local));
    });
  }

  private create(variant: Variant, node: number, { state, decisions, up, started }: Local): CachedLocal {
    const byzantine = node in variant.system.faults.byzantine;
    const end = { state, decided: decisions[0], decisions, crashed: !up, byzantine };
    return { state, decisions, up, started, id: this.nextId++, variant, end, transitions: null };
  }

  /** This is safe in the middle of a run, where it merely causes misses. */
  private evictLocals(): void {
    for (const { locals, first } of this.variants) {
      for (const known of locals) known.clear();
      first.fill(null);
    }
    this.bytes = 0;
  }
}

const toLocal = ({ state, decisions, up, started }: Local): Local => ({ state, decisions, up, started });

/*
 * The cache keeps copies. Once the objects of an allocation site have all survived, V8 puts its later ones in the old
 * generation (pretenuring), where those of uncached steps would keep their states alive until a full collection.
 */

function copyTransition({ after, effects, targets, selfKinds, isQuiet }: Transition): Transition {
  return { after, effects: effects.map((effect) => ({ ...effect })), targets, selfKinds, isQuiet };
}

function copyLocal(local: CachedLocal): CachedLocal {
  const { state, decisions, up, started, id, variant, end, transitions } = local;
  return { state, decisions, up, started, id, variant, end: { ...end }, transitions };
}

function copyEvent({ kind, event }: AddressedEvent): AddressedEvent {
  return { kind, event: { ...event } };
}

/** The events that one handler of one node receives from one sender. */
export interface EventKind {
  readonly node: number;
  /** The sender, or −1 if the events are not messages. */
  readonly from: number;
  /** The message type, the name of the timer or toss, or '' for a start, a crash or a recovery. */
  readonly name: string;
  readonly handler: string;
  /** Whether such an event was handled or sent since the caller last reset these flags. */
  wasHandled: boolean;
  wasSent: boolean;
  /** The number of transitions computed for such events. */
  computed: number;
}

/** An event at a node. */
export interface AddressedEvent {
  readonly kind: EventKind;
  readonly event: NodeEvent;
}

type Events = Interner<AddressedEvent>;

/** Interns events, so that equal ones are identical, and groups them into kinds. */
class EventTable {
  readonly kinds: EventKind[] = [];
  /** The number of characters in the keys of the interned messages and toss results, and their count. */
  characters = 0;
  count = 0;
  private readonly nodes: number;
  private readonly messageKinds = new Map<string, Map<number, EventKind>>();
  private readonly otherKinds = new Map<string, EventKind>();
  /** By node. Only `faces` and `messages` can grow without bound. */
  private readonly timers: readonly Events[];
  private readonly controls: readonly Events[];
  private readonly faces: readonly Events[];
  /** By the JSON of the message, and then by link. */
  private readonly messages = new Interner<Map<number, AddressedEvent>>();
  /** The copies of a broadcast follow each other, so they share a look-up. */
  private last: { message: Value; size: number; byLink: Map<number, AddressedEvent> } | null = null;

  constructor(nodes: number) {
    this.nodes = nodes;
    const createInterners = (): Events[] => Array.from({ length: nodes }, () => new Interner());
    this.timers = createInterners();
    this.controls = createInterners();
    this.faces = createInterners();
  }

  /** Forgets the messages and toss results. */
  evict(): void {
    for (const events of this.faces) events.clear();
    this.messages.clear();
    this.last = null;
    this.characters = 0;
    this.count = 0;
  }

  control(node: number, event: 'start' | 'crash' | 'recover'): AddressedEvent {
    const known = this.controls[node] as Events;
    return known.intern(event, () => this.add(event.length, node, { event }));
  }

  timer(node: number, name: string): AddressedEvent {
    const known = this.timers[node] as Events;
    return known.intern(name, () => this.add(name.length, node, { event: 'timer', name }));
  }

  /** @param message frozen, with sorted keys */
  message(from: number, to: number, message: Value): AddressedEvent {
    if (this.last?.message !== message) {
      const key = JSON.stringify(message);
      this.last = { message, size: key.length, byLink: this.messages.intern(key, () => new Map()) };
    }
    const { size, byLink } = this.last;
    const link = from * this.nodes + to;
    let event = byLink.get(link);
    if (event === undefined) {
      event = this.add(size, to, { event: 'message', from, message });
      byLink.set(link, event);
    }
    return event;
  }

  face(node: number, name: string, face: number): AddressedEvent {
    const known = this.faces[node] as Events;
    const key = `${face} ${name}`;
    return known.intern(key, () => this.add(key.length, node, { event: 'toss', name, face }));
  }

  /** Addresses an event without interning it. */
  address(node: number, event: NodeEvent): AddressedEvent {
    if (event.event !== 'message') {
      const key = `${node} ${handlerName(event)}`;
      const kind =
        this.otherKinds.get(key) ?? this.addKind(node, -1, 'name' in event ? event.name : '', event);
      this.otherKinds.set(key, kind);
      return { kind, event };
    }
    const { type } = event.message as { readonly type: string };
    const link = event.from * this.nodes + node;
    let kind = this.messageKinds.get(type)?.get(link);
    if (kind === undefined) {
      kind = this.addKind(node, event.from, type, event);
      this.messageKinds.set(type, (this.messageKinds.get(type) ?? new Map()).set(link, kind));
    }
    return { kind, event };
  }

  private add(characters: number, node: number, event: NodeEvent): AddressedEvent {
    this.characters += characters;
    this.count += 1;
    return copyEvent(this.address(node, event));
  }

  private addKind(node: number, from: number, name: string, event: NodeEvent): EventKind {
    const kind = {
      node,
      from,
      name,
      handler: handlerName(event),
      wasHandled: false,
      wasSent: false,
      computed: 0,
    };
    this.kinds.push(kind);
    return kind;
  }
}
