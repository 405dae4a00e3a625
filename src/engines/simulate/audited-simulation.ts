/*
 * Chooses the path of each sampled trial. Machines run in place, as in a hand-written loop, and the checked
 * path is their referee:
 *
 * - A trial that throws in place, or uses chance or a clock, is repeated on the checked path, which gives the result or the error.
 * - Trials that are chosen by their numbers take both paths. If these differ, the machines run in place no more in this job.
 * - Nor do they if a trial changes an object outside them, which is then restored. A handler that assigns to an outer
 *   variable keeps them on the checked path from the start.
 *
 * The audits also fill the step cache. Once most steps are found there, the checked path is the faster one, and takes over.
 */

import {
  listFunctions,
  listSystemMachines,
  type SystemMachines,
} from '../../model/fast-paths/plain-machines.js';
import { Backup } from '../../model/machine/hidden-facts.js';
import { listUserHandlers } from '../../model/role.js';
import { countCopiedValues } from '../../model/step/step-limits.js';
import type { System } from '../../model/system.js';
import type { Fields } from '../../model/values/copy-data.js';
import { deepEqual } from '../../model/values/value.js';
import { countSourceUses } from '../../util/nondeterminism.js';
import { tryInNode } from '../try-in-node.js';
import { InPlaceSimulation } from './in-place-simulation.js';
import { createStream, type StreamState } from './random-streams.js';
import { Simulation, type SimulationOptions } from './simulation.js';

const FIRST_AUDITS = 2;
const AUDIT_INTERVAL = 256;

/**
 * Checks take longer as a state grows, so an audit ends early once it has copied too many values: a fixed number, which is larger for a
 * machine's first audit, and some for each step. Every second audit gets twice as many per step, every fourth four times as many, and so on.
 */
const AUDIT_BUDGET = { first: 5_000_000, later: 100_000, perStep: 200 };

/** A step that misses the cache costs as much as this many that are found there save. */
const MISS_COST = 100;
const MAX_SAVINGS = 50_000;

/** After this many trials in a row have needed the checked path, the others take it at once. */
const MAX_FALLBACKS = 8;

const findLowestBit = (number: number): number => number & -number;

/** What the audits of one job have found. It must not outlive the job, or one call could change the result of the next. */
export class AuditHistory {
  /** By their definitions: the machines that have passed an audit, and those that must stay on the checked path. */
  readonly passed = new WeakSet<object>();
  readonly excluded = new WeakSet<object>();
}

interface InPlacePath {
  readonly simulation: Simulation;
  readonly constants: Backup;
}

/** Runs a trial on a simulation whose stream is at its start. Unless that `isCaching`, it must call `locals()` at the end. */
export type SimulateTrial<Result> = (simulation: Simulation, stream: StreamState) => Result;

/** Sets a stream to the start of a trial. */
type SeedTrial = (trial: number, stream: StreamState) => void;

const copyCounts = ({ tally, unbundled }: Simulation): Pick<Simulation, 'tally' | 'unbundled'> => ({
  tally: { ...tally },
  unbundled,
});

/**
 * Lists the objects outside a system's handlers that a trial could change. Returns null if it cannot be sure, as in a web
 * page, or if a handler assigns to an outer variable.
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

interface AuditOptions extends SimulationOptions {
  /** Whether all trials take the checked path. */
  readonly checksAll?: boolean | undefined;
  /** For a run that no result counts, and that may be too long for the checked path. */
  readonly skipsAudits?: boolean;
  /** Whether the job has earlier points, on which a failed audit casts doubt too. */
  readonly isLaterPoint?: boolean;
  /** Replaces {@link listConstants}, for a caller that knows its result. */
  readonly getConstants?: () => readonly object[] | null;
  /** Shared by the simulations of a job. */
  readonly history?: AuditHistory | undefined;
}

export class AuditedSimulation {
  /** Its `tally` also counts the trials that ran in place, and not the audits. */
  readonly checked: Simulation;
  /** Whether an audit has failed after trials had run in place. The caller must then discard their results. */
  isDisputed = false;
  private readonly system: System;
  private readonly options: AuditOptions;
  private readonly history: AuditHistory;
  private readonly machines: SystemMachines;
  private readonly definitions: readonly object[];
  /** Undefined until it is needed. Null if all trials take the checked path. */
  private inPlace: InPlacePath | null | undefined;
  private isFirstTrial = true;
  /** Whether any trial of the job may have run in place. */
  private hasRunInPlace: boolean;
  private fallbacks = 0;
  /** The steps that the cache has saved, less the cost of its misses. While it is positive, trials use the cache. */
  private cacheSavings = 0;
  private readonly stream = createStream();

  constructor(system: System, options: AuditOptions) {
    this.system = system;
    this.options = options;
    this.history = options.history ?? new AuditHistory();
    this.hasRunInPlace = options.isLaterPoint === true;
    this.checked = new Simulation(system, options);
    this.machines = listSystemMachines(system);
    this.definitions = [...new Set(this.machines)].flatMap(
      (own) => own?.map(({ definition }) => definition) ?? [],
    );
    const isAllowed =
      !options.checksAll &&
      this.definitions.length > 0 &&
      !this.definitions.some((one) => this.history.excluded.has(one));
    if (!isAllowed) this.inPlace = null;
  }

  /** @param simulate may be called twice, and may end the trial early; an audit then ends there too */
  run<Result>(trial: number, seed: SeedTrial, simulate: SimulateTrial<Result>): Result {
    const { checked, stream } = this;
    if (this.inPlace === undefined) this.inPlace = this.prepare();
    if (this.inPlace !== null && this.cacheSavings <= 0) {
      seed(trial, stream);
      const attempt = this.tryInPlace(trial, simulate);
      if (attempt !== null && this.accept(trial, seed)) return attempt.result;
      if (++this.fallbacks === MAX_FALLBACKS) this.inPlace = null;
    }
    seed(trial, stream);
    checked.trialNumber = trial;
    if (this.inPlace === null) return simulate(checked, stream);
    const misses = checked.steps.misses;
    const result = simulate(checked, stream);
    this.review(misses);
    return result;
  }

  /** Whether trials may still run in place. */
  get mayRunInPlace(): boolean {
    return this.inPlace !== null;
  }

  /** Counts the trial that has just run in place, unless it is due for an audit and fails that. */
  private accept(trial: number, seed: SeedTrial): boolean {
    const { simulation } = this.inPlace as InPlacePath;
    let counts: Pick<Simulation, 'tally' | 'unbundled'> = simulation;
    const isUntried = this.isFirstTrial && !this.hasPassedAudit;
    this.isFirstTrial = false;
    const isDue = isUntried || trial < FIRST_AUDITS || trial % AUDIT_INTERVAL === 0;
    if (isDue && !this.options.skipsAudits) {
      counts = copyCounts(simulation);
      this.audit(trial, seed, simulation.eventCount);
      if (this.inPlace === null) return false;
    }
    this.hasRunInPlace = true;
    this.fallbacks = 0;
    this.checked.addTally(counts);
    return true;
  }

  /** Returns null if the trial needs the checked path. */
  private tryInPlace<Result>(
    trial: number,
    simulate: SimulateTrial<Result>,
  ): { readonly result: Result } | null {
    if (!this.inPlace) return null;
    const { simulation, constants } = this.inPlace;
    const sourceUses = countSourceUses();
    simulation.trialNumber = trial;
    simulation.clearTally();
    let attempt: { readonly result: Result } | null = null;
    try {
      attempt = { result: simulate(simulation, this.stream) };
    } catch {
      // The checked path throws it again if it is a mistake.
    }
    if (constants.putBack()) this.exclude(false);
    else if (simulation.steps.keyOrder.size > 0) this.exclude(true);
    return this.inPlace !== null && countSourceUses() === sourceUses ? attempt : null;
  }

  private prepare(): InPlacePath | null {
    const captured = this.options.getConstants ? this.options.getConstants() : listConstants(this.system);
    if (!captured) return null;
    const constants = new Backup();
    for (const object of captured) constants.add(object as Fields, []);
    return {
      simulation: new InPlaceSimulation(this.system, this.options, this.machines, new Set(captured)),
      constants,
    };
  }

  /**
   * Runs the first events of a trial on both paths, and compares them.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  private audit(trial: number, seed: SeedTrial, maxEvents: number): void {
    const { checked, stream } = this;
    const summarize = (simulation: Simulation, isFinished: boolean): unknown => [
      isFinished,
      simulation.locals(),
      { ...simulation.tally },
      { ...stream },
      simulation.eventCount,
    ];
    const perStep = AUDIT_BUDGET.perStep * Math.max(1, findLowestBit(Math.floor(trial / AUDIT_INTERVAL)));
    const isFirst = !this.hasPassedAudit;
    const fixed = isFirst ? AUDIT_BUDGET.first : AUDIT_BUDGET.later;
    // An object in two places may matter only at the end.
    const mustFinish = (): boolean =>
      isFirst && this.machines.flat().some((one) => one?.trackers.some((tracker) => tracker.hasFacts()));
    const start = countCopiedValues();
    const earlier = copyCounts(checked);
    const { misses } = checked.steps;
    seed(trial, stream);
    checked.trialNumber = trial;
    checked.clearTally();
    const onStep = (): void => {
      if (countCopiedValues() - start > fixed + perStep * checked.eventCount && !mustFinish())
        checked.cutOff();
    };
    const expected = summarize(checked, checked.trial(stream, { onStep }, maxEvents));
    checked.clearTally();
    checked.addTally(earlier);
    this.review(misses);

    const repeat: SimulateTrial<unknown> = (simulation) =>
      summarize(simulation, simulation.trial(stream, null, checked.maxEvents));
    seed(trial, stream);
    const repeated = this.tryInPlace(trial, repeat);
    if (repeated === null) return;
    if (deepEqual(repeated.result, expected))
      for (const definition of this.definitions) this.history.passed.add(definition);
    else this.exclude(true);
  }

  private get hasPassedAudit(): boolean {
    return this.definitions.every((one) => this.history.passed.has(one));
  }

  /** Looks at the last trial of the checked path. */
  private review(earlierMisses: number): void {
    const { steps, eventCount } = this.checked;
    // Large dictionaries are not sorted in place.
    if (steps.dependsOnKeyOrder) this.exclude(true);
    const saved = eventCount - MISS_COST * (steps.misses - earlierMisses);
    this.cacheSavings = Math.min(MAX_SAVINGS, Math.max(0, this.cacheSavings) + saved);
  }

  /** @param isDoubt whether earlier trials may have differed from the checked path too */
  private exclude(isDoubt: boolean): void {
    this.inPlace = null;
    this.isDisputed ||= isDoubt && this.hasRunInPlace;
    for (const definition of this.definitions) this.history.excluded.add(definition);
  }
}
