/* What success means for a system, and how a run is judged by it. */
import type { End, NodeEnd, System } from '../../model/system.js';
import { formatList } from '../../util/format-text.js';
import { callPredicate } from '../end-state.js';
import { specifications } from '../specification.js';
import {
  atEnd,
  consistency,
  decisionsIn,
  evaluatePredicate,
  judgesOutcomes,
  type Property,
  termination,
  unanimity,
  validity,
} from '../state-space/properties.js';

export interface Criterion {
  readonly source: 'properties' | 'built-in' | 'outcome' | 'consensus';
  /** Completes "Success means that …". */
  readonly description: string;
  readonly properties: readonly Property[];
  /** Those of the properties whose verdict the end of a run does not show. */
  readonly transient: readonly Property[];
}

/** The outcome `success`. It is written for the end of a run, and may throw earlier. `judgeEnd` reports what it throws there. */
const successOutcome = atEnd('success', (end, { outcomes }) => {
  try {
    return outcomes.success?.(end) === true;
  } catch {
    return false;
  }
});

export function chooseCriterion(
  system: System,
  given: readonly Property[] | undefined,
  hasTraitors: boolean,
): Criterion {
  if (given !== undefined) {
    const description = `the run satisfies ${formatList(given.map(({ name }) => `“${name}”`))}`;
    const transient = given.filter((one) => !one.isFinal && !judgesOutcomes(one));
    return { source: 'properties', description, properties: given, transient };
  }
  const declared = specifications.get(system.outcomes);
  if (declared)
    return {
      source: 'built-in',
      description: declared.success,
      properties: declared.properties,
      transient: [],
    };
  if ('success' in system.outcomes)
    return {
      source: 'outcome',
      description: 'the run meets the system’s own goal, outcomes.success',
      properties: [successOutcome],
      transient: [],
    };

  const hasInputs = system.inputs.some((input) => input !== null);
  // Byzantine consensus may decide a default value if the inputs differ.
  const valid = hasTraitors ? [unanimity] : [validity, unanimity];
  return {
    source: 'consensus',
    description: `consensus is reached (agreement${hasInputs ? ', validity' : ''} and termination)`,
    properties: [consistency, ...(hasInputs ? valid : []), termination],
    transient: [],
  };
}

export const VERDICTS = ['success', 'unsafe', 'undecided'] as const;

/** Null for a run in which all nodes agree, but the user's outcome `success` is false, as when a transaction aborts. */
export type Verdict = (typeof VERDICTS)[number] | null;

/** @param settled the verdicts that earlier states have given to transient properties */
export function judgeEnd(
  { source, properties }: Criterion,
  system: System,
  end: End,
  settled?: ReadonlyMap<Property, boolean>,
): Verdict {
  const holds = (property: Property): boolean =>
    settled?.get(property) ?? evaluatePredicate(property, end, system);
  if (source !== 'outcome') {
    const violated = properties.filter((property) => !holds(property));
    if (violated.length === 0)
      return properties.includes(termination) && isAbandoned(end) ? 'undecided' : 'success';
    return violated.some(({ kind }) => kind === 'always') ? 'unsafe' : 'undecided';
  }
  const askOutcome = (name: string): boolean | undefined => {
    const outcome = system.outcomes[name];
    return outcome && callPredicate(`The outcome '${name}'`, outcome, end);
  };
  if (askOutcome('success')) return 'success';
  if (askOutcome('unsafe') ?? !holds(consistency)) return 'unsafe';
  return (askOutcome('undecided') ?? !holds(termination)) ? 'undecided' : null;
}

/** Termination holds vacuously if every node fails before any has decided. */
const isAbandoned = (end: End): boolean =>
  end.nodes.every(({ crashed, byzantine }) => crashed || byzantine) && decisionsIn(end).length === 0;

/** Follows one run, to find its verdict and the time that success took. */
export class RunJudge {
  /** Whether the judge must see every step, and not only those in which a node decides, crashes or recovers. */
  readonly readsStates: boolean;
  private readonly criterion: Criterion;
  private readonly system: System;
  private readonly settled = new Map<Property, boolean>();
  private deciders = 0;
  private lastDecision: number | null = null;
  /** Whether a liveness property has been false. Null before the first state. */
  private hasWaited: boolean | null = null;
  /** Since when all liveness properties have held. Null if one does not. */
  private liveSince: number | null = null;

  constructor(criterion: Criterion, system: System) {
    this.criterion = criterion;
    this.system = system;
    this.readsStates = !criterion.properties.every(judgesOutcomes);
  }

  get isWaiting(): boolean {
    return this.liveSince === null;
  }

  /** Call it for the last state at each time, and for every state if the criterion has transient properties. */
  observe(end: End, time: number): void {
    const { criterion, system, settled } = this;
    for (const property of criterion.transient) {
      const decisive = property.kind === 'eventually';
      if (!settled.has(property) && evaluatePredicate(property, end, system) === decisive)
        settled.set(property, decisive);
    }
    const deciders = end.nodes.filter(hasDecided).length;
    if (deciders > this.deciders) this.lastDecision = time;
    this.deciders = deciders;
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
    this.liveSince = isLive ? (this.liveSince ?? time) : null;
  }

  finish(end: End): {
    readonly verdict: Verdict;
    readonly time: number | null;
    readonly isComplete: boolean;
  } {
    const verdict = judgeEnd(this.criterion, this.system, end, this.settled);
    // A condition that holds from the start, such as agreement, says nothing about when the work was done.
    const time = this.readsStates && this.hasWaited ? this.liveSince : this.lastDecision;
    const isComplete = this.hasWaited
      ? !this.isWaiting || verdict === null
      : termination.holds(end, this.system);
    return { verdict, time: verdict === 'success' ? time : null, isComplete };
  }
}

const hasDecided = ({ decided, byzantine }: NodeEnd): boolean => decided !== undefined && !byzantine;
