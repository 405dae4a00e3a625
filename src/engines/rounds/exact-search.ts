/*
 * The exact search for a protocol that `inRounds` has made. It tries every list of inputs with every lie, crash or loss, and so
 * either proves the properties for one size or finds an attack. Read the folder in this order:
 *
 * - `question/round-model.ts` says when the search applies, and against which faults.
 * - `node-states.ts` takes one node through one round, `crashed-states.ts` lets it crash, and `reachable-worlds.ts` takes all nodes
 *   through all rounds.
 * - `judge-worlds.ts` evaluates the properties, `node-watcher.ts` records what they read, and `end-table.ts` where they hold.
 * - `choose-faults.ts` turns a violation into an attack, and `replay-attack.ts` confirms that in the simulator.
 * - `two-camps.ts` is no part of it. It reuses these parts for a quick search that proves nothing.
 */

import { UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { MemoryError } from '../../util/resources/heap.js';
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import { watchSources } from '../../util/side-effects/nondeterminism.js';
import { PurityMonitor } from '../explore/diagnostics/purity-monitor.js';
import { listSuspects } from '../faults/suspects.js';
import {
  describeNoDecisions,
  type Finding,
  INPUTS_IGNORED,
  ONE_DECIDER,
} from '../fuzz/diagnostics/caveats.js';
import type { FuzzVerdict } from '../fuzz/fuzz.js';
import { type Paced, resumeWithin } from '../fuzz/pacer.js';
import { buildEnd } from '../properties/end-state.js';
import { hasBuiltInPredicate, isAgreement, type Property, validity } from '../properties/properties.js';
import { isTrueOf } from '../question/criterion.js';
import { takesInput } from '../question/input-values.js';
import type { Problem, TimedModel } from '../question/problem.js';
import {
  type Adversary,
  createRoundModel,
  NoProof,
  type RoundModel,
  type RoundProblem,
  TOO_MANY_STATES,
} from '../question/round-model.js';
import { isUserError } from '../shrink/goals.js';
import { silenceNodes } from '../state-space/fault-rules.js';
import { chooseFaults, type RoundAttack } from './choose-faults.js';
import { CrashedStates } from './crashed-states.js';
import { WorldJudge } from './judge-worlds.js';
import { InputNeeded, NodeStates } from './node-states.js';
import { type World, WorldSearch } from './reachable-worlds.js';
import { InvalidOutcome, replayAttack, shrinkLosses } from './replay-attack.js';
import { COST, WorkBudget } from './work-budget.js';

export type ExactResult =
  /** `steps` counts the distinct calls of `receive`. */
  | {
      readonly status: 'proved';
      readonly steps: number;
      /** Whether every decision of every run comes in the same round. */
      readonly decidesAtOnce: boolean;
    }
  /** No attack exists, but that says nothing about the protocol, for the reason that the random search would give. */
  | { readonly status: 'vacuous'; readonly steps: number; readonly finding: Finding }
  | {
      readonly status: 'broken';
      readonly steps: number;
      readonly attack: RoundAttack;
      readonly verdict: FuzzVerdict;
    }
  /** `reason` completes "There is no proof, because …". */
  | { readonly status: 'unknown'; readonly reason: string };

/** The limit on work is this much for each step that the random search may take, but at least for its default of 250,000. */
const WORK_PER_STEP = 500;
const LEAST_WORK = 250_000 * WORK_PER_STEP;

/** Returns the limit on the work of a search that stands in for a random one of so many steps. */
export const toWork = (steps: number): number => Math.max(LEAST_WORK, steps * WORK_PER_STEP);

/** The attack is the one with the fewest faults among this many violations, of which the best few have their losses shrunk. */
const VIOLATIONS = { compared: 256, shrunk: 4 };

/**
 * Proves the properties of a problem whose roles all come from `inRounds`, or finds an attack. After any `firstTraitors`, it tries the
 * adversaries from the weakest to the strongest. For each, it finds the reachable final states and checks the safety properties before
 * the others. The first property that is violated ends the search.
 *
 * Now and then it yields the share of `work` that it has spent, so that the caller can report progress or stop.
 *
 * @param work the limit of its `WorkBudget`. If that runs out, the status is 'unknown'.
 */
export const searchRounds = (posed: RoundProblem, work: number): Paced<ExactResult> =>
  runSearch(posed, work, (worldSearch, budget) => search(posed, worldSearch, budget));

/**
 * Reports every violation of a problem's only property, against every adversary, and returns whether it has finished. The report comes
 * directly after the evaluation, so a property can note what it has seen, and accept that from then on.
 */
export function* visitViolations(
  posed: RoundProblem,
  work: number,
  report: (attack: RoundAttack) => void,
): Paced<boolean> {
  const property = posed.problem.properties[0] as Property;
  const result = yield* runSearch(posed, work, function* (worldSearch, budget): Paced<true> {
    const judge = new WorldJudge(budget);
    for (const adversary of listAdversaries(posed)) {
      const ends = yield* findEnds(posed, worldSearch, budget, adversary);
      for (const attack of listAttacks(worldSearch, judge, property, ends)) {
        if (attack === undefined) yield budget.progress;
        else report(attack);
      }
    }
    return true;
  });
  return result === true;
}

type Search<Result> = (worldSearch: WorldSearch, budget: WorkBudget) => Paced<Result>;

function* runSearch<Result>(
  posed: RoundProblem,
  work: number,
  searchWorlds: Search<Result>,
): Paced<Result | Extract<ExactResult, { status: 'unknown' }>> {
  const refuseChance = (): never => {
    throw new NoProof('a handler or a property uses chance or a clock');
  };
  try {
    return yield* resumeWithin(
      (resume) => silenceHandlers(() => watchSources(resume, refuseChance)),
      searchUntilInputsSuffice(posed, createRoundModel(posed.problem), new WorkBudget(work), searchWorlds),
    );
  } catch (error) {
    if (error instanceof NoProof) return { status: 'unknown', reason: error.message };
    // The search keeps all its states, so a full heap is no sign that one of them grows.
    if (error instanceof MemoryError) return { status: 'unknown', reason: TOO_MANY_STATES };
    // The random search reports a user's mistake with the run that leads to it.
    if (isUserError(error) && !(error instanceof InvalidOutcome))
      return {
        status: 'unknown',
        reason: `a check failed (${error.message.split('\n')[0]?.replace(/\.$/, '')})`,
      };
    throw error;
  }
}

/**
 * Most protocols read their input only at the start, so the search first merges states that differ only in the input. Whenever a
 * handler throws `InputNeeded`, it starts again and keeps the inputs apart up to that round. All attempts share one budget.
 */
function* searchUntilInputsSuffice<Result>(
  posed: RoundProblem,
  model: RoundModel,
  budget: WorkBudget,
  searchWorlds: Search<Result>,
): Paced<Result> {
  for (let lastRoundWithInput = 0; ; ) {
    const nodes = new NodeStates(model, budget, lastRoundWithInput);
    const crashed = new CrashedStates(budget, !posed.problem.hasOnlyBuiltInPredicates);
    try {
      return yield* searchWorlds(new WorldSearch(model, nodes, crashed, budget), budget);
    } catch (error) {
      if (!(error instanceof InputNeeded)) throw error;
      lastRoundWithInput = error.round;
    }
  }
}

function* search(posed: RoundProblem, worldSearch: WorldSearch, budget: WorkBudget): Paced<ExactResult> {
  const { problem } = posed;
  const { system } = problem;
  const { nodes } = worldSearch;
  // An attack on safety says more than one on liveness.
  const properties = problem.properties.toSorted((a, b) => Number(isSafety(b)) - Number(isSafety(a)));
  const judge = new WorldJudge(budget);
  let variesInputs = false;

  for (const adversary of listAdversaries(posed)) {
    const ends = yield* findEnds(posed, worldSearch, budget, adversary);
    variesInputs ||= hasLoyalChoice(ends);

    for (const property of properties) {
      const attacks: RoundAttack[] = [];
      for (const found of listAttacks(worldSearch, judge, property, ends)) {
        if (found === undefined) yield budget.progress;
        else if (attacks.push(found) === VIOLATIONS.compared) break;
      }
      const shortest = sortByFaults(attacks).slice(0, VIOLATIONS.shrunk);
      const [attack] = sortByFaults(shortest.map((one) => shrinkLosses(system, one)));
      if (attack !== undefined)
        return {
          status: 'broken',
          steps: nodes.calls,
          attack,
          verdict: replayAttack(posed, attack, nodes.calls),
        };
    }
  }

  checkProvable(problem, judge);
  const finding = findVacuity(properties, judge, variesInputs);
  return finding
    ? { status: 'vacuous', steps: nodes.calls, finding }
    : { status: 'proved', steps: nodes.calls, decidesAtOnce: nodes.decidingRounds.size <= 1 };
}

/** Where the runs against one adversary end. */
interface Ends {
  readonly traitors: readonly number[];
  readonly worlds: readonly World[];
  /** One for each list of inputs, with silent traitors. */
  readonly systems: readonly System[];
}

function* findEnds(
  { problem }: RoundProblem,
  worldSearch: WorldSearch,
  budget: WorkBudget,
  adversary: Adversary,
): Paced<Ends> {
  const { traitors } = adversary;
  const inputLists = listInputs(problem, traitors, budget);
  const worlds = yield* worldSearch.findFinalWorlds(adversary, inputLists);
  const attacked = silenceNodes(problem.system, traitors);
  return { traitors, worlds, systems: inputLists.map((inputs) => ({ ...attacked, inputs })) };
}

/** Whether a loyal node has more than one input. That of a traitor, such as a commander in `faulty`, cannot make a difference. */
const hasLoyalChoice = ({ traitors, systems }: Ends): boolean =>
  systems.some(({ inputs }) =>
    inputs.some((input, node) => !traitors.includes(node) && input !== systems[0]?.inputs[node]),
  );

/** Yields an attack for each violation of a property, and undefined when it is time to pause. */
function* listAttacks(
  worldSearch: WorldSearch,
  judge: WorldJudge,
  property: Property,
  { traitors, worlds, systems }: Ends,
): Generator<RoundAttack | undefined> {
  for (const violation of judge.findViolations(property, worlds, traitors, systems))
    yield violation &&
      chooseFaults(
        worldSearch,
        { traitors, inputs: (systems[violation.inputList] as System).inputs },
        violation,
      );
}

const sortByFaults = (attacks: readonly RoundAttack[]): RoundAttack[] =>
  attacks.toSorted((a, b) => a.lies.length + a.losses.length - (b.lies.length + b.losses.length));

/** @throws NoProof for a mistake of which the random search warns */
function checkProvable({ system, properties, timed }: Problem, { hasSecondDecision }: WorldJudge): void {
  if (timed?.triesOneInput) throw new NoProof('there is only one input');
  if (hasSecondDecision) throw new NoProof('a node decides two different values');
  const unstarted = buildEnd(system, Array(system.nodes).fill(UNSTARTED));
  for (const property of properties.filter((one) => !hasBuiltInPredicate(one))) {
    if (new PurityMonitor(property).findWarning() !== null)
      throw new NoProof(`the property '${property.name}' keeps state between calls`);
    if (property.kind === 'eventually' && !property.isFinal && isTrueOf(property, unstarted, system))
      throw new NoProof(`the property '${property.name}' is true before any node has started`);
  }
}

/** This is the slides' non-triviality: a protocol that never decides, or decides the same for all inputs, cannot disagree. */
function findVacuity(
  properties: readonly Property[],
  judge: WorldJudge,
  variesInputs: boolean,
): Finding | null {
  const { mostDeciders, decisionReaders, dependsOnInputs } = judge;
  if (mostDeciders === 0 && decisionReaders.size > 0) return describeNoDecisions([...decisionReaders]);
  if (mostDeciders === 1 && properties.some(isAgreement)) return ONE_DECIDER;
  return variesInputs && !dependsOnInputs ? INPUTS_IGNORED : null;
}

const isSafety = ({ kind }: Property): boolean => kind === 'always';

/** Yields the weaker adversaries first, so that an attack has no more faulty nodes than it needs, and no loss if it needs no fault. */
function* listAdversaries({ problem: { system, timed }, faults }: RoundProblem): Generator<Adversary> {
  const { conduct, isLossy, firstTraitors = [] } = faults;
  const most = (timed as TimedModel).traitors ?? 0;
  const { certain, possible } = listSuspects(system, most);
  function* choose(count: number, from: number): Generator<number[]> {
    if (count === 0) yield [...certain];
    else
      for (let i = from; i < possible.length; i++)
        for (const rest of choose(count - 1, i + 1))
          yield [possible[i] as number, ...rest].sort((a, b) => a - b);
  }
  const mayLie = conduct === 'lies';
  if (firstTraitors.length > 0)
    yield { traitors: firstTraitors.toSorted((a, b) => a - b), mayLie, crashes: 0, isLossy };
  if (isLossy && (certain.length === 0 || conduct === 'crashes'))
    yield { traitors: [], mayLie, crashes: 0, isLossy: false };
  for (let count = 0; count <= most; count++) {
    if (conduct === 'crashes') yield { traitors: [], mayLie, crashes: count, isLossy, mostCrashes: most };
    else if (count >= certain.length)
      for (const traitors of choose(count - certain.length, 0))
        yield { traitors, mayLie, crashes: 0, isLossy };
  }
}

/** Lists every assignment of inputs. A traitor's input matters only to `validity`, and perhaps to a user's property. */
function listInputs(
  { system, timed, properties }: Problem,
  traitors: readonly number[],
  budget: WorkBudget,
): Value[][] {
  const { values } = timed as TimedModel;
  const variesTraitors = properties.some((one) => !hasBuiltInPredicate(one) || one.holds === validity.holds);
  const choices = system.inputs.map((input, node) => {
    if (values === null || !takesInput(system, node)) return [input];
    return traitors.includes(node) && !variesTraitors ? values.slice(0, 1) : values;
  });
  return budget.combine(choices, COST.world);
}
