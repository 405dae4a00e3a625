import type { NodeEvent } from '../event.js';
import { CONTEXT_SIZE, createState } from '../machine/call-handler.js';
import type { Local } from '../step/local-step.js';
import { chargeHeap, guardArrays } from '../step/step-limits.js';
import type { System } from '../system.js';
import type { Fields } from '../values/copy-data.js';
import { leaveFastPath, SortingCopier } from '../values/sorting-copier.js';
import { deepEqual, type Value } from '../values/value.js';
import type { HandlerTable } from './direct-stepper.js';
import { type Instance, MachineStepper, type MessageSink } from './machine-stepper.js';
import type { SystemMachines } from './plain-machines.js';
import { KnownParts, StateSorter } from './state-sorter.js';

/** What a step is assumed to allocate, in values. */
const STEP_SIZE = 32;

/** Guarded arrays are slower, so later calls get them only if a handler has a loop that may never end. */
const FIRST_GUARDED_CALLS = 20_000;

const START: NodeEvent = { event: 'start' };

/** Calls a machine's own handler on the node's state itself. See "Four ways to take a step" in docs/contributing/architecture.md. */
export class InPlaceStepper extends MachineStepper {
  /** The copy that `readState` has made of each node since its last step, or null. */
  private readonly snapshots: Value[];
  private readonly stateCopiers: ReadonlyMap<object | null, SortingCopier>;
  private guardedCalls = FIRST_GUARDED_CALLS;
  private readonly sorter: StateSorter;
  private readonly constants: ReadonlySet<object>;

  /** @param constants the objects outside the machines that a state may hold */
  constructor(system: System, sink: MessageSink, machines: SystemMachines, constants: ReadonlySet<object>) {
    super(system, sink, machines, {});
    this.constants = constants;
    this.sorter = new StateSorter(constants);
    this.snapshots = machines.map(() => null);
    // A dictionary that the sorter has skipped may have shown a handler another order than the checked path would.
    this.stateCopiers = new Map(
      machines
        .flat()
        .map((machine) => [machine, new SortingCopier({ freezes: true, refusesUnsorted: true })]),
    );
  }

  /** Like `localStep`, but the result has no state for a machine: {@link readState} returns that. */
  step(id: number, before: Local, given: NodeEvent, keyOrder: Set<string> | null): Local {
    if (given.event === 'crash') return { ...before, up: false };
    if (before.up === (given.event === 'recover')) return before;
    // A node that has crashed before its start has nothing to recover from.
    const event = before.up || before.started ? given : START;
    const instances = this.instances[id];
    if (!instances)
      return (
        this.take(id, event === START ? { ...before, up: true } : before, event, keyOrder) ?? leaveFastPath()
      );
    this.snapshots[id] = null;
    const decisions = this.callHandlers(id, instances, event, before.decisions);
    const isSame = decisions === before.decisions && before.up && before.started;
    return isSame ? before : { state: null, decisions: Object.freeze(decisions), up: true, started: true };
  }

  /** Validates the state of a node, and returns a frozen copy. */
  readState(id: number, { state, started }: Local): Value {
    const instances = this.instances[id];
    if (!instances || !started) return this.frozenValues.copy(state);
    this.snapshots[id] ??= this.readParts(id, instances, 0);
    return this.snapshots[id];
  }

  /** Nests the states of the machines as `together` does. */
  private readParts(id: number, instances: readonly Instance[], depth: number): Value {
    const first = instances[0] as Instance;
    if (first.machine.path.length === depth) return this.readInstance(id, first);
    const parts: Fields = {};
    for (const name of instances.map(({ machine }) => machine.path[depth] as string).sort()) {
      const inside = instances.filter(({ machine }) => machine.path[depth] === name);
      parts[name] ??= this.readParts(id, inside, depth + 1);
    }
    return Object.freeze(parts) as Value;
  }

  private readInstance(id: number, { machine, me, node }: Instance): Value {
    if (node.id !== id || node.nodes !== this.system.nodes || Object.keys(node).length !== CONTEXT_SIZE)
      leaveFastPath();
    if (!deepEqual(node.input, this.system.inputs[id] ?? null)) leaveFastPath();
    return (this.stateCopiers.get(machine) as SortingCopier).copy(me);
  }

  protected override prepare(instance: Instance, id: number, { event }: NodeEvent): void {
    if (event === 'start' || event === 'recover') this.restart(instance, id, event === 'recover');
    if (this.guardedCalls > 0) this.guardedCalls--;
    if (this.guardedCalls > 0 || instance.machine.hasOpenLoop) guardArrays(instance.me, this.constants);
  }

  private restart(instance: Instance, id: number, isRecovery: boolean): void {
    const { definition } = instance.machine;
    const { stable = [] } = definition;
    const { me, input } = createState(definition.state, (this.tables[id] as HandlerTable).self, stable);
    if (isRecovery && stable.length > 0) {
      const volatile = Object.entries(me).filter(([field]) => !stable.includes(field));
      const kept = Object.entries(instance.me).filter(([field]) => stable.includes(field));
      instance.me = Object.fromEntries([...volatile, ...kept]);
    } else instance.me = me;
    instance.node = this.createContext(id, input);
    instance.knownParts = new KnownParts();
  }

  protected override settle(instance: Instance): void {
    chargeHeap(STEP_SIZE);
    instance.me = this.sorter.sort(instance.me, instance.knownParts);
  }
}
