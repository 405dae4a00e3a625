/*
 * The exact search for a protocol that `inRounds` has made. It tries every position of the traitors, every list of inputs and
 * every lie, and so either proves the properties for one size or finds an attack. Read the folder in this order:
 *
 * - `round-model.ts` says when the search applies.
 * - `node-states.ts` takes one node through one round, and `reachable-worlds.ts` all nodes through all rounds.
 * - `judge-worlds.ts` evaluates the properties, and `replay-lies.ts` confirms a violation in the simulator.
 */

import { UNSTARTED } from '../../../model/step/local-step.js';
import type { Value } from '../../../model/values/value.js';
import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import { silenceHandlers } from '../../../util/mute-console.js';
import { watchSources } from '../../../util/nondeterminism.js';
import { PurityMonitor } from '../../explore/diagnostics/purity-monitor.js';
import {
  describeNoDecisions,
  type Finding,
  INPUTS_IGNORED,
  ONE_DECIDER,
} from '../../fuzz/diagnostics/caveats.js';
import type { FuzzVerdict } from '../../fuzz/fuzz.js';
import type { Problem, TimedModel } from '../../fuzz/options.js';
import { type Paced, resumeWithin } from '../../fuzz/pacer.js';
import { takesInput } from '../../fuzz/timed/inputs.js';
import { isTrueOf } from '../../question/criterion.js';
import { buildEnd } from '../../results/end-state.js';
import { silenceNodes } from '../../state-space/fault-rules.js';
import { consistency, judgesOutcomes, type Property, validity } from '../../state-space/properties.js';
import { WorldJudge } from './judge-worlds.js';
import { InputNeeded, NodeStates } from './node-states.js';
import { WorldSearch } from './reachable-worlds.js';
import { chooseLies, type RoundAttack, replayAttack } from './replay-lies.js';
import { createRoundModel, NoProof, type RoundModel } from './round-model.js';
import { COST, WorkBudget } from './work-budget.js';

export type ExactResult =
  /** `steps` counts the distinct calls of `receive`. */
  | { readonly status: 'proved'; readonly steps: number }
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

/** The attack is the one with the fewest lies among this many violations. */
const COMPARED_VIOLATIONS = 64;

/**
 * Settles a problem whose roles all come from `inRounds`. It yields now and then, so that the caller can report progress or stop.
 *
 * @param steps the limit of the random search that it stands in for
 */
export function* tryEveryLie(problem: Problem, steps: number): Paced<ExactResult> {
  const refuseChance = (): never => {
    throw new NoProof('a handler or a property uses chance or a clock');
  };
  const budget = new WorkBudget(Math.max(LEAST_WORK, steps * WORK_PER_STEP));
  try {
    return yield* resumeWithin(
      (resume) => silenceHandlers(() => watchSources(resume, refuseChance)),
      searchUntilInputsSuffice(problem, createRoundModel(problem), budget),
    );
  } catch (error) {
    if (error instanceof NoProof) return { status: 'unknown', reason: error.message };
    // The random search reports a user's mistake with the run that leads to it.
    if (error instanceof ProtocolError || error instanceof ArgumentError)
      return {
        status: 'unknown',
        reason: `a check failed (${error.message.split('\n')[0]?.replace(/\.$/, '')})`,
      };
    throw error;
  }
}

/** Most protocols read their input only at the start. The search assumes so, until a handler shows otherwise. */
function* searchUntilInputsSuffice(
  problem: Problem,
  model: RoundModel,
  budget: WorkBudget,
): Paced<ExactResult> {
  for (let lastRoundWithInput = 0; ; ) {
    try {
      return yield* search(problem, model, new NodeStates(model, budget, lastRoundWithInput), budget);
    } catch (error) {
      if (!(error instanceof InputNeeded)) throw error;
      lastRoundWithInput = error.round;
    }
  }
}

function* search(
  problem: Problem,
  model: RoundModel,
  nodes: NodeStates,
  budget: WorkBudget,
): Paced<ExactResult> {
  const { system, timed } = problem;
  // An attack on safety says more than one on liveness.
  const properties = problem.properties.toSorted((a, b) => Number(isSafety(b)) - Number(isSafety(a)));
  const worldSearch = new WorldSearch(model, nodes, budget);
  const judge = new WorldJudge(budget);
  let variesInputs = false;

  for (const traitors of listPositions(system.nodes, (timed as TimedModel).traitors ?? 0)) {
    const inputLists = listInputs(problem, traitors, budget);
    variesInputs ||= inputLists.length > 1;
    const worlds = yield* worldSearch.findFinalWorlds(traitors, inputLists);
    const attacked = silenceNodes(system, traitors);
    const systems = inputLists.map((inputs) => ({ ...attacked, inputs }));

    for (const property of properties) {
      const attacks: RoundAttack[] = [];
      for (const violation of judge.findViolations(property, worlds, systems)) {
        if (violation === undefined) yield nodes.calls;
        else {
          const cast = { traitors, inputs: inputLists[violation.inputList] as Value[] };
          attacks.push({ property, cast, lies: chooseLies(model, nodes, traitors, violation) });
          if (attacks.length === COMPARED_VIOLATIONS) break;
        }
      }
      const [attack] = attacks.sort((a, b) => a.lies.length - b.lies.length);
      if (attack !== undefined)
        return {
          status: 'broken',
          steps: nodes.calls,
          attack,
          verdict: replayAttack(problem, attack, nodes.calls),
        };
    }
  }

  checkProvable(problem, judge);
  const finding = findVacuity(properties, judge, variesInputs);
  return finding
    ? { status: 'vacuous', steps: nodes.calls, finding }
    : { status: 'proved', steps: nodes.calls };
}

/** @throws NoProof for a mistake of which the random search warns */
function checkProvable({ system, properties }: Problem, { hasSecondDecision }: WorldJudge): void {
  if (hasSecondDecision) throw new NoProof('a node decides two different values');
  const unstarted = buildEnd(system, Array(system.nodes).fill(UNSTARTED));
  for (const property of properties.filter((one) => !judgesOutcomes(one))) {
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
  if (mostDeciders === 1 && properties.some(({ holds }) => holds === consistency.holds)) return ONE_DECIDER;
  return variesInputs && !dependsOnInputs ? INPUTS_IGNORED : null;
}

const isSafety = ({ kind }: Property): boolean => kind === 'always';

/** Yields every set of up to `most` nodes, the smaller ones first, so that an attack has no more traitors than it needs. */
function* listPositions(nodes: number, most: number): Generator<number[]> {
  function* choose(count: number, from: number): Generator<number[]> {
    if (count === 0) yield [];
    else
      for (let node = from; node < nodes; node++)
        for (const rest of choose(count - 1, node + 1)) yield [node, ...rest];
  }
  for (let count = 0; count <= most; count++) yield* choose(count, 0);
}

/** Lists every assignment of inputs. A traitor's input matters only to `validity`, and perhaps to a user's property. */
function listInputs(
  { system, timed, properties }: Problem,
  traitors: readonly number[],
  budget: WorkBudget,
): Value[][] {
  const { values } = timed as TimedModel;
  const variesTraitors = properties.some((one) => !judgesOutcomes(one) || one.holds === validity.holds);
  const choices = system.inputs.map((input, node) => {
    if (values === null || !takesInput(system, node)) return [input];
    return traitors.includes(node) && !variesTraitors ? values.slice(0, 1) : values;
  });
  return budget.combine(choices, COST.world);
}
