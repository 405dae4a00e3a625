/*
 * Runs the handlers of machines on their states in place, as a hand-written event loop would. A trial never goes back, so it
 * needs no old states. Nothing here explains a mistake: anything unusual abandons the trial, which the checked path then repeats.
 */
import { setInFastPath } from '../util/mute-console.js';
import { type Action, lastAction } from './actions.js';
import type { NodeEvent } from './event.js';
import { type Local, MAX_SELF_MESSAGES } from './local-step.js';
import { DirectStepper, type EffectSink, type HandlerTable } from './local-step-fast-path.js';
import { type Fields, isObject } from './machine-data.js';
import { CONTEXT_SIZE, type Context, createState } from './machine-step.js';
import type { PlainMachine } from './plain-machines.js';
import type { Self } from './role.js';
import { abandonTrial, checkPrimitive, countUnsortedObjects, KeySorter, SortingCopier, sortEntries } from './sorted-copy.js';
import { ActionCounter, chargeHeap, countCopiedValues, guardArrays, MAX_ENTRIES, runningHandler } from './step-limits.js';
import type { System } from './system.js';
import { deepEqual, type Value } from './value.js';

export interface MessageSink extends EffectSink {
  /** @param copier given if one receiver may have the message itself. It copies the message for any others. */
  send(from: number, to: number, message: Value, copier?: SortingCopier): void;
}

/** A machine at one node, in the current trial. */
interface Instance {
  readonly machine: PlainMachine;
  readonly states: SortingCopier;
  me: Fields;
  node: Context<unknown>;
  /** The number of fields of `me` when they were last sorted. */
  fieldCount: number;
  /** Those of the machine's `unsortedFields` that are still small enough to be sorted after every step. */
  sortedFields: string[];
}

type Methods = Omit<Context<unknown>, keyof Self>;

/** A larger field keeps its keys in the order of their insertion, so that the cost of a step does not grow with the state. */
const MAX_SORTED_ENTRIES = 24;

/** What a step is assumed to allocate, in values. */
const STEP_SIZE = 32;

const START: NodeEvent = { event: 'start' };

/** Steps the machines of a system in place. Its other nodes take the usual fast path. */
export class InPlaceStepper extends DirectStepper {
  /** By node; null for one that is no machine. */
  private readonly instances: readonly (readonly Instance[] | null)[];
  private readonly methods: readonly Methods[];
  /** The copy that `readState` has made of each node since its last step, or null. */
  private readonly snapshots: Value[];
  private readonly constants: ReadonlySet<object>;
  private readonly copiers = new Map<unknown, SortingCopier>();
  private readonly frozenValues = new SortingCopier(true);
  private readonly sorter = new KeySorter();
  private readonly counter = new ActionCounter(0, '');
  /** The decisions of the node that is running. */
  private decisions: readonly Value[] = [];
  /** Counts the calls of `node` that have yet to return. One is left over if a handler has caught its error. */
  private openCalls = 0;

  /** @param constants the objects outside the machines that a state may hold */
  constructor(system: System, sink: MessageSink, machines: readonly (readonly PlainMachine[] | null)[], constants: ReadonlySet<object>) {
    super(system, sink);
    this.constants = constants;
    this.snapshots = machines.map(() => null);
    this.methods = this.tables.map((table) => this.createMethods(table, sink));
    const states = new Map(machines.flat().map((machine) => [machine, new SortingCopier(true)]));
    const instantiate = (machine: PlainMachine): Instance => ({
      machine,
      states: states.get(machine) as SortingCopier,
      me: {},
      node: null as never,
      fieldCount: 0,
      sortedFields: [],
    });
    this.instances = machines.map((own) => own?.map(instantiate) ?? null);
  }

  /** Like `localStep`, but the result has no state for a machine: {@link readState} returns that. */
  step(id: number, before: Local, given: NodeEvent, keyOrder: Set<string> | null): Local {
    if (given.event === 'crash') return { ...before, up: false };
    if (before.up === (given.event === 'recover')) return before;
    const event = before.up || before.started ? given : START;
    const instances = this.instances[id];
    if (!instances) return this.take(id, event === START ? { ...before, up: true } : before, event, keyOrder) ?? abandonTrial();

    const { selfMessages } = this;
    if (selfMessages.length > 0) selfMessages.length = 0;
    this.snapshots[id] = null;
    this.decisions = before.decisions;
    this.openCalls = 0;
    lastAction.name = null;
    runningHandler.counter = this.counter.restart();
    setInFastPath(true);
    try {
      for (let i = 0, next: NodeEvent | undefined = event; next !== undefined; next = i < selfMessages.length ? selfMessages[i++] : undefined) {
        if (i >= MAX_SELF_MESSAGES) abandonTrial();
        for (const instance of instances) this.callInPlace(instance, id, next, instances.length > 1);
      }
    } finally {
      setInFastPath(false);
      runningHandler.counter = null;
    }
    if (this.openCalls > 0 || lastAction.name !== null) abandonTrial();
    const isSame = this.decisions === before.decisions && before.up && before.started;
    return isSame ? before : { state: null, decisions: this.decisions, up: true, started: true };
  }

  /** Validates the state of a node, and returns a frozen copy. */
  readState(id: number, { state, started }: Local): Value {
    const instances = this.instances[id];
    if (!instances || !started) return this.frozenValues.copy(state);
    this.snapshots[id] ??= this.readParts(id, instances, 0);
    return this.snapshots[id];
  }

  /** Returns the copier for the messages of one type. */
  getCopier(message: unknown): SortingCopier {
    const { type } = message as Fields;
    const known = this.copiers.get(type);
    if (known !== undefined) return known;
    if (typeof type !== 'string' || Array.isArray(message)) abandonTrial();
    this.copiers.set(type, new SortingCopier(false));
    return this.copiers.get(type) as SortingCopier;
  }

  /** Nests the states of the machines as `together` does. */
  private readParts(id: number, instances: readonly Instance[], depth: number): Value {
    const first = instances[0] as Instance;
    if (first.machine.path.length === depth) return this.readInstance(id, first);
    const parts: Fields = {};
    for (const name of instances.map(({ machine }) => machine.path[depth] as string).sort())
      parts[name] ??= this.readParts(id, instances.filter(({ machine }) => machine.path[depth] === name), depth + 1);
    return Object.freeze(parts) as Value;
  }

  private readInstance(id: number, { machine: { unsortedFields }, states, me, node }: Instance): Value {
    if (node.id !== id || node.nodes !== this.system.nodes || Object.keys(node).length !== CONTEXT_SIZE) abandonTrial();
    const before = countUnsortedObjects();
    const state = states.copy(me);
    if (countUnsortedObjects() === before) return state;
    // A field that was not known to need sorting may have shown its order to a handler.
    const { size } = unsortedFields;
    for (const field in me) {
      if (unsortedFields.has(field)) continue;
      const earlier = countUnsortedObjects();
      this.frozenValues.copy(me[field]);
      if (countUnsortedObjects() !== earlier) unsortedFields.add(field);
    }
    return unsortedFields.size === size ? state : abandonTrial();
  }

  /** @param hasSiblings whether other machines of the node get the event too */
  private callInPlace(instance: Instance, id: number, event: NodeEvent, hasSiblings: boolean): void {
    const { handlers, definition } = instance.machine;
    let returned: unknown;
    if (event.event === 'message') {
      const { message, from } = event;
      const handler = handlers.message.get((message as Fields).type as string);
      if (handler === undefined) return;
      returned = handler(instance.me, hasSiblings ? this.getCopier(message).copy(message) : message, from, instance.node);
    } else if (event.event === 'timer' || event.event === 'toss') {
      const handler = handlers[event.event].get(event.name);
      if (handler === undefined) return;
      returned = event.event === 'timer' ? handler(instance.me, instance.node) : handler(instance.me, event.face, instance.node);
    } else {
      this.restart(instance, id, event.event === 'recover');
      const handler = (event.event === 'recover' && definition.recover) || definition.start;
      returned = handler?.(instance.me, instance.node);
    }
    if (returned !== undefined) abandonTrial();
    this.settle(instance);
  }

  private restart(instance: Instance, id: number, isRecovery: boolean): void {
    const { definition, unsortedFields } = instance.machine;
    const { stable = [] } = definition;
    const { me, input } = createState(definition.state, (this.tables[id] as HandlerTable).self, stable);
    if (isRecovery && stable.length > 0) {
      const volatile = Object.entries(me).filter(([field]) => !stable.includes(field));
      const kept = Object.entries(instance.me).filter(([field]) => stable.includes(field));
      instance.me = Object.fromEntries([...volatile, ...kept]);
    } else instance.me = me;
    const { nodes } = this.system;
    const { send, broadcast, toEveryone, setTimer, cancelTimer, toss, flip, decide } = this.methods[id] as Methods;
    instance.node = { id, nodes, input, send, broadcast, toEveryone, setTimer, cancelTimer, toss, flip, decide };
    instance.fieldCount = -1;
    instance.sortedFields = [...unsortedFields];
    if (instance.machine.hasOpenLoop) guardArrays(instance.me, this.constants);
  }

  /** Does for a changed state what is cheap of the checked path's work: it validates the fields, and sorts small ones. */
  private settle(instance: Instance): void {
    const { me, sortedFields } = instance;
    let count = 0;
    for (const field in me) {
      const value = me[field];
      count++;
      if (!isObject(value)) checkPrimitive(value);
      else if (Array.isArray(value) && value.length > MAX_ENTRIES) abandonTrial();
    }
    chargeHeap(STEP_SIZE);
    if (instance.machine.hasOpenLoop) guardArrays(me, this.constants);
    this.sorter.beginStep();
    for (let i = sortedFields.length - 1; i >= 0; i--)
      if (!this.sorter.sortField(me, sortedFields[i] as string, MAX_SORTED_ENTRIES)) sortedFields.splice(i, 1);
    if (count === instance.fieldCount) return;
    instance.me = sortEntries(me);
    instance.fieldCount = count;
  }

  /** The methods are closures, so that a handler may destructure them. */
  private createMethods(table: HandlerTable, sink: MessageSink): Methods {
    const { id, nodes } = table.self;
    const send = (to: number, given: unknown): void => {
      this.openCalls++;
      if (!Number.isInteger(to) || to < 0 || to >= nodes) abandonTrial();
      const copied = countCopiedValues();
      const copier = this.getCopier(given);
      const message = copier.copy(given);
      if (to === id) this.selfMessages.push({ event: 'message', from: id, message });
      else sink.send(id, to, message, copier);
      this.counter.add('send', countCopiedValues() - copied);
      this.openCalls--;
    };
    const broadcast = (given: unknown): void => {
      this.openCalls++;
      const copied = countCopiedValues();
      const copier = this.getCopier(given);
      const message = copier.copy(given);
      for (let to = 0; to < nodes; to++) if (to !== id) sink.send(id, to, message, copier);
      this.counter.add('broadcast', countCopiedValues() - copied);
      this.openCalls--;
    };
    const request = (action: Exclude<Action, { readonly action: 'decide' }>): void => {
      this.openCalls++;
      this.counter.add(action.action, 0);
      if (!this.request(table, action)) abandonTrial();
      this.openCalls--;
    };
    return {
      send,
      broadcast,
      toEveryone(message) {
        broadcast(message);
        send(id, message);
      },
      setTimer: (name, delay) => request({ action: 'setTimer', name, delay }),
      cancelTimer: (name) => request({ action: 'cancelTimer', name }),
      toss: (name, sides) => request({ action: 'toss', name, sides }),
      flip: (name, chance) => request({ action: 'flip', name, chance }),
      decide: (value) => {
        this.openCalls++;
        this.counter.add('decide', 0);
        if (value === undefined || (value !== this.decisions[0] && !this.decisions.some((other) => deepEqual(other, value))))
          this.decisions = Object.freeze([...this.decisions, this.frozenValues.copy(value)]);
        this.openCalls--;
      },
    };
  }
}
