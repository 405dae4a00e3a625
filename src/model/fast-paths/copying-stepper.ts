import { countSourceUses } from '../../util/side-effects/nondeterminism.js';
import type { NodeEvent } from '../event.js';
import type { Local } from '../step/local-step.js';
import { guardArrays } from '../step/step-limits.js';
import type { System } from '../system.js';
import { type Fields, isObject } from '../values/copy-data.js';
import { SortingCopier } from '../values/sorting-copier.js';
import { deepEqual, type Value } from '../values/value.js';
import type { CopyMode, EffectSink, HandlerTable } from './direct-stepper.js';
import { type Instance, MachineStepper } from './machine-stepper.js';
import { listSystemMachines } from './plain-machines.js';

export interface DiscardingSink extends EffectSink {
  /** Forgets the effects of the current step. */
  readonly discard: () => void;
}

/**
 * Calls a machine's own handler on a copy of the state, and copies the result. See "Four ways to take a step" in docs/contributing/architecture.md.
 *
 * A step that leaves any of the facts of hidden-facts.ts, or starts from a state with some, goes through the machine's adapter
 * instead, which keeps track of them.
 */
export class CopyingStepper extends MachineStepper {
  /** For each machine, the copiers of the states that its handlers get, and of those that they leave. */
  private readonly copiers = new Map<
    object,
    { readonly given: SortingCopier; readonly left: SortingCopier }
  >();
  /** The state of the node that is running. */
  private state: Value = null;
  private readonly discardEffects: () => void;

  /** @param freezesStates whether the user's properties may see the states. Frozen ones are slower to copy. */
  constructor(system: System, sink: DiscardingSink, mode: CopyMode, freezesStates: boolean) {
    // A handler that changes its input leaves a fact too.
    const machines = listSystemMachines(system).map((own, id) => (isObject(system.inputs[id]) ? null : own));
    super(system, sink, machines, { mode, sharesMessages: true });
    this.discardEffects = sink.discard;
    for (const machine of machines.flatMap((own) => own ?? [])) {
      const left = new SortingCopier({ freezes: freezesStates, refusesSharing: true });
      this.copiers.set(machine, { given: new SortingCopier({ isCanonical: true }), left });
    }
  }

  override take(id: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local | null {
    const instances = this.instances[id];
    const isOrdinary = before.up && before.started && event.event !== 'crash' && event.event !== 'recover';
    if (!instances || !isOrdinary || instances.some((one) => this.needsAdapter(one, id, before.state)))
      return super.take(id, before, event, keyOrder);
    const sourceUses = countSourceUses();
    this.state = before.state;
    try {
      const decisions = this.callHandlers(id, instances, event, before.decisions);
      if (countSourceUses() !== sourceUses) return null;
      const isSame = this.mode === 'copy changes' && deepEqual(this.state, before.state);
      return { state: isSame ? before.state : this.state, decisions, up: true, started: true };
    } catch {
      this.discardEffects();
      return super.take(id, before, event, keyOrder);
    }
  }

  private needsAdapter({ machine: { trackers, path } }: Instance, id: number, state: Value): boolean {
    const { self } = this.tables[id] as HandlerTable;
    return (
      !trackers.some((tracker) => tracker.isPastFirstChecks) ||
      trackers.some((tracker) => tracker.hasFactsAt(readPart(state, path), self))
    );
  }

  protected override prepare(instance: Instance, id: number): void {
    const { machine } = instance;
    instance.me = this.copiers.get(machine)?.given.copy(readPart(this.state, machine.path)) as Fields;
    if (machine.hasOpenLoop) guardArrays(instance.me);
    instance.node = this.createContext(id, this.system.inputs[id] ?? null);
  }

  protected override settle({ machine, me }: Instance): void {
    const part = this.copiers.get(machine)?.left.copyTree(me) as Value;
    this.state = replacePart(this.state, machine.path, part);
  }
}

const readPart = (whole: Value, path: readonly string[]): Fields =>
  path.reduce((part, name) => part[name] as Fields, whole as Fields);

function replacePart(whole: Value, path: readonly string[], part: Value): Value {
  if (path.length === 0) return part;
  const [name, ...rest] = path as [string, ...string[]];
  return Object.freeze({
    ...(whole as object),
    [name]: replacePart((whole as Fields)[name] as Value, rest, part),
  });
}
