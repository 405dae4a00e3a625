import { isThenable } from '../../util/arguments/user-values.js';
import { setInFastPath } from '../../util/side-effects/mute-console.js';
import { type Action, lastAction } from '../actions.js';
import type { NodeEvent } from '../event.js';
import type { Context } from '../machine/call-handler.js';
import type { Handler } from '../machine/machine.js';
import type { Self } from '../role.js';
import { MAX_SELF_MESSAGES } from '../step/local-step.js';
import { ActionCounter, countCopiedValues, runningHandler } from '../step/step-limits.js';
import type { System } from '../system.js';
import type { Fields } from '../values/copy-data.js';
import { leaveFastPath, SortingCopier } from '../values/sorting-copier.js';
import { deepEqual, type Value } from '../values/value.js';
import { type CopyMode, DirectStepper, type EffectSink, type HandlerTable } from './direct-stepper.js';
import type { PlainMachine, SystemMachines } from './plain-machines.js';
import { KnownParts } from './state-sorter.js';

export interface MessageSink extends EffectSink {
  /** @param copier given with a new copy, which belongs to the sink. It copies messages of that type. */
  send(from: number, to: number, message: Value, copier?: SortingCopier): void;
}

/** A machine at one node, with the arguments for its handlers. */
export interface Instance {
  readonly machine: PlainMachine;
  me: Fields;
  node: Context<unknown>;
  /** For steps in place. */
  knownParts: KnownParts;
}

type Methods = Omit<Context<unknown>, keyof Self>;

interface MachineStepperOptions {
  /** For the nodes that are no machines. */
  readonly mode?: CopyMode;
  /** Whether the caller may pass a message to several steps. It is then frozen, and each handler gets a copy. */
  readonly sharesMessages?: boolean;
}

/**
 * Calls the user's own handlers of machines, without their adapters. A subclass says what becomes of the states. Nothing here
 * explains a mistake: anything unusual throws, and the caller then takes the checked path.
 */
export abstract class MachineStepper extends DirectStepper {
  /** By node; null for one that is no machine. */
  protected readonly instances: readonly (readonly Instance[] | null)[];
  protected readonly frozenValues = new SortingCopier({ freezes: true });
  private readonly options: MachineStepperOptions;
  private readonly methods: readonly Methods[];
  /** By the type of message. */
  private readonly plainCopiers = new Map<unknown, SortingCopier>();
  private readonly frozenCopiers = new Map<unknown, SortingCopier>();
  private readonly counter = new ActionCounter(0, '');
  /** The decisions of the node that is running. */
  private decisions: readonly Value[] = [];
  /** Counts the calls of `node` that have yet to return. One is left over if a handler has caught its error. */
  private openCalls = 0;

  constructor(system: System, sink: MessageSink, machines: SystemMachines, options: MachineStepperOptions) {
    super(system, sink, options.mode);
    this.options = options;
    this.methods = this.tables.map((table) => this.createMethods(table, sink));
    const instantiate = (machine: PlainMachine): Instance => ({
      machine,
      me: {},
      node: null as never,
      knownParts: new KnownParts(),
    });
    this.instances = machines.map((own) => own?.map(instantiate) ?? null);
  }

  /** Returns the copier for the messages of one type. */
  getCopier(message: unknown, freezes = false): SortingCopier {
    const copiers = freezes ? this.frozenCopiers : this.plainCopiers;
    const { type } = message as Fields;
    const known = copiers.get(type);
    if (known !== undefined) return known;
    if (typeof type !== 'string' || Array.isArray(message)) leaveFastPath();
    copiers.set(type, new SortingCopier({ freezes }));
    return copiers.get(type) as SortingCopier;
  }

  /** Sets `me` and `node` before a handler is called. */
  protected abstract prepare(instance: Instance, id: number, event: NodeEvent): void;

  /** Takes note of what a handler has made of `me`. */
  protected abstract settle(instance: Instance): void;

  /** Handles an event, and then the messages that the node sends itself. Returns its decisions afterwards. */
  protected callHandlers(
    id: number,
    instances: readonly Instance[],
    event: NodeEvent,
    decisions: readonly Value[],
  ): readonly Value[] {
    const { selfMessages } = this;
    const copiesMessages = this.options.sharesMessages === true || instances.length > 1;
    if (selfMessages.length > 0) selfMessages.length = 0;
    this.decisions = decisions;
    this.openCalls = 0;
    lastAction.name = null;
    runningHandler.counter = this.counter.restart();
    setInFastPath(true);
    try {
      for (let i = -1; i < selfMessages.length; i++) {
        if (i + 1 >= MAX_SELF_MESSAGES) leaveFastPath();
        const next = i < 0 ? event : (selfMessages[i] as NodeEvent);
        for (const instance of instances) this.handleEvent(instance, id, next, copiesMessages);
      }
    } finally {
      setInFastPath(false);
      runningHandler.counter = null;
    }
    if (this.openCalls > 0 || lastAction.name !== null) leaveFastPath();
    return this.decisions;
  }

  protected createContext(id: number, input: unknown): Context<unknown> {
    const { nodes } = this.system;
    const { send, broadcast, toEveryone, setTimer, cancelTimer, toss, flip, decide } = this.methods[
      id
    ] as Methods;
    return { id, nodes, input, send, broadcast, toEveryone, setTimer, cancelTimer, toss, flip, decide };
  }

  private handleEvent(instance: Instance, id: number, event: NodeEvent, copiesMessage: boolean): void {
    const handler = findMachineHandler(instance.machine, event);
    if (handler === undefined) return;
    this.prepare(instance, id, event);
    const { me, node } = instance;
    let returned: unknown;
    if (event.event === 'message') {
      const { message, from } = event;
      returned = handler(me, copiesMessage ? this.getCopier(message).copy(message) : message, from, node);
    } else returned = event.event === 'toss' ? handler(me, event.face, node) : handler(me, node);
    // A rejected promise without a handler would end the process.
    if (isThenable(returned)) returned.then(undefined, doNothing);
    if (returned !== undefined) leaveFastPath();
    this.settle(instance);
  }

  /** The methods are closures, so that a handler may destructure them. */
  private createMethods(table: HandlerTable, sink: MessageSink): Methods {
    const { id, nodes } = table.self;
    /** @param to null for all other nodes */
    const post = (to: number | null, given: unknown): void => {
      this.openCalls++;
      const copied = countCopiedValues();
      const copier = this.getCopier(given, this.options.sharesMessages);
      const message = copier.copy(given);
      this.counter.add('send', countCopiedValues() - copied);
      if (to === id) this.selfMessages.push({ event: 'message', from: id, message });
      else if (to !== null) sink.send(id, to, message, copier);
      else
        for (let other = 0; other < nodes; other++) if (other !== id) sink.send(id, other, message, copier);
      this.openCalls--;
    };
    const request = (action: Exclude<Action, { readonly action: 'decide' }>): void => {
      this.openCalls++;
      this.counter.add(action.action, 0);
      if (!this.request(table, action)) leaveFastPath();
      this.openCalls--;
    };
    return {
      send: (to, message) => {
        if (Number.isInteger(to) && to >= 0 && to < nodes) post(to, message);
        else request({ action: 'send', to, message });
      },
      broadcast: (message) => post(null, message),
      toEveryone(message) {
        post(null, message);
        post(id, message);
      },
      setTimer: (name, delay) => request({ action: 'setTimer', name, delay }),
      cancelTimer: (name) => request({ action: 'cancelTimer', name }),
      toss: (name, sides) => request({ action: 'toss', name, sides }),
      flip: (name, chance) => request({ action: 'flip', name, chance }),
      decide: (given) => {
        this.openCalls++;
        this.counter.add('decide', 0);
        const value = this.frozenValues.copy(given);
        if (value !== this.decisions[0] && !this.decisions.some((other) => deepEqual(other, value)))
          this.decisions = [...this.decisions, value];
        this.openCalls--;
      },
    };
  }
}

function doNothing(): void {}

function findMachineHandler({ handlers, definition }: PlainMachine, event: NodeEvent): Handler | undefined {
  if (event.event === 'message') return handlers.message.get((event.message as Fields).type as string);
  if (event.event === 'timer' || event.event === 'toss') return handlers[event.event].get(event.name);
  return (event.event === 'recover' ? definition.recover : undefined) ?? definition.start ?? doNothing;
}
