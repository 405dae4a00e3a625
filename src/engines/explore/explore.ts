import { formatKeyOrderWarning } from '../../model/key-order-check.js';
import { withPrintOnce } from '../../model/local-step.js';
import { checkSystem, type End, type Parameters, type System } from '../../model/system.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { drain } from '../../util/drain.js';
import { ArgumentError, ProtocolError } from '../../util/errors.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { checkMoves } from '../state-space/check-moves.js';
import { type ExploreFaults, resolveFaults, silenceByzantineNodes } from '../state-space/fault-rules.js';
import { Activity } from '../state-space/handler-activity.js';
import { Behaviour } from '../state-space/local-transitions.js';
import type { Move } from '../state-space/moves.js';
import { checkProperties, type Property, resolveSees } from '../state-space/properties.js';
import { advanceRules } from '../state-space/remaining-faults.js';
import { describeGrowth } from '../unbounded-growth.js';
import { warnInCell } from '../warn-in-cell.js';
import { Search } from './breadth-first-search.js';
import { checkConstraint } from './constraint.js';
import { type Coverage, computeCoverage, recordDeadEvents } from './diagnostics/coverage.js';
import { PurityMonitor } from './diagnostics/purity-monitor.js';
import { findVacuity } from './diagnostics/vacuity.js';
import { advanceWithTrace } from './error-trace.js';
import { planReductions, type ReduceOptions } from './reduction/plan-reductions.js';
import { rememberSetup } from './state-graph.js';
import { createSymmetricBehaviour } from './symmetry/preconditions.js';
import { buildLivenessVerdict, buildStateVerdicts, type Verdict } from './verdicts.js';
import { ParallelSearch, SearchWorkers, SingleThreadRequired } from './workers/parallel-search.js';

export type { Verdict };

export interface ExploreOptions {
  /** What to check. Default: nothing, and every state is visited. */
  readonly properties?: readonly Property[];
  /** What may go wrong. Default: nothing does. */
  readonly faults?: ExploreFaults;
  /**
   * Moves that have happened already: the search goes on from there. Their faults are taken off `faults`. The result counts states,
   * steps and moves from there; a run that it shows begins with these moves. Of `reduce` it can be combined with `dropDead` only, and one
   * thread searches. Default: none.
   */
  readonly from?: readonly Move[];
  /**
   * A constraint: the search expands only states in which it holds. It gets the states of the nodes, as a property
   * does, and the system. A state outside is counted and the properties are asked about it, but its successors are not
   * visited. So a protocol without an end can be explored up to a term, a length or a count. Where states lie outside,
   * `complete` is false, and a verdict is 'holds within' and not 'holds'. Default: none.
   *
   * With `symmetry` of `reduce` it must not tell interchangeable nodes apart. One thread searches, whatever `workers` says.
   *
   * @throws ArgumentError where it throws or does not answer true or false; the error lists the moves that lead there
   * @example
   * const counter = role<{ n: number }, never>({
   *   start: () => [{ n: 0 }, setTimer('tick', 1)],
   *   timer: { tick: ({ n }) => [{ n: n + 1 }, setTimer('tick', 1)] },
   * });
   * const endless = system({ nodes: 1, role: counter });
   * const even = sometimes('negative', ({ nodes: [one] }: End<{ n: number }>) => (one?.state?.n ?? 0) < 0);
   * const found = explore(endless, { within: ({ nodes: [one] }) => !(one?.state?.n > 3), properties: [even] });
   * [found.states, found.outside, found.properties[0]?.verdict]   // [6, 1, 'never within']
   */
  // biome-ignore lint/suspicious/noExplicitAny: it may name the type of the states it looks at, or none
  readonly within?: (at: End<any>, system: System) => boolean;
  /** Reductions: what may be left out because it cannot change a verdict. Default: nothing is. */
  readonly reduce?: ReduceOptions;
  /**
   * Where to stop: at so many states, or so many transitions away from the first. Default: 10 million states.
   *
   * `copies` ends nothing, but is a constraint as `within` is: the search does not expand a state in which more copies
   * of one message are in flight, so that a protocol which resends for ever can be explored. Default: any number. It
   * cannot be combined with `partialOrder`; with `dropDead`, copies that their node will ignore do not count.
   */
  readonly limits?: { readonly states?: number; readonly depth?: number; readonly copies?: number };
  /**
   * How many threads search. Default: 1. The result is the same for any number. Several threads save time from some
   * millions of states on, and cost a little with fewer. With FIFO channels, and with partialOrder or symmetry of
   * `reduce`, one thread searches, whatever this says. A search that the limit on states cuts off is repeated by one
   * thread, so that it does not depend on chance which states were visited.
   */
  readonly workers?: number;
  /** @deprecated Use `workers`. */
  readonly threads?: number;
}

/** What a search has found so far. */
export interface ExploreProgress {
  /** Distinct states. */
  readonly states: number;
  readonly transitions: number;
  /** The largest distance of a state found so far from the first, in transitions. */
  readonly depth: number;
  /** States found and not expanded yet. */
  readonly waiting: number;
  /** The memory that the states take, in bytes. */
  readonly bytes: number;
}

/** What a search has found. */
export interface Exploration<Outcome extends string = string> extends ExploreProgress {
  /**
   * Why the verdicts may mean less than they seem to, and what to do: for example, a message that no role handles, a fault
   * that cannot happen, or a handler that depends on the order of object keys. Absent if there is no such reason.
   */
  readonly warning?: string;
  readonly system: string;
  readonly parameters: Parameters;
  /** Whether every state was visited. */
  readonly complete: boolean;
  /**
   * Why the search ended before that: the limit that it reached; 'decided', when every property had its verdict; or
   * 'outside', when only states beyond the constraint were left.
   */
  readonly stopped: 'states' | 'depth' | 'decided' | 'interrupted' | 'outside' | null;
  /** How many of the states lie outside the constraint (`within`, `copies`): their successors were not visited. */
  readonly outside: number;
  /**
   * Where states are left: the number in a node's state that seems to grow without a bound, such as 'term of node 2 keeps
   * growing: 1, 2, 3, 4, …'; null where there is none.
   */
  readonly growth: string | null;
  /** The reductions that were made, in words. */
  readonly reductions: readonly string[];
  readonly properties: readonly Verdict<Outcome>[];
  /** Which handlers ran, and which never did. */
  readonly coverage: Coverage;
}

const MOST_STATES = 10_000_000;
const MOST_THREADS = 64;
/** How many states are expanded at a time: many for speed, fewer where progress is shown. */
const FAST = 1 << 16;
const TALKATIVE = 1 << 12;

/**
 * Visits every state that a system can reach, whatever is delivered next and whatever goes wrong within the given
 * limits: messages arrive in any order, each after any time; timers fire at any time; tosses show every possible face,
 * however unlikely. The delays, loss rates and crashes of the system itself are for the other engines.
 *
 * States are visited by their distance from the first, so a run that is shown is a shortest one. The search is exact:
 * states are compared, not fingerprints of them. It ends when all are visited, a limit is reached, or every property
 * has its verdict; then the states that are just as far away are visited as well.
 *
 * Source: the algorithm is breadth-first search, as in C. Baier and J.-P. Katoen, "Principles of model checking"
 * (2008), section 3.3.
 *
 * A property of the kind `eventually` is checked separately, on the graph of all states: this is for small systems.
 *
 * @throws ArgumentError for an option that is unknown or out of range, or a property that does not answer or is not pure
 * @throws ProtocolError where a handler breaks a rule; the error lists the moves that lead there
 * @example
 * const { states, properties } = explore(twoGenerals({ messages: 2 }), {
 *   faults: { lose: 'any' },
 *   properties: [always('both or none', ({ nodes: [a, b] }) => a?.decided === b?.decided)],
 * });
 * properties[0]?.verdict   // 'violated'
 */
export function explore<Outcome extends string>(
  system: System<Outcome>,
  options: ExploreOptions = {},
): Exploration<Outcome> {
  return drain(searching(system, options, FAST));
}

/**
 * {@link explore} in pieces, for whoever shows how far it has come: yields that every few milliseconds, and returns the
 * result. `withProgress(steps)` draws it in a cell. Told `'stop'`, it returns what it has found so far.
 *
 * @throws as {@link explore}
 * @example
 * const steps = exploreSteps(referencePaxos({ leaders: 2, acceptors: 3 }));
 * steps.next();
 * const { done } = steps.next('stop');
 * done   // true: so far and no further
 */
export function* exploreSteps<Outcome extends string>(
  system: System<Outcome>,
  options: ExploreOptions = {},
): Generator<ExploreProgress, Exploration<Outcome>, 'stop' | undefined> {
  return yield* searching(system, options, TALKATIVE);
}

function* searching<Outcome extends string>(
  given: System<Outcome>,
  userOptions: ExploreOptions,
  chunk: number,
): Generator<ExploreProgress, Exploration<Outcome>, 'stop' | undefined> {
  checkSystem('explore', given);
  const options = resolveAliases('explore', userOptions, { threads: 'workers' });
  checkOptionNames('explore', options, [
    'properties',
    'faults',
    'from',
    'within',
    'reduce',
    'limits',
    'workers',
  ]);
  checkOptionNames('limits of explore', options.limits ?? {}, ['states', 'depth', 'copies']);
  const givenProperties = checkProperties(options.properties ?? []).map(resolveSees);
  const givenConstraint = checkConstraint(options.within, options.limits?.copies);
  const all = resolveFaults(options.faults ?? {}, given);
  const system = withPrintOnce(silenceByzantineNodes(given, all) as System<Outcome>);
  const propertyMonitors = givenProperties.map((property) => new PurityMonitor(property, system));
  const withinMonitor = givenConstraint?.within && new PurityMonitor(givenConstraint.within, system);
  const monitors = withinMonitor ? [...propertyMonitors, withinMonitor] : propertyMonitors;
  const properties = propertyMonitors.map(({ monitored }) => monitored);
  const constraint = givenConstraint && { ...givenConstraint, within: withinMonitor?.monitored };
  const before = checkMoves(options.from ?? [], given, 'explore');
  if (before.length > 0 && (options.reduce?.symmetry || options.reduce?.partialOrder)) {
    throw new ArgumentError(
      'Where explore goes on from moves, of the reductions it knows dropDead only: leave out the others, or from.',
    );
  }
  const whole = advanceRules(system, all, before);
  const ofStates = properties.filter(({ kind }) => kind !== 'eventually');
  const limits = {
    states: checkInteger('states of limits', options.limits?.states ?? MOST_STATES, 1),
    depth: checkInteger('depth of limits', options.limits?.depth ?? Number.MAX_SAFE_INTEGER, 0),
  };
  const workers = checkInteger('workers', options.workers ?? 1, 1, MOST_THREADS);
  const {
    rules: kept,
    reductions,
    reductionOf,
    byOne,
  } = planReductions(all, options.reduce ?? {}, system, ofStates, constraint);
  // A search that need not try losses need not count them either.
  const rules = { ...whole, lose: Math.min(whole.lose, kept.lose) };
  const isSymmetric = options.reduce?.symmetry === true;
  const activity = new Activity(system.nodes);
  const behaviour = isSymmetric
    ? createSymmetricBehaviour(system, rules, properties, activity)
    : new Behaviour(system, activity);
  const alone = new Search(system, rules, ofStates, behaviour, reductionOf?.(behaviour), constraint);
  let search: Search | ParallelSearch = alone;
  let stopped = reasonToStop(search, limits);
  // The threads start only now: where the search cannot begin, nothing would end them.
  const pool = new SearchWorkers(byOne || before.length > 0 ? 1 : workers);
  let isOneNeeded = false;
  try {
    while (stopped === null && !search.complete) {
      const most = Math.min(chunk, Math.max(64, limits.states - search.states));
      if (search instanceof Search) search = pool.join(search);
      if (search instanceof Search) advanceWithTrace(search, most);
      else search.advance(most);
      const request = yield progressOf(search);
      stopped = request === 'stop' ? 'interrupted' : reasonToStop(search, limits);
    }
  } catch (error) {
    if (!(search instanceof ParallelSearch && isForOne(error))) throw error;
    isOneNeeded = true;
  } finally {
    pool.end();
  }
  // Before any path is rebuilt: that fails if the constraint has changed its mind.
  for (const monitor of monitors) monitor.verify();
  // The order in which threads reach states is random. But which run or error is shown, and which states of the last level
  // were visited, should always be the same; so one thread repeats the search.
  if (search instanceof ParallelSearch && (isOneNeeded || stopped === 'states' || search.found.size > 0)) {
    return yield* searching(given, { ...options, workers: 1 }, chunk);
  }
  const verdicts = buildStateVerdicts(system, ofStates, search, before);
  const known = new Map(verdicts.map((verdict) => [verdict.name, verdict]));
  const verdictOn = (property: Property): Verdict<Outcome> =>
    known.get(property.name) ??
    buildLivenessVerdict(
      system,
      whole,
      property,
      stopped === 'interrupted' ? 0 : limits.states,
      constraint,
      before,
      activity,
    );
  const allVerdicts = properties.map(verdictOn);
  const checkedLiveness = ofStates.length < properties.length && stopped !== 'interrupted';
  if (checkedLiveness) for (const monitor of monitors) monitor.verify();
  recordDeadEvents(alone);
  const result: Exploration<Outcome> = {
    system: system.name,
    parameters: system.parameters,
    ...progressOf(search),
    complete: search.complete && search.outside === 0,
    stopped: search.complete ? (search.outside > 0 ? 'outside' : null) : stopped,
    outside: search.outside,
    growth: isCutOff(stopped, search) ? describeGrowth(behaviour.locals) : null,
    reductions,
    properties: allVerdicts,
    coverage: computeCoverage(system, activity, isSymmetric ? system.symmetry : []),
  };
  alone.store.leave();
  const warning = [
    ...findVacuity({
      system: given,
      rules: all,
      result,
      activity,
      properties: propertyMonitors,
      isFromStart: before.length === 0,
    }),
    ...monitors.map((monitor) => monitor.findWarning()),
    formatKeyOrderWarning(activity.keyOrder),
  ]
    .filter((text) => text !== null)
    .map(warnInCell)
    .join(' ');
  const found = warning === '' ? result : { warning, ...result };
  const isWhole = !isSymmetric && options.reduce?.partialOrder !== true;
  return rememberSetup(found, { system, rules, reductionOf, isWhole, constraint: givenConstraint });
}

/** Whether one thread has to repeat the search: an error of a handler or a property, or a state that needs it. */
const isForOne = (error: unknown): boolean =>
  error instanceof ProtocolError || error instanceof ArgumentError || error instanceof SingleThreadRequired;

/** Whether a search was ended by a limit, or by whoever waited for it. */
const isCutOff = (stopped: Exploration['stopped'], search: Search | ParallelSearch): boolean =>
  stopped !== null && stopped !== 'decided' && !search.complete;

function reasonToStop(
  search: Search | ParallelSearch,
  limits: { readonly states: number; readonly depth: number },
): Exploration['stopped'] {
  if (search.states > limits.states) return 'states';
  // The other limits apply between two levels, so that all states at the same distance are visited.
  if (search.isAmidLevel) return null;
  if (search.decided) return 'decided';
  return search.depth >= limits.depth ? 'depth' : null;
}

function progressOf({
  states,
  transitions,
  depth,
  waiting,
  isBeyond,
  bytes,
}: Search | ParallelSearch): ExploreProgress {
  // States of the next level may have been found already.
  const farthest = waiting === 0 ? depth - 1 : depth + (isBeyond ? 1 : 0);
  return { states, transitions, depth: farthest, waiting, bytes };
}
