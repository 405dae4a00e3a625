/* Runs an attack of the exact search in the simulator, which confirms it, and describes it as `fuzz` would. */

import { longestDelay } from '../../model/network.js';
import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { confirm } from '../fuzz/counterexamples.js';
import { findModelMistake } from '../fuzz/diagnostics/explain-violation.js';
import type { FuzzVerdict } from '../fuzz/fuzz.js';
import { attackRecords, type RoundCrash } from '../fuzz/timed/attack-record.js';
import { callOutcome, callPredicate, evaluateOutcomes } from '../properties/end-state.js';
import { evaluatePredicate, hasBuiltInPredicate, type Property } from '../properties/properties.js';
import { isExcused } from '../question/criterion.js';
import type { Condition } from '../question/record.js';
import { NoProof, type RoundProblem } from '../question/round-model.js';
import { violatedProperties } from '../results/result-provenance.js';
import type { Run } from '../results/run-record.js';
import { CrashingSimulation, type Interruption, withdrawDecisions } from '../simulate/crashing-simulation.js';
import { createRunner } from '../simulate/run.js';
import { getDefaultEventLimit } from '../simulate/run-limits.js';
import { silenceNodes } from '../state-space/fault-rules.js';
import { initialLocals } from '../state-space/initial-local-states.js';
import type { Move } from '../state-space/moves.js';
import { Replay } from '../state-space/replay.js';
import type { RoundAttack } from './choose-faults.js';

export interface SimulatedAttack {
  /** With the attack's inputs and silenced traitors. */
  readonly system: System;
  /** Its `outcomes` are empty, because the system's are not evaluated. */
  readonly run: Run;
  /** Those of the attack's `stops` that took place. */
  readonly interruptions: readonly Interruption[];
}

/** Runs an attack, whose losses replace those of the network. */
export function simulateAttack(
  given: System,
  { cast, lies, losses, stops, roundLength }: RoundAttack,
): SimulatedAttack {
  const system = silenceNodes({ ...given, inputs: cast.inputs }, cast.traitors);
  const lost = new Set(losses.map(({ round, from, to }) => `${round} ${from} ${to}`));
  let crashing: CrashingSimulation | undefined;
  const run = createRunner({ ...system, outcomes: {} }, getDefaultEventLimit(given), {
    lies,
    isSingleRun: true,
    loses: (from, to, time) => lost.has(`${Math.round(time / roundLength) + 1} ${from} ${to}`),
    createSimulation(...parts) {
      crashing = Object.assign(new CrashingSimulation(...parts), { stops });
      return crashing;
    },
  })({});
  withdrawDecisions(run);
  return { system, run, interruptions: crashing?.interruptions ?? [] };
}

export function endsInViolation(
  { system, run: { end }, interruptions }: SimulatedAttack,
  property: Property,
): boolean {
  return (
    !evaluatePredicate(property, end, system) &&
    !(interruptions.length > 0 && isExcused(property, system, end))
  );
}

/** Leaves out the losses that an attack does not need. The search has chosen the fewest only for the worlds that it came through. */
export function shrinkLosses(system: System, given: RoundAttack): RoundAttack {
  let attack = given;
  for (let count = Infinity; attack.losses.length < count; ) {
    count = attack.losses.length;
    for (const loss of attack.losses.toReversed()) {
      const shorter = { ...attack, losses: attack.losses.filter((other) => other !== loss) };
      if (endsInViolation(simulateAttack(system, shorter), attack.property)) attack = shorter;
    }
  }
  return attack;
}

/**
 * Confirms an attack in the simulator, and returns it as a verdict of `fuzz`.
 *
 * The verdict does not hold all that figures and explanations need, such as the crashes and the problem that was posed. That is stored
 * in the WeakMap `attackRecords`, keyed by the array `run.events`. A shallow copy of the run keeps it, whereas a deep copy or a saved
 * run does not.
 *
 * @param steps the effort of the search, which becomes `foundAfter`
 * @throws NoProof or ArgumentError if the run does not violate the property
 */
export function replayAttack(posed: RoundProblem, attack: RoundAttack, steps: number): FuzzVerdict {
  const { problem } = posed;
  const { property, cast, lies, losses } = attack;
  const { traitors, inputs } = cast;
  const loyalSystem = { ...problem.system, inputs };
  const simulated = simulateAttack(problem.system, attack);
  const { system, interruptions } = simulated;
  if (!endsInViolation(simulated, property)) throw new NoProof('the simulator does not confirm the attack');
  checkOutcome(property, system, simulated.run.end);

  const timed = listMoves(simulated);
  const moves = timed.map(({ move }) => move);
  const times = timed.map(({ time }) => time);
  // The search has seen only the end of the run, whereas it is enough for `eventually` to hold at some moment.
  const mayHoldEarlier =
    property.kind === 'eventually' && !property.isFinal && !hasBuiltInPredicate(property);
  if (mayHoldEarlier && holdsOnce(system, property, moves))
    throw new NoProof(`the property '${property.name}' holds only in the middle of a run`);
  const run =
    interruptions.length > 0 ? replayCrashes(simulated, property, moves) : confirm(system, property, moves);

  const delayBound = longestDelay(system.network.delay);
  const values = problem.timed?.values ?? inputs;
  attackRecords.set(run.events, {
    times,
    delayBound,
    loyalSystem,
    values,
    posed,
    isLockstep: true,
    crashes: interruptions.map((one) => describeCrash(one, attack)),
  });
  const listMessages = (node: number): Value[] => [
    ...new Map(
      lies.flatMap(({ from, message }) => (from === node ? [[JSON.stringify(message), message]] : [])),
    ).values(),
  ];
  const isLiveness = property.kind === 'eventually';
  const verdict: FuzzVerdict = {
    name: property.name,
    kind: property.kind,
    verdict: 'violated',
    steps: moves.length,
    cycle: isLiveness ? 0 : null,
    healedAfter: isLiveness ? 0 : null,
    foundAfter: steps,
    faults: {
      byzantine: Object.fromEntries(traitors.map((node) => [node, listMessages(node)])),
      // The messages that a crash cuts off count as lost.
      ...(moves.some(({ move }) => move === 'lose') && { lose: 'any' }),
      ...(interruptions.length > 0 && { crash: interruptions.length }),
      inputs,
    },
    run,
    moves,
    traitors,
    inputs,
    times,
    gst: 0,
    ...(traitors.length + losses.length + interruptions.length === 0 && { withoutTraitors: true }),
  };
  const cause = findModelMistake(problem, property, verdict);
  return cause === null ? verdict : { ...verdict, cause };
}

/** An outcome has returned no boolean. This ends the call, whereas the search leaves other mistakes to the random search, which `compare` does not always run. */
export class InvalidOutcome extends ArgumentError {}

function checkOutcome({ outcome }: Condition, system: System, end: End): void {
  try {
    if (outcome) callPredicate(`The outcome '${outcome}'`, callOutcome, system, outcome, end);
  } catch (error) {
    // One that throws may be written for other runs.
    const hasThrown = 'cause' in (error as Error);
    throw hasThrown ? error : new InvalidOutcome((error as Error).message);
  }
}

function holdsOnce(system: System, property: Property, moves: readonly Move[]): boolean {
  const replay = new Replay(system, initialLocals(system));
  return moves.some((move, time) => {
    replay.make(move, time);
    return evaluatePredicate(property, replay.end(), system);
  });
}

/** The moves lack a step that a crash cuts off before it has any effect, whereas the properties have seen its state. */
function replayCrashes(
  { system, run: { end } }: SimulatedAttack,
  property: Property,
  moves: readonly Move[],
): Run {
  const replay = new Replay(system, initialLocals(system));
  for (const [time, move] of moves.entries()) replay.make(move, time);
  const run = { ...replay.describePartialRun(), end, outcomes: evaluateOutcomes(system, end) };
  violatedProperties.set(run.events, property);
  return run;
}

function describeCrash(
  { node, time, recipients, reached, isAfterDecision }: Interruption,
  { roundLength }: RoundAttack,
): RoundCrash {
  const round = Math.round(time / roundLength) + 1;
  if (recipients.length > 0) return { node, round, moment: 'sending', reached };
  if (round === 1 && !isAfterDecision) return { node, round, moment: 'starting' };
  return {
    node,
    round: Math.max(1, round - 1),
    moment: isAfterDecision ? 'after deciding' : 'before deciding',
  };
}

interface TimedMove {
  readonly move: Move;
  readonly time: number;
}

/** Lists the moves of a simulated run with their times. A silent traitor needs no move to start. */
function listMoves({ run: { events, messages, byzantine }, interruptions }: SimulatedAttack): TimedMove[] {
  const steps = events.flatMap(({ kind, time, node, from, message, name }): TimedMove[] => {
    const crash = interruptions.find((one) => one.node === node && one.time === time);
    // A step has no effect if the crash comes before its decision and its broadcast.
    const isVoid = crash !== undefined && crash.recipients.length === 0 && !crash.isAfterDecision;
    if (kind === 'start')
      return byzantine.includes(node) || isVoid ? [] : [{ move: { move: 'start', node }, time }];
    if (kind === 'timer')
      return isVoid ? [] : [{ move: { move: 'timer', node, name: name as string }, time }];
    if (kind === 'crash')
      return [...listCutOff(crash as Interruption), { move: { move: 'crash', node }, time }];
    return [{ move: { move: 'deliver', from: from as number, to: node, message: message as Value }, time }];
  });
  const others = messages.flatMap(({ from, to, message, sent, lost, arrived, receivedBy }): TimedMove[] => {
    const link = { from, to, message };
    return [
      ...(byzantine.includes(from) ? [{ move: { move: 'lie', ...link } as const, time: sent }] : []),
      ...(lost ? [{ move: { move: 'lose', ...link } as const, time: sent }] : []),
      // A node that is down has no event for it.
      ...(arrived !== null && receivedBy === null
        ? [{ move: { move: 'deliver', ...link } as const, time: arrived }]
        : []),
    ];
  });
  return [...steps, ...others].sort((a, b) => a.time - b.time);
}

const listCutOff = ({ node: from, time, recipients, reached, message }: Interruption): TimedMove[] =>
  recipients
    .filter((to) => !reached.includes(to))
    .map((to) => ({ move: { move: 'lose', from, to, message }, time }));
