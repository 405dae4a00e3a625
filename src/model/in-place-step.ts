import type { NodeEvent } from './event.js';
import type { Local } from './local-step.js';
import type { HandlerTable } from './local-step-fast-path.js';
import { type Fields, isObject } from './machine-data.js';
import { CONTEXT_SIZE, createState } from './machine-step.js';
import { type Instance, MachineStepper, type MessageSink } from './machine-stepper.js';
import type { SystemMachines } from './plain-machines.js';
import {
  checkPrimitive,
  countUnsortedObjects,
  KeySorter,
  leaveFastPath,
  SortingCopier,
  sortEntries,
} from './sorted-copy.js';
import { chargeHeap, MAX_ENTRIES } from './step-limits.js';
import type { System } from './system.js';
import { deepEqual, type Value } from './value.js';

/** A larger field keeps its keys in the order of their insertion, so that the cost of a step does not grow with the state. */
const MAX_SORTED_ENTRIES = 24;

/** What a step is assumed to allocate, in values. */
const STEP_SIZE = 32;

const START: NodeEvent = { event: 'start' };

/**
 * Runs machines on their states in place, as a hand-written event loop would: a trial never goes back, so it needs no old
 * states. The system's other nodes take the usual fast path.
 */
export class InPlaceStepper extends MachineStepper {
  /** The copy that `readState` has made of each node since its last step, or null. */
  private readonly snapshots: Value[];
  private readonly stateCopiers: ReadonlyMap<object | null, SortingCopier>;
  private readonly sorter = new KeySorter();

  /** @param constants the objects outside the machines that a state may hold */
  constructor(system: System, sink: MessageSink, machines: SystemMachines, constants: ReadonlySet<object>) {
    super(system, sink, machines, { constants });
    this.snapshots = machines.map(() => null);
    this.stateCopiers = new Map(
      machines.flat().map((machine) => [machine, new SortingCopier({ freezes: true })]),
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
    const before = countUnsortedObjects();
    const state = (this.stateCopiers.get(machine) as SortingCopier).copy(me);
    if (countUnsortedObjects() === before) return state;
    // A field that was not known to need sorting may have shown its order to a handler.
    const { unsortedFields } = machine;
    const { size } = unsortedFields;
    for (const field in me) {
      if (unsortedFields.has(field)) continue;
      const earlier = countUnsortedObjects();
      this.frozenValues.copy(me[field]);
      if (countUnsortedObjects() !== earlier) unsortedFields.add(field);
    }
    return unsortedFields.size === size ? state : leaveFastPath();
  }

  protected override prepare(instance: Instance, id: number, { event }: NodeEvent): void {
    if (event === 'start' || event === 'recover') this.restart(instance, id, event === 'recover');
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
    instance.node = this.createContext(id, input);
    instance.fieldCount = -1;
    instance.sortedFields = [...unsortedFields];
  }

  /** Does what is cheap of the checked path's work: it validates the fields of `me`, and sorts the keys in small ones. */
  protected override settle(instance: Instance): void {
    const { me, sortedFields } = instance;
    let count = 0;
    for (const field in me) {
      const value = me[field];
      count++;
      if (!isObject(value)) checkPrimitive(value);
      else if (Array.isArray(value) && value.length > MAX_ENTRIES) leaveFastPath();
    }
    chargeHeap(STEP_SIZE);
    this.sorter.beginStep();
    for (let i = sortedFields.length - 1; i >= 0; i--)
      if (!this.sorter.sortField(me, sortedFields[i] as string, MAX_SORTED_ENTRIES))
        sortedFields.splice(i, 1);
    if (count === instance.fieldCount) return;
    instance.me = sortEntries(me);
    instance.fieldCount = count;
  }
}
