/*
 * Chooses for each sampled trial whether its machines run in place, or on the checked path. "Machines in place" in
 * docs/contributing/architecture.md has the rules, and the reasons for them.
 */
import { listSystemMachines, type SystemMachines } from '../../model/fast-paths/plain-machines.js';
import type { System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { createStream, type StreamState } from '../random/random-streams.js';
import { AuditHistory, Auditor, copyCounts, summarizeTrial } from './auditor.js';
import { type Attempt, InPlaceRunner, listConstants, type SimulateTrial } from './in-place-runner.js';
import { Simulation, type SimulationOptions } from './simulation.js';
import type { StepCache } from './step-cache.js';

/** A step that misses the cache costs as much as this many that are found there save. */
const MISS_COST = 100;
const MAX_SAVINGS = 50_000;

/** After this many trials in a row have needed the checked path, the others take it at once. */
const MAX_FALLBACKS = 8;

/** Sets a stream to the start of a trial. */
type SeedTrial = (trial: number, stream: StreamState) => void;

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
  /** The steps that other simulations of the same handlers have taken on the checked path. */
  readonly cache?: StepCache;
}

export class AuditedSimulation {
  /** Its `tally` also counts the trials that ran in place, and not the audits. */
  readonly checked: Simulation;
  /** Whether an audit has failed after trials had run in place. The caller must then discard their results. */
  isDisputed = false;
  private readonly system: System;
  private readonly options: AuditOptions;
  private readonly machines: SystemMachines;
  private readonly auditor: Auditor;
  private readonly stream = createStream();
  /** Undefined until it is needed. Null if all trials take the checked path. */
  private inPlace: InPlaceRunner | null | undefined;
  /** Whether any trial of the job may have run in place. */
  private hasRunInPlace: boolean;
  private fallbacks = 0;
  /** The steps that the cache has saved, less the cost of its misses. While it is positive, the checked path is the faster one. */
  private cacheSavings = 0;

  constructor(system: System, options: AuditOptions) {
    this.system = system;
    this.options = options;
    this.hasRunInPlace = options.isLaterPoint === true;
    this.checked = new Simulation(system, options, undefined, options.cache);
    this.machines = listSystemMachines(system);
    this.auditor = new Auditor(this.machines, options.history ?? new AuditHistory());
    if (options.checksAll || !this.auditor.allowsInPlace) this.inPlace = null;
  }

  /** Whether trials may still run in place. */
  get mayRunInPlace(): boolean {
    return this.inPlace !== null;
  }

  /** @param simulate may be called twice, and may end the trial early; an audit then ends there too */
  run<Result>(trial: number, seed: SeedTrial, simulate: SimulateTrial<Result>): Result {
    if (this.inPlace === undefined) this.inPlace = this.createInPlaceRunner();
    if (this.inPlace !== null && this.cacheSavings <= 0) {
      const { inPlace } = this;
      const attempt = this.attemptInPlace(inPlace, trial, seed, simulate);
      if (attempt.status === 'done' && this.accept(inPlace, trial, seed)) return attempt.result;
      if (++this.fallbacks === MAX_FALLBACKS) this.inPlace = null;
    }
    return this.runChecked(trial, seed, simulate);
  }

  private createInPlaceRunner(): InPlaceRunner | null {
    const { system, options } = this;
    const constants = options.getConstants ? options.getConstants() : listConstants(system);
    return constants && new InPlaceRunner(system, options, this.machines, constants);
  }

  private attemptInPlace<Result>(
    inPlace: InPlaceRunner,
    trial: number,
    seed: SeedTrial,
    simulate: SimulateTrial<Result>,
  ): Attempt<Result> {
    seed(trial, this.stream);
    const attempt = inPlace.attempt(trial, this.stream, simulate);
    if (attempt.status === 'changed a constant') this.exclude();
    else if (attempt.status === 'depends on key order') this.dispute();
    return attempt;
  }

  private runChecked<Result>(trial: number, seed: SeedTrial, simulate: SimulateTrial<Result>): Result {
    const { checked, stream } = this;
    const { misses } = checked.steps;
    seed(trial, stream);
    checked.trialNumber = trial;
    const result = simulate(checked, stream);
    if (this.mayRunInPlace) this.reviewCheckedTrial(misses);
    return result;
  }

  /** Counts the trial that has just run in place, unless it is due for an audit and fails that. */
  private accept(inPlace: InPlaceRunner, trial: number, seed: SeedTrial): boolean {
    const isAudited = this.auditor.selects(trial) && !this.options.skipsAudits;
    // An audit overwrites the counts.
    const counts = isAudited ? copyCounts(inPlace.simulation) : inPlace.simulation;
    if (isAudited) this.audit(inPlace, trial, seed);
    if (!this.mayRunInPlace) return false;
    this.hasRunInPlace = true;
    this.fallbacks = 0;
    this.checked.addTally(counts);
    return true;
  }

  /** @throws ProtocolError if a handler breaks a rule */
  private audit(inPlace: InPlaceRunner, trial: number, seed: SeedTrial): void {
    const { checked, stream } = this;
    const { misses } = checked.steps;
    seed(trial, stream);
    const expected = this.auditor.runChecked(checked, trial, stream, inPlace.simulation.eventCount);
    this.reviewCheckedTrial(misses);
    if (!this.mayRunInPlace) return;

    const repeated = this.attemptInPlace(inPlace, trial, seed, (simulation) =>
      summarizeTrial(simulation, stream, simulation.trial(stream, null, checked.maxEvents)),
    );
    if (repeated.status !== 'done') return;
    if (deepEqual(repeated.result, expected)) this.auditor.record('passed');
    else this.dispute();
  }

  private reviewCheckedTrial(earlierMisses: number): void {
    const { steps, eventCount } = this.checked;
    // Large dictionaries are not sorted in place.
    if (steps.dependsOnKeyOrder) this.dispute();
    const saved = eventCount - MISS_COST * (steps.misses - earlierMisses);
    this.cacheSavings = Math.min(MAX_SAVINGS, Math.max(0, this.cacheSavings) + saved);
  }

  /** Keeps the machines on the checked path for the rest of the job. */
  private exclude(): void {
    this.inPlace = null;
    this.auditor.record('excluded');
  }

  /** Excludes the machines for a reason that casts doubt on their earlier trials too. */
  private dispute(): void {
    this.isDisputed ||= this.hasRunInPlace;
    this.exclude();
  }
}
