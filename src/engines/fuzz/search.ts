/*
 * The main loop of `fuzz`. It executes runs 0, 1, 2, … until every property has a witness or a limit is reached, and
 * adds up what they have exercised, for the coverage and the warnings. `runner.ts` defines witnesses and open
 * properties. The witnesses are only collected here; `fuzz.ts` has them shrunk afterwards.
 */

import type { Problem } from '../question/problem.js';
import { Activity } from '../state-space/handler-activity.js';
import { initialLocals } from '../state-space/initial-local-states.js';
import { createFuzzRunner, takeUsage, type Usage } from './batches.js';
import { throwWithTrace } from './counterexamples.js';
import type { Lookahead } from './lookahead.js';
import { countRunsPerBatch } from './options.js';
import type { Paced, Pacer } from './pacer.js';
import type { Notice, UntimedRunner, Witness } from './runner.js';
import { auditScript } from './timed/timed-counterexample.js';
import type { TimedRunner } from './timed/timed-runner.js';

/** The progress of {@link fuzz}: `done` steps out of `of`, in `runs` runs. */
export interface FuzzProgress {
  readonly done: number;
  readonly of: number;
  readonly runs: number;
}

/** The search ends after this many runs in a row without a step, since then nothing can happen at all. */
const MAX_EMPTY_RUNS = 1_000;

export class FuzzSearch {
  steps = 0;
  runs = 0;
  /** The number of healed phases that were cut off before their bound. */
  unfinished = 0;
  /** The most values that one node decided. */
  decisions = 0;
  /** The number of runs in which a loyal node decided, and the most that did in one run. */
  decidedRuns = 0;
  mostDeciders = 0;
  readonly activity: Activity;
  readonly runner: UntimedRunner | TimedRunner;
  readonly notices = new Map<string, Notice>();
  /** The first witness of each property, by its index, with the steps of the search until then. */
  readonly found = new Map<number, { readonly witness: Witness; readonly foundAfter: number }>();
  private readonly problem: Problem;
  private readonly maxSteps: number;
  private readonly failFast: boolean;
  private readonly finishLastRun: boolean;
  private readonly pacer: Pacer;
  private open: readonly number[];
  private emptyRuns = 0;

  constructor(problem: Problem, maxSteps: number, failFast: boolean, finishLastRun: boolean, pacer: Pacer) {
    this.pacer = pacer;
    this.problem = problem;
    this.maxSteps = maxSteps;
    this.failFast = failFast;
    this.finishLastRun = finishLastRun;
    this.open = [...problem.properties.keys()];
    this.activity = new Activity(problem.system.nodes);
    initialLocals(problem.system, this.activity);
    this.runner = createFuzzRunner(problem, pacer);
  }

  /** @throws ProtocolError or ArgumentError if a handler or a property breaks a rule; the error lists the moves */
  *run(lookahead: Lookahead | null): Generator<FuzzProgress, Stop, 'stop' | undefined> {
    const work = this.work(lookahead);
    let step = work.next();
    while (!step.done) {
      const progress = { done: this.steps + step.value, of: this.maxSteps, runs: this.runs };
      if ((yield progress) === 'stop') this.pacer.stop ??= 'interrupted';
      step = work.next();
    }
    this.record(takeUsage(this.runner));
    return step.value;
  }

  /** Yields the steps that `steps` does not include yet. */
  private *work(lookahead: Lookahead | null): Paced<Stop> {
    this.steps = yield* this.runner.prepare();
    let stop: Stop | null = this.pacer.stop;
    while (stop === null) {
      const isAtBatch = this.runs % countRunsPerBatch(this.problem) === 0;
      const isSkipped = isAtBatch && lookahead !== null && (yield* this.skipBatch(lookahead));
      if (!isSkipped && this.pacer.stop === null) yield* this.runNext();
      if (isSkipped && !this.pacer.mustStop()) yield 0;
      stop = this.findStop();
    }
    return stop;
  }

  private findStop(): Stop | null {
    const { properties } = this.problem;
    if (properties.length > 0 && this.open.length === 0) return 'decided';
    if (this.failFast && [...this.found.keys()].some((i) => properties[i]?.kind !== 'sometimes'))
      return 'violated';
    if (this.steps >= this.maxSteps) return 'steps';
    return this.emptyRuns >= MAX_EMPTY_RUNS ? 'idle' : this.pacer.stop;
  }

  /** Counts a batch without running it, if a worker found nothing in it and the search would have completed it. */
  private *skipBatch(lookahead: Lookahead): Paced<boolean> {
    const taking = lookahead.take(this.runs / countRunsPerBatch(this.problem), this.open);
    let step = taking.next();
    // The steps of a later batch count when its turn comes.
    for (; !step.done; step = taking.next()) yield 0;
    const clean = step.value;
    if (clean === null || clean.steps.includes(0)) return false;
    const steps = clean.steps.reduce((sum, one) => sum + one, this.steps);
    if (steps >= this.maxSteps) return false;
    this.steps = steps;
    this.runs += countRunsPerBatch(this.problem);
    this.emptyRuns = 0;
    this.record(clean.usage);
    for (const deciders of clean.deciders) this.countDeciders(deciders);
    return true;
  }

  private *runNext(): Paced<void> {
    const budget = this.finishLastRun ? Number.POSITIVE_INFINITY : this.maxSteps - this.steps;
    const result = yield* this.runner.runPaced(this.runs++, this.open, budget);
    if (result.failure !== null) throwWithTrace(this.problem, result.failure);
    for (const witness of result.witnesses.filter((one) => this.passesAudit(one))) {
      this.found.set(witness.property, { witness, foundAfter: this.steps + witness.steps });
      this.open = this.open.filter((property) => property !== witness.property);
      this.pacer.reserveTimeForShrinking();
    }
    this.steps += result.steps;
    this.countDeciders(result.deciders);
    this.unfinished += Number(result.isUnfinished);
    this.emptyRuns = result.steps === 0 ? this.emptyRuns + 1 : 0;
  }

  private countDeciders(deciders: number): void {
    this.decidedRuns += Number(deciders > 0);
    this.mostDeciders = Math.max(this.mostDeciders, deciders);
  }

  private passesAudit({ script, property, run }: Witness): boolean {
    const breach = script ? auditScript(this.runner as TimedRunner, script).breach : null;
    if (breach === null) return true;
    const name = this.problem.properties[property]?.name;
    const advice = breach.includes('signature')
      ? ' Make every signature with sign() in a handler of its signer, or give it as an input.'
      : '';
    const text = `A run that settles '${name}' was discarded, because ${breach}.${advice}`;
    this.note({ topic: `discarded ${name}`, run, text });
    return false;
  }

  private note(notice: Notice): void {
    const known = this.notices.get(notice.topic);
    if (known === undefined || notice.run < known.run) this.notices.set(notice.topic, notice);
  }

  private record({ handled, sent, keyOrder, decisions, notices }: Usage): void {
    const { activity } = this;
    for (const notice of notices) this.note(notice);
    for (const [node, handler] of handled) {
      const restartsFromStart = handler === 'recover' && !this.problem.system.roles[node]?.recover;
      activity.ran[node]?.add(restartsFromStart ? 'start' : handler);
    }
    for (const [from, to, type] of sent) {
      const traffic = activity.traffic.get(type) ?? { senders: new Set(), receivers: new Set() };
      traffic.senders.add(from);
      traffic.receivers.add(to);
      activity.traffic.set(type, traffic);
    }
    for (const handler of keyOrder) activity.keyOrder.add(handler);
    this.decisions = Math.max(this.decisions, decisions);
    activity.hasDecision ||= decisions > 0;
  }
}

/** Why a search ended. */
export type Stop = 'steps' | 'seconds' | 'decided' | 'violated' | 'interrupted' | 'idle';
