/*
 * A simulation in which nodes crash in the middle of a step. Unlike `stopping`, it leaves their roles and states as they are, so
 * runs with different crashes share one step cache.
 */

import type { NodeEvent } from '../../model/event.js';
import { countSendsBeforeDecision, type Local, localStep } from '../../model/step/local-step.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import type { StreamState } from '../random/random-streams.js';
import type { Run, RunEvent, Writable } from '../results/run-record.js';
import { typeOf } from '../state-space/handler-activity.js';
import { NO_TICKET } from './event-queue.js';
import type { SimulationFactory } from './run.js';
import { Simulation, type TrialObserver } from './simulation.js';
import { isSend } from './step-cache.js';

/**
 * A point at which a node can crash: one of its broadcasts, a start without any, and the moments just before and just after a decision,
 * unless a broadcast of the same step stands there. A step's consecutive sends of one type to different nodes count as one broadcast.
 */
export interface CrashPoint {
  readonly node: number;
  /** The position among the node's crash points, from 0. */
  readonly index: number;
  readonly recipients: readonly number[];
  /** The recipients whose state the message changed, or who reacted to it, in the run that passed this point. */
  readonly affected: readonly number[];
  /** Whether the step is complete, so that its decision stands. */
  readonly isAfterDecision: boolean;
  /** The number of events of the run, up to and including this step. */
  readonly events: number;
  readonly time: number;
}

/** A node stops for good at one of its crash points. A decision of the interrupted step stands if it came before that point. */
export interface Stop extends Pick<CrashPoint, 'node' | 'index'> {
  /** The nodes to which the interrupted broadcast is still sent. */
  readonly reached: readonly number[];
}

/** A stop that has happened. */
export interface Interruption extends Stop, Pick<CrashPoint, 'recipients' | 'isAfterDecision'> {
  readonly time: number;
  /** Whether it has decided earlier in the interrupted step. */
  readonly keepsDecision: boolean;
  /** What it was sending: to a node that it still reached, if there is one. Null without recipients. */
  readonly message: Value;
}

export class CrashingSimulation extends Simulation {
  /** At most one for each node. The caller may replace the list between trials. */
  stops: readonly Stop[] = [];
  /** Whether to fill `laterPoints`. Without them, only the nodes that stop need their steps examined. */
  listsPoints = false;
  /** The crash points that the last trial passed after its last crash, in order. */
  laterPoints: CrashPoint[] = [];
  interruptions: Interruption[] = [];
  private readonly passed = new Int32Array(this.system.nodes);
  private readonly isExamined = new Uint8Array(this.system.nodes);
  /** By the ticket of a message, the list `affected` of the point at which it was sent. */
  private readonly affectedLists = new Map<number, number[]>();
  private affected: number[] = [];
  private readonly sendsBeforeDecision = new WeakMap<Local, Map<NodeEvent, number>>();

  override trial(stream: StreamState, observer: TrialObserver | null = null, maxEvents?: number): boolean {
    this.passed.fill(0);
    this.isExamined.fill(Number(this.listsPoints));
    for (const { node } of this.stops) this.isExamined[node] = 1;
    if (this.affectedLists.size > 0) this.affectedLists.clear();
    this.laterPoints = [];
    this.interruptions = [];
    return super.trial(stream, observer, maxEvents);
  }

  protected override takeStep(node: number, local: number, event: number): void {
    if (this.isExamined[node]) this.takeExaminedStep(node, local, event);
    else super.takeStep(node, local, event);
  }

  private takeExaminedStep(node: number, local: number, event: number): void {
    const { cache } = this.steps;
    const before = cache.locals[local] as Local;
    const cause = cache.events[event] as NodeEvent;
    const result = this.steps.execute(node, local, event, this.eventCount);
    this.states[node] = cache.next[result] as number;
    const after = cache.locals[this.states[node] as number] as Local;
    const hasDecided = after.decisions.length > before.decisions.length;
    const first = cache.effectsFrom[result] as number;
    const end = cache.effectsFrom[result + 1] as number;
    // The numbers of states can be compared only while they are cached.
    if (first === end && this.isCaching && this.states[node] === local) return;
    if (this.listsPoints) this.affectedLists.get(this.ticket)?.push(node);
    const decidedAfter = !hasDecided
      ? Infinity
      : first === end
        ? 0
        : this.locateDecision(node, before, cause);

    let stop = decidedAfter === 0 ? this.passPoint(node, []) : undefined;
    let keepsDecision = false;
    let recipients: number[] | undefined;
    let type: string | undefined;
    let message: Value = null;
    let sends = 0;
    for (let i = first; i < end; i++) {
      const effect = cache.effects[i] as number;
      if (!isSend(effect)) {
        this.applyLocalEffect(node, cache.localEffect(effect));
        continue;
      }
      const to = cache.to[effect] as number;
      const { message: next } = cache.events[effect] as { message: Value };
      if (
        recipients === undefined ||
        typeOf(next) !== type ||
        recipients.includes(to) ||
        sends === decidedAfter
      ) {
        if (stop) break;
        type = typeOf(next);
        recipients = [];
        keepsDecision = sends >= decidedAfter;
        stop = this.passPoint(node, recipients);
      }
      sends++;
      recipients.push(to);
      const isSent = stop === undefined || stop.reached.includes(to);
      if (stop && (isSent || message === null)) message = next;
      if (!isSent) continue;
      const ticket = this.sendMessage(node, effect, i - first);
      if (this.listsPoints && ticket !== NO_TICKET) this.affectedLists.set(ticket, this.affected);
    }
    const isAfterDecision = stop === undefined && sends === decidedAfter;
    if (isAfterDecision || (sends === 0 && !hasDecided && after.started !== before.started)) {
      recipients = [];
      keepsDecision = isAfterDecision;
      stop = this.passPoint(node, recipients, isAfterDecision);
    }
    if (stop === undefined) return;

    if (hasDecided && !keepsDecision) this.replaceLocal(node, { ...after, decisions: before.decisions });
    const { index, reached } = stop;
    this.interruptions.push({
      node,
      index,
      reached,
      recipients: recipients ?? [],
      isAfterDecision,
      keepsDecision,
      time: this.clock,
      message,
    });
    this.immediate.unshift(cache.event(node, { event: 'crash' }));
    this.laterPoints = [];
  }

  /** Counts the sends of a step before its decision. The step cache does not keep that order, so the step is repeated once. */
  private locateDecision(node: number, before: Local, event: NodeEvent): number {
    const known = this.sendsBeforeDecision.get(before) ?? new Map<NodeEvent, number>();
    this.sendsBeforeDecision.set(before, known);
    if (!known.has(event)) {
      const step = runMuted(() => localStep(this.system, node, before, event));
      known.set(event, countSendsBeforeDecision(step, node));
    }
    return known.get(event) as number;
  }

  /** Records a crash point, and returns the stop that is planned for it. */
  private passPoint(node: number, recipients: readonly number[], isAfterDecision = false): Stop | undefined {
    const index = (this.passed[node] as number)++;
    if (this.listsPoints) {
      const { eventCount: events, clock: time } = this;
      this.affected = [];
      this.laterPoints.push({
        node,
        index,
        recipients,
        affected: this.affected,
        isAfterDecision,
        events,
        time,
      });
    }
    return this.stops.find((stop) => stop.node === node && stop.index === index);
  }

  private replaceLocal(node: number, local: Local): void {
    const { cache } = this.steps;
    // While the cache is paused, each node has one scratch entry.
    if (this.isCaching) this.states[node] = cache.local(node, local);
    else cache.locals[this.states[node] as number] = local;
  }
}

/** Lets `createRunner` record a run with these crashes. */
export const simulateStops =
  (stops: readonly Stop[]): SimulationFactory =>
  (...given) =>
    Object.assign(new CrashingSimulation(...given), { stops });

/** A step is recorded before it is taken, so it may show a decision that a crash has then prevented. */
export function withdrawDecisions({ events, end }: Run): void {
  for (const event of events as readonly Writable<RunEvent>[])
    if (!end.nodes[event.node]?.decisions.some((value) => deepEqual(value, event.decided)))
      delete event.decided;
}
