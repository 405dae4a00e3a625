/*
 * Follows one run, and measures it at one moment:
 *
 * 1. With an `until` that the user wrote, at that time.
 * 2. Otherwise, if the protocol never falls silent (as with heartbeats), at its first success. A run that never succeeds is measured
 *    once every node has decided. The run then goes on for a while, but only to look for a violation of safety.
 * 3. Otherwise, at its end.
 *
 * `survey.ts` finds out whether the second rule applies, and then gives the setup a `horizon`: the number of events that a run without
 * loss needs. The limits on a run's length are multiples of it.
 */

import { measureDeclaredLength } from '../../model/in-rounds.js';
import type { End, NodeEnd, System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { markStoppedNodes } from '../faults/faulty-nodes.js';
import { evaluatePredicate, hasBuiltInPredicate } from '../properties/properties.js';
import { judgeEnd, type Verdict } from '../question/criterion.js';
import type { Criterion } from '../question/record.js';
import { RunProgress } from './run-progress.js';
import type { Setup } from './set-up.js';

/**
 * Why a run ended. 'rest' means that no event was left, 'settled' that it reached a limit on events after it had been measured, and
 * 'error' that a handler failed on a traitor's message.
 */
export type Ending = 'rest' | 'settled' | 'time limit' | 'event limit' | 'error';

export interface Judgement {
  readonly verdict: Verdict;
  /** The time of its success in ms. Null if it failed. It can also be null for a run that succeeds without any decision. */
  readonly time: number | null;
  /** Those that the loyal nodes had sent when the run was measured. */
  readonly messages: number;
  /** The nodes when the run was measured. */
  readonly end: End;
  /** The time of the measurement under rule 2, in ms. Null if the run was measured where it ended. */
  readonly measuredAt: number | null;
  /** Whether a crash, a recovery or a change of a partition comes after `measuredAt`. False if that is null. */
  readonly missesFault: boolean;
  /** Whether it was stopped while it still waited for success, other than by the user's `until`. */
  readonly isCutShort: boolean;
  readonly ending: Ending;
}

/**
 * To look for a later violation of safety, a measured run goes on until it has this many times the events that it needed. The larger
 * factor applies while only some nodes have decided, because the others may yet disagree.
 */
const STRETCH = { usual: 2, whileUndecided: 20 };

/** A run that waits for success is by default cut off at this many horizons, but not before this many events. */
const LONGEST_WAIT = { horizons: 50, events: 10_000 };

/** @param events those that a run without loss needs */
export const findLongestWait = ({ roles }: System, events: number): number =>
  Math.max(LONGEST_WAIT.events, LONGEST_WAIT.horizons * events, measureDeclaredLength(roles).allowedEvents);

export class RunJudge {
  /** Whether the judge must see every step, and not only those in which a node decides, crashes or recovers. */
  readonly readsStates: boolean;
  /** Whether the ends that it is shown must have true states, which later steps do not change. */
  readonly needsStates: boolean;
  private readonly setup: Setup;
  private readonly system: System;
  private readonly progress: RunProgress;
  /** Whether the judge ends the run. Raft's `within` does that itself. */
  private readonly endsRun: boolean;
  private readonly lastFault: number;
  private eventsAtLastFault = 0;
  private eventLimit = Infinity;

  /** @param system that of the setup, with the inputs and the traitors of this run */
  constructor(setup: Setup, system: System) {
    const { criterion, horizon } = setup;
    this.setup = setup;
    this.system = system;
    this.progress = new RunProgress(criterion, system);
    this.readsStates = !criterion.properties.every(hasBuiltInPredicate) || setup.watch !== undefined;
    this.needsStates =
      this.readsStates ||
      (horizon !== null && Object.keys({ ...system.outcomes, ...system.measures }).length > 0);
    this.endsRun = horizon !== null && system.until === undefined;
    this.lastFault = horizon === null && !setup.givesUp ? 0 : findLastFault(system);
    if (this.endsRun) this.eventLimit = this.chooseEventLimit();
  }

  /** The number of events up to the last decision, crash, recovery or first success. Null until the run succeeds or all nodes decide. */
  get eventsNeeded(): number | null {
    return this.progress.result && this.progress.eventsAtMilestone;
  }

  get isWaiting(): boolean {
    return this.progress.liveSince === null;
  }

  countMessages(time: number, count: number): void {
    const { progress } = this;
    progress.messages += count;
    if (progress.result?.time === time) progress.result.messages = progress.messages;
  }

  /** Call it for the last state at each time, and for every state if the criterion has transient properties. */
  observe(end: End, time: number, events: number): void {
    const marked = markStoppedNodes(this.system, end);
    this.setup.watch?.(marked);
    const isMilestone = this.progress.advance(marked, time, events);
    if (isMilestone && this.endsRun) this.eventLimit = this.chooseEventLimit();
  }

  shouldEnd(time: number, events: number): boolean {
    if (time <= this.lastFault) this.eventsAtLastFault = events;
    const { givesUp, longestWait = Infinity } = this.setup;
    const limit = givesUp && this.isWaiting && this.progress.result === null ? longestWait : this.eventLimit;
    // The nodes need time to notice a fault.
    return events >= limit && events > STRETCH.usual * this.eventsAtLastFault;
  }

  /**
   * @param ending 'event limit' also for a run that `shouldEnd` has ended
   * @throws ArgumentError if a fault that the system plans undoes the success at which the run is measured
   */
  finish(last: End, ending: Ending): Judgement {
    const { setup, system, progress } = this;
    const end = markStoppedNodes(system, last);
    const judge = (nodes: End): Verdict => judgeEnd(setup.criterion, system, nodes, progress.settled);
    const { result } = progress;
    if (setup.horizon !== null && result !== null) {
      const later = judge(end);
      const verdict = addLaterHarm(judge(result.end), later, setup.criterion);
      if (verdict.success && !later.success && findLastFault(setup.system) > result.time)
        throw new ArgumentError(
          `It never falls silent, so it would be measured at its first success, but a later crash or partition undoes that. Choose when to measure it, in ms, as with the option { until: ${Math.ceil(2 * this.lastFault)} }.`,
        );
      return {
        verdict,
        time: verdict.success ? result.time : null,
        messages: result.messages,
        end: result.end,
        measuredAt: result.time,
        // A search may crash fewer nodes than it is allowed to, so nothing is missed if one of its crashes comes late.
        missesFault:
          this.lastFault > result.time || (setup.conduct !== 'crashes' && progress.lastCrash > result.time),
        isCutShort: false,
        ending: ending === 'event limit' ? 'settled' : ending,
      };
    }
    const verdict = judge(end);
    const isWhole = ending === 'rest' || (ending === 'time limit' && setup.horizon === null);
    return {
      verdict,
      time: verdict.success ? this.findSuccessTime() : null,
      messages: progress.messages,
      end,
      measuredAt: null,
      missesFault: false,
      isCutShort: !isWhole && result === null,
      ending,
    };
  }

  private findSuccessTime(): number | null {
    const { firstSuccess, liveSince, lastDecision } = this.progress;
    if (!this.readsStates || firstSuccess === null) return lastDecision;
    return this.system.until === undefined ? liveSince : firstSuccess.time;
  }

  private chooseEventLimit(): number {
    const { settings, criterion } = this.setup;
    const horizon = this.setup.horizon as number;
    const { firstSuccess, allDecided, lastDecision, eventsAtMilestone } = this.progress;
    const length = Math.max(eventsAtMilestone, horizon);
    const mayYetSucceed =
      allDecided === null || (this.isWaiting && dependsOnStates(criterion, this.system, allDecided.end));
    if (firstSuccess === null && mayYetSucceed) {
      return Math.max(
        settings.limits.events ?? findLongestWait(this.setup.system, horizon),
        STRETCH.usual * length,
      );
    }
    const areSomeUndecided = lastDecision !== null && allDecided === null;
    return length * (areSomeUndecided ? STRETCH.whileUndecided : STRETCH.usual);
  }
}

/** A safety property holds for a whole run or not at all, so its violation also undoes a success. An outcome `success` stays. */
function addLaterHarm(measured: Verdict, later: Verdict, { properties }: Criterion): Verdict {
  const violated = properties.filter(
    (one) => measured.violated.includes(one) || (one.kind === 'always' && later.violated.includes(one)),
  );
  return {
    success: measured.success && violated.length === 0,
    unsafe: measured.unsafe || later.unsafe,
    undecided: measured.undecided,
    violated,
  };
}

/** Whether success may still come although every node has decided, as when it also needs acknowledgements. */
function dependsOnStates({ properties }: Criterion, system: System, { nodes }: End): boolean {
  let hasRead = false;
  const watch = (node: NodeEnd): NodeEnd => ({
    ...node,
    get state() {
      hasRead = true;
      return node.state;
    },
  });
  const watched = { nodes: nodes.map(watch) };
  for (const property of properties)
    if (property.kind !== 'always') evaluatePredicate(property, watched, system);
  return hasRead;
}

/** Returns the time of the last crash, recovery or change of a partition that a system plans, or 0. */
function findLastFault({ faults, network }: System): number {
  const times = [
    ...faults.crash.flatMap((crash) => ('at' in crash ? crash.at + (crash.recoverAfter ?? 0) : [])),
    ...network.partitions.flatMap(({ from, until }) => [from, until]),
  ];
  return Math.max(0, ...times.filter(Number.isFinite));
}
