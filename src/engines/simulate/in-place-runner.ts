/*
 * Runs a trial *in place*: the handlers change the nodes' states directly, without the step cache and the checks of the slower *checked
 * path*. This file detects what makes the result of a single trial unreliable. `audited-simulation.ts` catches the rest, by repeating
 * some trials on the checked path. See "Machines in place" in docs/contributing/architecture.md.
 */
import {
  listFunctions,
  listSystemMachines,
  type SystemMachines,
} from '../../model/fast-paths/plain-machines.js';
import { Backup } from '../../model/machine/hidden-facts.js';
import { listUserHandlers } from '../../model/role.js';
import type { System } from '../../model/system.js';
import type { Fields } from '../../model/values/copy-data.js';
import { countSourceUses } from '../../util/side-effects/nondeterminism.js';
import { tryInNode } from '../closures/try-in-node.js';
import type { StreamState } from '../random/random-streams.js';
import { InPlaceSimulation } from './in-place-simulation.js';
import type { Simulation, SimulationOptions } from './simulation.js';

/** Runs one trial, from a stream that is at the trial's start. Unless the simulation `isCaching`, it must call `locals()` at the end. */
export type SimulateTrial<Result> = (simulation: Simulation, stream: StreamState) => Result;

/**
 * Lists the *constants* of a system: the objects that its handlers capture from outer scopes, and that a trial could therefore change.
 * Returns null if it cannot be sure, as in a web page, or if a handler assigns to an outer variable.
 */
export function listConstants(system: System): readonly object[] | null {
  const machines = listSystemMachines(system);
  const functions = [...new Set(system.roles)].flatMap(
    (role) =>
      machines[system.roles.indexOf(role)]?.flatMap(listFunctions) ??
      listUserHandlers(role).map(({ handler }) => handler),
  );
  return tryInNode((load) => load('capturedConstants').listCapturedConstants(functions)) ?? null;
}

/** The end of a trial in place. Only 'done' has a result that can be used. */
export type Attempt<Result> =
  | { readonly status: 'done'; readonly result: Result }
  /** The trial threw, or used chance or a clock. The checked path gives its result or its error. */
  | { readonly status: 'abandoned' }
  /** The trial changed an object outside the machines, which has been restored. */
  | { readonly status: 'changed a constant' }
  | { readonly status: 'depends on key order' };

export class InPlaceRunner {
  /** Its counts are those of the last attempt. */
  readonly simulation: Simulation;
  private readonly backup = new Backup();

  /** @param constants see {@link listConstants} */
  constructor(
    system: System,
    options: SimulationOptions,
    machines: SystemMachines,
    constants: readonly object[],
  ) {
    for (const object of constants) this.backup.add(object as Fields, []);
    this.simulation = new InPlaceSimulation(system, options, machines, new Set(constants));
  }

  attempt<Result>(trial: number, stream: StreamState, simulate: SimulateTrial<Result>): Attempt<Result> {
    const { simulation } = this;
    const sourceUses = countSourceUses();
    simulation.trialNumber = trial;
    simulation.clearTally();
    let attempt: Attempt<Result>;
    try {
      attempt = { status: 'done', result: simulate(simulation, stream) };
    } catch {
      attempt = { status: 'abandoned' };
    }
    if (this.backup.putBack()) return { status: 'changed a constant' };
    if (simulation.steps.keyOrder.size > 0) return { status: 'depends on key order' };
    return countSourceUses() === sourceUses ? attempt : { status: 'abandoned' };
  }
}
