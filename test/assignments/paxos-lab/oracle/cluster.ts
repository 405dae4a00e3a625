/* A small simulator for the oracles. It calls a role's handlers itself, and uses none of the library's engines. */
import type { Action, AnyRole, Delay } from 'quorumlab';
import seedrandom from 'seedrandom';

type Event =
  | { kind: 'start' | 'recover' }
  | { kind: 'on'; from: number; message: { type: string } }
  | { kind: 'timer'; name: string }
  | { kind: 'toss'; name: string; face: number };

export interface Packet {
  readonly from: number;
  readonly to: number;
  readonly event: Event & { kind: 'on' };
}

interface State {
  readonly value: unknown;
  /** The steps that have been computed from this state, with the event that each action causes. */
  readonly steps: Map<Event, { next: State; actions: (Action & { event: Event })[] }>;
}

/** What the runs of one role at one size share: random numbers, and the results of handlers, which are pure. */
export class World {
  readonly random = seedrandom.alea('oracle');
  readonly ids: number[];
  private readonly role: AnyRole;
  private readonly interned = new Map<string, unknown>();

  constructor(role: AnyRole, nodes: number) {
    this.role = role;
    this.ids = [...Array(nodes).keys()];
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)]!;
  }

  pickSome(count: number, from = this.ids): number[] {
    const rest = [...from];
    while (rest.length > count) rest.splice(Math.floor(this.random() * rest.length), 1);
    return rest;
  }

  intern<const Item>(item: Item): Item {
    const key = JSON.stringify(item);
    if (!this.interned.has(key)) {
      requirePlainData(item);
      this.interned.set(key, item);
    }
    return this.interned.get(key) as Item;
  }

  getState(id: number, value: unknown): State {
    return this.intern({ id, value, steps: new Map() });
  }

  step(id: number, state: State, event: Event) {
    if (!state.steps.has(event)) {
      const [next, ...actions] = [this.callHandler(id, state.value, event)].flat() as [
        object,
        ...Action<{ type: string }>[],
      ];
      if ('action' in next) throw new Error('A handler returns no state.');
      const findEvent = (action: (typeof actions)[number]): Event =>
        'message' in action ? this.intern({ kind: 'on', from: id, message: action.message }) : event;
      state.steps.set(event, {
        next: this.getState(id, next),
        actions: actions.map((action) => ({ ...action, event: findEvent(action) })),
      });
    }
    return state.steps.get(event)!;
  }

  private callHandler(id: number, me: unknown, event: Event): unknown {
    const { start, on, timer, toss, stable, recover } = this.role;
    const self = { id, nodes: this.ids.length, input: null };
    if (event.kind === 'on') {
      const handler = on?.[event.message.type];
      return handler ? handler(me, event.message, event.from, self) : me;
    }
    if (event.kind === 'timer') return timer![event.name]!(me, self);
    if (event.kind === 'toss') return toss![event.name]!(me, event.face, self);
    return event.kind === 'recover' && recover ? recover((stable?.(me) ?? null) as never, self) : start(self);
  }
}

function requirePlainData(value: unknown): void {
  if (value === undefined || (typeof value === 'number' && !Number.isFinite(value)))
    throw new Error(`A state or message contains ${value}.`);
  if (typeof value === 'object' && value !== null)
    for (const part of Array.isArray(value) ? value : Object.values(value)) requirePlainData(part);
}

export interface Observer {
  readonly onDecision?: (value: unknown) => void;
  /** Receives the messages to nodes outside the cluster. */
  readonly onReply?: (client: number, message: never) => void;
}

interface Disorder {
  /** Lets a client contact a node. */
  readonly prompt: (id: number) => void;
  readonly restarts: boolean;
  readonly duplicates?: boolean;
  readonly epochs: number;
}

interface Healing {
  readonly isDone: () => boolean;
  readonly delays: readonly [low: number, high: number];
  readonly client?: { readonly every: number; readonly act: () => void };
  /** Messages that are sent before this time are lost. */
  readonly outage?: number;
}

const MAX_EVENTS = 20_000;

/** One run. */
export class Cluster {
  readonly decided = new Set<number>();
  up: number[];
  inFlight: Packet[] = [];
  now = 0;
  private readonly delivered: Packet[] = [];
  private readonly states: State[];
  private readonly arrivals: { time: number; act: () => void }[] = [];
  private readonly deadlines: Map<string, number>[];
  private readonly world: World;
  private readonly observer: Observer;

  constructor(world: World, observer: Observer) {
    this.world = world;
    this.observer = observer;
    this.up = world.ids;
    this.states = world.ids.map((id) => world.getState(id, null));
    this.deadlines = world.ids.map(() => new Map());
    for (const id of world.ids) this.handle(id, world.intern({ kind: 'start' }));
  }

  /** Delivers a client's message. */
  submit<Message extends { type: string }>(from: number, to: number, message: Message): void {
    const event = this.world.intern({ kind: 'on', from, message });
    if (from !== to) this.delivered.push({ from, to, event });
    this.handle(to, event);
  }

  /** Takes random steps within changing groups of nodes. Timers ignore their lengths, and any old message may return. */
  disturb({ prompt, restarts, duplicates = true, epochs }: Disorder): void {
    const { world } = this;
    const chance = (probability: number): boolean => world.random() < probability;
    const [restart, repeat, hurry] = [
      world.pick([0, 0.4]),
      world.pick([0, 0.1, 0.3]),
      world.pick([0.3, 0.9]),
    ];
    for (let epoch = 0; epoch < epochs; epoch++) {
      const group = world.pickSome(Math.floor(world.ids.length / 2) + world.pick([1, 1, 1, 1, 1, 0, 2]));
      const isWithin = ({ from, to }: Packet): boolean => group.includes(to) && group.includes(from);
      const wake = (id = world.pick(group)): void => {
        const names = [...this.deadlines[id]!.keys()];
        if (names.length > 0 && chance(0.7)) this.fire(id, world.pick(names));
        else prompt(id);
      };
      if (chance(0.5)) wake();
      for (let steps = world.pick([1, 2, 2, 3, 4, 6]) * Math.max(1, group.length - 1); steps > 0; steps--) {
        const old =
          duplicates && chance(repeat) && world.pick(this.delivered.filter(({ to }) => group.includes(to)));
        if (old) this.handle(old.to, old.event);
        const due = this.inFlight.filter(isWithin);
        const packet = chance(hurry) ? due.at(-1) : world.pick(due);
        if (packet === undefined) wake();
        else {
          this.delivered.push(...this.inFlight.splice(this.inFlight.indexOf(packet), 1));
          this.handle(packet.to, packet.event);
        }
      }
      if (restarts && chance(restart)) this.restart(world.pick(group));
    }
  }

  restart(id: number): void {
    this.deadlines[id]!.clear();
    this.handle(id, this.world.intern({ kind: 'recover' }));
  }

  getState(id: number): unknown {
    return this.states[id]!.value;
  }

  /** Loses none, some or all of the messages in flight. */
  loseMessages(): void {
    const share = this.world.pick([0, 0.5, 1]);
    this.inFlight = this.inFlight.filter(() => this.world.random() >= share);
  }

  /** Runs in time, and returns whether the goal is reached within a number of events. */
  heal({ isDone, delays: [low, high], client, outage = 0 }: Healing, events = MAX_EVENTS): boolean {
    const { arrivals } = this;
    const plan = (time: number, act: () => void): void => {
      arrivals.splice(arrivals.findLastIndex((one) => one.time <= time) + 1, 0, { time, act });
    };
    const repeat = (): void => {
      client?.act();
      if (client) plan(this.now + client.every, repeat);
    };
    repeat();
    for (let event = 0; event < events && !isDone(); event++) {
      for (const packet of this.inFlight.splice(0))
        if (this.now >= outage)
          plan(this.now + this.draw({ law: 'uniform', low, high }), () =>
            this.handle(packet.to, packet.event),
          );
      let next = arrivals[0];
      for (const id of this.up)
        for (const [name, time] of this.deadlines[id]!)
          if (next === undefined || time < next.time) next = { time, act: () => this.fire(id, name) };
      if (next === undefined) break;
      if (next === arrivals[0]) arrivals.shift();
      this.now = next.time;
      next.act();
    }
    return isDone();
  }

  private draw(delay: number | Delay): number {
    if (typeof delay === 'number' && delay >= 0) return delay;
    if (typeof delay === 'number' || delay.law !== 'uniform')
      throw new Error('A delay is negative or not uniform.');
    return delay.low + this.world.random() * (delay.high - delay.low);
  }

  private fire(id: number, name: string): void {
    this.deadlines[id]!.delete(name);
    this.handle(id, this.world.intern({ kind: 'timer', name }));
  }

  private handle(id: number, first: Event): void {
    if (!this.up.includes(id)) return;
    const { world, observer } = this;
    const events = [first];
    const send = (to: number, event: Packet['event']): void => {
      if (to === id) events.push(event);
      else if (to in world.ids) this.inFlight.push({ from: id, to, event });
      else observer.onReply!(to, event.message as never);
    };
    for (const event of events) {
      if (events.length > 1000) throw new Error('A node keeps sending itself messages.');
      const { next, actions } = world.step(id, this.states[id]!, event);
      this.states[id] = next;
      for (const action of actions) {
        const arrival = action.event as Packet['event'];
        switch (action.action) {
          case 'send':
            send(action.to, arrival);
            break;
          case 'broadcast':
            for (const to of world.ids) if (to !== id) send(to, arrival);
            break;
          case 'setTimer':
            this.deadlines[id]!.set(action.name, this.now + this.draw(action.delay));
            break;
          case 'cancelTimer':
            this.deadlines[id]!.delete(action.name);
            break;
          case 'toss':
            events.push(
              world.intern({
                kind: 'toss',
                name: action.name,
                face: Math.floor(world.random() * action.sides),
              }),
            );
            break;
          case 'decide':
            this.decided.add(id);
            observer.onDecision?.(action.value);
            break;
          default:
            throw new Error(`The oracle does not support the action ${action.action}.`);
        }
      }
    }
  }
}
