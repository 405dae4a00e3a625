/* Finds the moments at which a run first succeeds, and at which all its nodes have decided. */

import type { End, System } from '../../model/system.js';
import { evaluatePredicate, type Property, termination } from '../properties/properties.js';
import type { Criterion } from '../question/record.js';

/** A run after all its events at one time. */
interface Moment {
  readonly time: number;
  readonly end: End;
  messages: number;
}

/** What a run has achieved so far. A state is *live* if it has all that success needs, apart from safety. */
export class RunProgress {
  messages = 0;
  /** The first live state after one that was not. A condition that holds from the start, such as agreement, is no achievement. */
  firstSuccess: Moment | null = null;
  allDecided: Moment | null = null;
  /** The last time at which a node made its first decision. */
  lastDecision: number | null = null;
  /** The last time at which a node crashed or recovered, or 0. */
  lastCrash = 0;
  /** Null while the state is not live. */
  liveSince: number | null = null;
  /** The number of events at the last milestone: a decision, a crash, a recovery or the first success. */
  eventsAtMilestone = 0;
  /** The verdicts that the states so far have given to transient properties. */
  readonly settled = new Map<Property, boolean>();
  private readonly criterion: Criterion;
  private readonly system: System;
  private counts = { decisions: 0, deciders: 0, crashed: 0 };
  /** Whether some state was not live. Undefined before the first. */
  private hasWaited: boolean | undefined;

  constructor(criterion: Criterion, system: System) {
    this.criterion = criterion;
    this.system = system;
  }

  /** The moment at which a protocol that never falls silent is measured. */
  get result(): Moment | null {
    return this.firstSuccess ?? this.allDecided;
  }

  /** Takes the next state, and returns whether it is a milestone. */
  advance(end: End, time: number, events: number): boolean {
    const { system, messages, counts: before, result: earlierResult } = this;
    const counts = countNodes(end);
    this.counts = counts;
    if (counts.deciders > before.deciders) this.lastDecision = time;
    if (counts.crashed !== before.crashed) this.lastCrash = time;

    // A node may have decided at its start, before any state could be seen.
    this.hasWaited ??= !this.isLive(end) || !this.isLive(forgetDecisions(end));
    this.settleTransientProperties(end);
    const isLive = this.isLive(end);
    this.hasWaited ||= !isLive;
    this.liveSince = isLive ? (this.liveSince ?? time) : null;

    // Of several states at one time, the last counts.
    if (this.firstSuccess === null || this.firstSuccess.time === time) {
      const succeeds = isLive && this.hasWaited && counts.crashed < system.nodes;
      this.firstSuccess = succeeds ? { time, end, messages } : null;
    }
    if (this.allDecided === null || this.allDecided.time === time) {
      const haveAllDecided = counts.deciders > 0 && termination.holds(end, system);
      this.allDecided = haveAllDecided ? { time, end, messages } : null;
    }

    const isMilestone =
      counts.decisions > before.decisions ||
      counts.crashed !== before.crashed ||
      this.result !== earlierResult;
    if (isMilestone) this.eventsAtMilestone = events;
    return isMilestone;
  }

  private settleTransientProperties(end: End): void {
    for (const property of this.criterion.transient) {
      const decisive = property.kind === 'eventually';
      if (!this.settled.has(property) && evaluatePredicate(property, end, this.system) === decisive)
        this.settled.set(property, decisive);
    }
  }

  private isLive(end: End): boolean {
    return this.criterion.properties.every(
      (one) => one.kind === 'always' || this.settled.has(one) || evaluatePredicate(one, end, this.system),
    );
  }
}

function countNodes({ nodes }: End): { decisions: number; deciders: number; crashed: number } {
  const counts = { decisions: 0, deciders: 0, crashed: 0 };
  for (const { decisions, decided, crashed, byzantine } of nodes) {
    counts.crashed += Number(crashed);
    if (byzantine) continue;
    counts.decisions += decisions.length;
    counts.deciders += Number(decided !== undefined);
  }
  return counts;
}

const forgetDecisions = ({ nodes }: End): End => ({
  nodes: nodes.map((node) => ({ ...node, decided: undefined, decisions: [] })),
});
