/*
 * Follows one run, to find its verdict, its cost and the time that success took.
 *
 * It also ends the runs of a protocol that never falls silent. Such a protocol has a *horizon*: the number of events after which
 * nothing of importance happened in a run without loss (see `survey.ts`). Other protocols run until they stop.
 */
import type { End, NodeEnd, System } from '../../model/system.js';
import { evaluatePredicate, judgesOutcomes, type Property, termination } from '../state-space/properties.js';
import { type Criterion, judgeEnd, type Verdict } from './criterion.js';
import type { Settings } from './options.js';
import type { Setup } from './set-up.js';

/** 'settled' means that the judge has ended a run whose work was done, and 'error' that a handler failed on a traitor's message. */
export type Ending = 'rest' | 'settled' | 'time limit' | 'event limit' | 'error';

export interface Judgement {
  readonly verdict: Verdict;
  /** Null unless the run succeeded. */
  readonly time: number | null;
  readonly messages: number;
  /** Whether it has all the decisions that it needs, right or wrong. */
  readonly isComplete: boolean;
  readonly ending: Ending;
  readonly end: End;
  /** What the system's measures see. In a run that the judge ends, it is the moment at which the work was done. */
  readonly measuredEnd: End;
}

/** A run whose work is done goes on until it is this many times as long, in case a node changes its decision, or decides late. */
const GRACE_FACTOR = { usual: 2, whileUndecided: 20 };

/** A run whose work is not done is by default cut off at this many horizons, but not before this many events. */
const PATIENCE = { horizons: 50, events: 10_000 };

/**
 * Whether a run that was cut off shows that its protocol never falls silent. It must be far longer than its work, or it may only be
 * large. A limit that the user has lowered allows less.
 */
export const outlastsWork = (events: number, work: number, { limits }: Settings): boolean =>
  events >= work * (limits.events === undefined ? 20 : 8);

export class RunJudge {
  /** Whether the judge must see every step, and not only those in which a node decides, crashes or recovers. */
  readonly readsStates: boolean;
  /** Whether the ends that it is shown must have true states, which later steps do not change. */
  readonly needsStates: boolean;
  /** The number of events at the last decision, crash or recovery, or the last change of a liveness property. */
  lastNews = 0;
  /** Whether the run has succeeded, or all correct nodes have decided. */
  isDone = false;
  private readonly criterion: Criterion;
  private readonly system: System;
  private readonly horizon: number | null;
  private readonly patience: number;
  private readonly settled = new Map<Property, boolean>();
  private decisions = 0;
  private deciders = 0;
  private crashed = 0;
  private lastDecision: number | null = null;
  /** Whether a liveness property has been false. Null before the first state. */
  private hasWaited: boolean | null = null;
  /** Since when all liveness properties have held. Null if one does not. */
  private liveSince: number | null = null;
  private messages = 0;
  /** With a horizon: the times at which messages were sent, each with the number of earlier ones. */
  private readonly sendings: { readonly time: number; readonly earlier: number }[] = [];
  /** The run ends at this number of events. */
  private lastEvent = Infinity;
  /** The time of the last fault that its system plans, and the events until then. */
  private lastFault = 0;
  private eventsAtFault = 0;
  private endAtNews: End | null = null;

  /** @param system that of the setup, with the inputs and the traitors of this run */
  constructor({ criterion, horizon, settings }: Setup, system: System) {
    this.criterion = criterion;
    this.system = system;
    this.horizon = horizon;
    this.patience = settings.limits.events ?? Math.max(PATIENCE.events, PATIENCE.horizons * (horizon ?? 0));
    this.readsStates = !criterion.properties.every(judgesOutcomes);
    this.needsStates = this.readsStates || (this.endsRuns && Object.keys(system.measures).length > 0);
    if (!this.endsRuns) return;
    this.lastFault = findLastFault(system);
    this.lastEvent = this.patience;
  }

  /** The number of events that it took to succeed and to decide. Null if the run has done neither. */
  get work(): number | null {
    return this.isDone ? this.lastNews : null;
  }

  get isWaiting(): boolean {
    return this.liveSince === null;
  }

  /** A system that has a time limit is judged at that time. */
  private get endsRuns(): boolean {
    return this.horizon !== null && this.system.until === undefined;
  }

  shouldEnd(time: number, events: number): boolean {
    if (time <= this.lastFault) this.eventsAtFault = events;
    // The nodes need time to notice a fault.
    return events >= this.lastEvent && events > GRACE_FACTOR.usual * this.eventsAtFault;
  }

  countMessages(time: number, count: number): void {
    if (this.horizon !== null && this.sendings.at(-1)?.time !== time)
      this.sendings.push({ time, earlier: this.messages });
    this.messages += count;
  }

  /** Call it for the last state at each time, and for every state if the criterion has transient properties. */
  observe(end: End, time: number, events: number): void {
    const { criterion, system, settled } = this;
    for (const property of criterion.transient) {
      const decisive = property.kind === 'eventually';
      if (!settled.has(property) && evaluatePredicate(property, end, system) === decisive)
        settled.set(property, decisive);
    }
    let decisions = 0;
    let deciders = 0;
    let crashed = 0;
    for (const node of end.nodes) {
      decisions += node.byzantine ? 0 : node.decisions.length;
      deciders += Number(hasDecided(node));
      crashed += Number(node.crashed);
    }
    if (deciders > this.deciders) this.lastDecision = time;
    const isLiveAt = (at: End): boolean =>
      criterion.properties.every(
        (one) =>
          one.kind === 'always' || evaluatePredicate(one, at, system) || (at === end && settled.has(one)),
      );
    const isLive = isLiveAt(end);
    // A node may have decided at its start, before any state could be seen.
    this.hasWaited ??=
      !isLive ||
      !isLiveAt({ nodes: end.nodes.map((node) => ({ ...node, decided: undefined, decisions: [] })) });
    this.hasWaited ||= !isLive;
    const haveAllDecided = deciders > 0 && termination.holds(end, system);
    const isDone = haveAllDecided || (isLive && this.hasWaited);
    const wasDone = this.isDone;
    const isNews =
      decisions > this.decisions ||
      crashed !== this.crashed ||
      isLive === this.isWaiting ||
      isDone !== this.isDone;
    this.liveSince = isLive ? (this.liveSince ?? time) : null;
    this.decisions = decisions;
    this.deciders = deciders;
    this.crashed = crashed;
    this.isDone = isDone;
    if (!isNews) return;
    this.lastNews = events;
    if (!this.endsRuns) return;
    if (!wasDone || time === this.lastDecision) this.endAtNews = end;
    const length = Math.max(events, this.horizon ?? 0);
    if (!isDone || (!isLive && this.dependsOnStates(end)))
      this.lastEvent = Math.max(this.patience, GRACE_FACTOR.usual * length);
    else
      this.lastEvent = length * GRACE_FACTOR[haveAllDecided || deciders === 0 ? 'usual' : 'whileUndecided'];
  }

  /** Whether success may still come although every node has decided, as when it also needs acknowledgements. */
  private dependsOnStates({ nodes }: End): boolean {
    let hasRead = false;
    const watch = (node: NodeEnd): NodeEnd => ({
      ...node,
      get state() {
        hasRead = true;
        return node.state;
      },
    });
    const watched = { nodes: nodes.map(watch) };
    for (const property of this.criterion.properties)
      if (property.kind !== 'always') evaluatePredicate(property, watched, this.system);
    return hasRead;
  }

  /** @param given 'event limit' also for a run that `shouldEnd` has ended */
  finish(end: End, given: Ending): Judgement {
    const verdict = judgeEnd(this.criterion, this.system, end, this.settled);
    const ending = given === 'event limit' && this.endsRuns && this.isDone ? 'settled' : given;
    // A condition that holds from the start, such as agreement, says nothing about when the work was done.
    const time = verdict.success && this.readsStates && this.hasWaited ? this.liveSince : this.lastDecision;
    const isRejected = this.criterion.source === 'outcome' && !verdict.unsafe && !verdict.undecided;
    const isComplete =
      ending === 'settled' ||
      (this.hasWaited ? !this.isWaiting || isRejected : termination.holds(end, this.system));
    const firstLater = this.isDone && time !== null && this.sendings.find((one) => one.time > time);
    return {
      verdict,
      time: verdict.success ? time : null,
      messages: firstLater ? firstLater.earlier : this.messages,
      isComplete,
      ending,
      end,
      measuredEnd: (this.isDone && this.endAtNews) || end,
    };
  }
}

const hasDecided = ({ decided, byzantine }: NodeEnd): boolean => decided !== undefined && !byzantine;

function findLastFault({ faults, network }: System): number {
  const times = [
    ...faults.crash.flatMap((crash) =>
      'at' in crash ? [crash.at, crash.at + (crash.recoverAfter ?? 0)] : [],
    ),
    ...network.partitions.flatMap(({ from, until }) => [from, until]),
  ];
  return Math.max(0, ...times.filter(Number.isFinite));
}
