/*
 * Turns a witness of a timed search (see `../runner.ts`) into the counterexample that `fuzz` reports, once the search
 * has ended. It first tries some further runs, the *rivals*, and shrinks the shortest.
 *
 * A timed witness has a *script*: its cast, its tosses and the adversary's choices, from which the run can be repeated
 * (`shrink-script.ts`). To *audit* a script is to check that its run keeps to the timing and forges no signature
 * (`audit.ts`).
 */

import type { System } from '../../../model/system.js';
import { runMuted } from '../../../util/side-effects/mute-console.js';
import type { Property } from '../../properties/properties.js';
import { toRoundProblem } from '../../question/round-model.js';
import { toMoves } from '../../state-space/execution.js';
import { type Counterexample, confirm } from '../counterexamples.js';
import type { Witness } from '../runner.js';
import type { Cast } from './arena.js';
import { attackRecords } from './attack-record.js';
import { type AuditReport, auditRun } from './audit.js';
import { listTimeouts, type Script, shrinkScript } from './shrink-script.js';
import type { TimedRunner } from './timed-runner.js';

export interface TimedCounterexample extends Counterexample {
  readonly cast: Cast;
  readonly times: readonly number[];
  readonly gst: number;
  readonly doubt: string | null;
}

/** Other witnesses may be shorter, so up to this many are collected, in runs of this many steps together. */
const MAX_RIVALS = 6;
const RIVAL_STEPS = 20_000;

/**
 * A rival to a run that comes to rest is cut off at this multiple of its length. Otherwise one that never rests would go on to
 * the bound, with ever slower steps if the states grow.
 */
const MAX_RIVAL_FACTOR = 20;

/** A witness with more moves than this would give a diagram that nobody can read, which is worth a longer search. */
const MAX_READABLE_MOVES = 250;
const RIVAL_STEPS_IF_UNREADABLE = 150_000;

/** Of a run that misses the bound, this many moves per pair of nodes are shown after the bound has begun to count. */
const SHOWN_MOVES_PER_LINK = 8;

/** Audits a script against the model of a runner's problem. */
export function auditScript(
  { arena }: TimedRunner,
  script: Script,
  signers?: Map<string, number>,
  problem = arena.problem,
): AuditReport {
  const { cast, trace, times, gst, by } = script;
  const system = arena.buildSystem(cast);
  const moves = toMoves(trace, system.network.fifo);
  return runMuted(() => auditRun(problem, { system, moves, times, gst, isAtRest: by === 'rest' }, signers));
}

/**
 * Shrinks a witness that has passed the audit, audits the result, and confirms it with `Replay`.
 *
 * @throws ProtocolError if a handler breaks a rule that only the full checks detect
 */
export function buildTimedCounterexample(runner: TimedRunner, witness: Witness): TimedCounterexample {
  const { arena } = runner;
  const property = arena.problem.properties[witness.property] as Property;
  const found = findShortestWitness(runner, witness);
  const signers = new Map<string, number>();
  auditScript(runner, found, signers);
  const isLegal = (script: Script): boolean => auditScript(runner, script, signers).breach === null;
  const shrunk = runMuted(() => arena.watch(() => shrinkScript(arena, witness.property, found, isLegal)));
  const report = auditScript(runner, shrunk, signers);
  const script = report.breach === null ? shrunk : found;

  const system: System = arena.buildSystem(script.cast);
  const allMoves = toMoves(script.trace, system.network.fifo);
  let shown = allMoves.length;
  if (script.by === 'bound') {
    shown = Math.min(shown, script.calmAfter + SHOWN_MOVES_PER_LINK * system.nodes ** 2);
    if (allMoves[shown - 1]?.move === 'lie') shown += 1;
  }
  const moves = allMoves.slice(0, shown);
  const healedAfter = script.times.findIndex((time) => time >= script.gst);
  const run = runMuted(() => confirm(system, property, moves));
  const times = script.times.slice(0, shown);
  const { delayBound, traitors } = arena.model;
  const loyalSystem = traitors === null ? null : { ...arena.problem.system, inputs: script.cast.inputs };
  attackRecords.set(run.events, {
    times,
    delayBound,
    loyalSystem,
    values: arena.values,
    posed: toRoundProblem(arena.problem),
  });
  return {
    moves,
    run,
    cycle: script.by === 'rest' ? 0 : null,
    healedAfter: script.by === 'state' ? null : healedAfter < 0 ? moves.length : healedAfter,
    cast: script.cast,
    times,
    gst: script.gst,
    doubt: (script === shrunk ? report : auditScript(runner, found, signers)).doubt,
  };
}

/** Shrinking removes messages more easily than rounds, so fewer timeouts count first. */
function isShorter(script: Script, other: Script): boolean {
  const fewer = script.by === 'state' ? listTimeouts(other).length - listTimeouts(script).length : 0;
  return fewer === 0 ? script.trace.length < other.trace.length : fewer > 0;
}

function findShortestWitness(runner: TimedRunner, witness: Witness): Script {
  let best = witness.script as Script;
  let steps = 0;
  let rivals = 0;
  const isWorthSearching = (): boolean =>
    best.trace.length > MAX_READABLE_MOVES && best.gst > 0 && best.by !== 'bound'
      ? steps < RIVAL_STEPS_IF_UNREADABLE
      : steps < RIVAL_STEPS && rivals < MAX_RIVALS;
  for (let run = witness.run + 1; isWorthSearching() && !runner.pacer.mustStop(); run++) {
    const maxSteps = best.by === 'rest' ? MAX_RIVAL_FACTOR * (best.trace.length + 1) : RIVAL_STEPS;
    const result = runner.run(run, [witness.property], Math.min(maxSteps, RIVAL_STEPS));
    steps += 1 + result.steps;
    for (const { script } of result.witnesses) {
      rivals += 1;
      if (script && isShorter(script, best) && auditScript(runner, script).breach === null) best = script;
    }
  }
  return best;
}
