/*
 * Runs a system once without loss, before its trials, to learn whether it falls silent. It counts as never silent if that run is still
 * going long after it has succeeded. The events that it needed are then its *horizon*, the unit in which `run-judge.ts` limits a trial.
 */

import { measureDeclaredLength } from '../../model/in-rounds.js';
import type { Local } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { experimentCalls, specifications } from '../built-ins/specification.js';
import { listStoppingNodes, markStoppedNodes } from '../faults/faulty-nodes.js';
import { buildEnd } from '../properties/end-state.js';
import { judgeEnd } from '../question/criterion.js';
import type { Criterion } from '../question/record.js';
import { type StreamState, trialStreams } from '../random/random-streams.js';
import { AuditedSimulation } from '../simulate/audited-simulation.js';
import { getDefaultEventLimit } from '../simulate/run-limits.js';
import type { Simulation } from '../simulate/simulation.js';
import { type Ending, findLongestWait } from './run-judge.js';
import { RunProgress } from './run-progress.js';
import type { Setup } from './set-up.js';

export interface RunLength {
  readonly ending: Ending;
  readonly events: number;
  /**
   * The number of events up to its last decision, crash, recovery or first success. In a survey, its first unsafe state after that
   * counts too. Null if the run never succeeded and some node never decided.
   */
  readonly eventsNeeded: number | null;
}

/** The result of one run without loss, on a fixed seed. */
export interface Survey extends RunLength {
  readonly end: End;
  /** Whether it drew a random number. */
  readonly isRandom: boolean;
}

/** A protocol at one size, without the grid's faults. */
export interface FaultFree {
  readonly setup: Setup;
  /** Runs it without loss at the first call, which a built-in protocol seldom needs. Null if the user's code fails. */
  survey(): Survey | null;
}

export function createFaultFree(setup: Setup): FaultFree {
  let known: Survey | null | undefined;
  return {
    setup,
    survey() {
      if (known === undefined) known = surveyRun(setup);
      return known;
    },
  };
}

/**
 * Returns the horizon of a protocol that is measured at its first success, and otherwise null.
 *
 * @param setup with its crashes, and with its traitors as silent nodes
 */
export function findHorizon(setup: Setup, faultFree: FaultFree): number | null {
  const { until, outcomes, faults } = setup.system;
  if (until !== undefined) return hasBuiltInDeadline(setup) ? (faultFree.survey()?.events ?? null) : null;
  // The other built-in protocols stop by themselves.
  if (specifications.has(outcomes)) return null;

  const usual = faultFree.survey();
  if (usual === null) return null;
  // A node may wait for a faulty one for ever, or need longer because of it, as when it elects a new leader.
  const hasFaults =
    listStoppingNodes(setup.system).length > 0 ||
    faults.crash.length > 0 ||
    Object.keys(faults.byzantine).length > 0;
  const faulty = (hasFaults && surveyRun(setup, { forcesCrashes: true })) || usual;
  const eventsNeeded = faulty.eventsNeeded ?? usual.eventsNeeded;
  if (isEndless(usual, setup)) return Math.max(usual.eventsNeeded as number, eventsNeeded as number);
  return isEndless({ ...faulty, eventsNeeded }, setup) ? eventsNeeded : null;
}

/** Returns the setup's `longestWait`. Undefined if the user has limited the runs, and for a built-in protocol, which stops by itself. */
export function chooseLongestWait({ system, settings }: Setup, faultFree: FaultFree): number | undefined {
  if (system.until !== undefined || settings.limits.events !== undefined) return undefined;
  if (specifications.has(system.outcomes)) return undefined;
  const usual = faultFree.survey();
  return findLongestWait(system, usual?.ending === 'rest' ? usual.events : 0);
}

/** Raft's `within` is no `until` of the user's. It only limits the wait for the first success. */
function hasBuiltInDeadline({ system, settings }: Setup): boolean {
  const call = experimentCalls.get(system.roles);
  if (call === undefined || settings.until !== undefined) return false;
  return specifications.has(call.experiment) && call.system?.until === system.until;
}

/** An endless run has this many times the events that it needed. A shorter one may have been cut off only because it is large. */
const ENDLESS_FACTOR = { usual: 20, underUsersLimit: 8 };

export function isEndless({ ending, events, eventsNeeded }: RunLength, { settings }: Setup): boolean {
  const factor = settings.limits.events === undefined ? ENDLESS_FACTOR.usual : ENDLESS_FACTOR.underUsersLimit;
  return ending === 'event limit' && eventsNeeded !== null && events >= factor * eventsNeeded;
}

/** Returns null if the user's code fails. The trials then report that, with the run that leads there. */
export function surveyRun(setup: Setup, { trial = 0, forcesCrashes = false } = {}): Survey | null {
  const { system: given, settings, criterion } = setup;
  const crash = given.faults.crash.map((one) => (forcesCrashes ? { ...one, chance: 1 } : one));
  const system: System = {
    ...given,
    network: { ...given.network, loss: 0 },
    faults: { ...given.faults, crash },
  };
  const simulation = new AuditedSimulation(system, {
    until: system.until ?? Infinity,
    maxEvents: settings.limits.events ?? getDefaultEventLimit(system),
    skipsAudits: true,
  });
  try {
    // The seed is fixed, so that the user's seed cannot change how a protocol is measured.
    return runMuted(() =>
      simulation.run(trial, trialStreams(1), (chosen, stream) =>
        followRun(chosen, stream, system, criterion),
      ),
    );
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof ArgumentError) return null;
    throw error;
  }
}

/** Reading the states is slow. So they are read only after a decision, and whenever the run has grown by this factor. */
const LOOK_FACTOR = 1.1;

function followRun(
  simulation: Simulation,
  stream: StreamState,
  system: System,
  criterion: Criterion,
): Survey {
  const progress = new RunProgress(criterion, system);
  let last = { time: 0, node: 0, decisions: 0 };
  let milestone: Look | undefined;
  let isUnsafe = false;
  const isUnsafeAt = (end: End): boolean => {
    try {
      return judgeEnd(criterion, system, end).unsafe;
    } catch {
      // An outcome may be written for the end of a run. The trials report what it throws there.
      return false;
    }
  };
  const look = (): End => {
    const [end, events] = [
      markStoppedNodes(system, buildEnd(system, simulation.locals())),
      simulation.eventCount,
    ];
    const isMilestone = progress.advance(end, last.time, events);
    // The trials must last long enough to meet the same harm.
    const isFirstHarm = !isUnsafe && progress.result !== null && isUnsafeAt(end);
    isUnsafe ||= isFirstHarm;
    if (isMilestone || isFirstHarm) milestone = { end, events };
    return end;
  };

  const declared = measureDeclaredLength(system.roles);
  let nextLook = system.nodes;
  let hasDecision = false;
  const isFinished = simulation.trial(stream, {
    // A step is announced before it is taken, so this is where the previous one is seen.
    onStep(time, node, _event, before) {
      const { eventCount: events, steps, states } = simulation;
      hasDecision ||=
        (steps.cache.locals[states[last.node] as number] as Local).decisions.length > last.decisions;
      if (events >= nextLook || (hasDecision && time > last.time)) {
        const end = look();
        if (milestone && events > declared.events && hasOutgrown({ end, events }, milestone))
          simulation.cutOff();
        nextLook = events * LOOK_FACTOR;
        hasDecision = false;
      }
      last = { time, node, decisions: before.decisions.length };
    },
  });
  const end = look();
  return {
    end,
    ending: readEnding(simulation, isFinished),
    events: simulation.eventCount,
    eventsNeeded: progress.result && (milestone as Look).events,
    isRandom: stream.draws > 0,
  };
}

export function readEnding({ stopped }: Simulation, isFinished: boolean): Ending {
  if (!isFinished) return 'event limit';
  return stopped ? 'time limit' : 'rest';
}

interface Look {
  readonly end: End;
  readonly events: number;
}

const GROWTH = { factor: 8, leastEvents: 1_000, eventsTimesCharacters: 5e8 };

/** If states grow for ever, so does the cost of a step. Such a run is given up once it is long enough to count as endless, and costly. */
function hasOutgrown({ end, events }: Look, milestone: Look): boolean {
  if (events <= Math.max(GROWTH.leastEvents, ENDLESS_FACTOR.usual * milestone.events)) return false;
  const size = JSON.stringify(end).length;
  return (
    events * size > GROWTH.eventsTimesCharacters &&
    size > GROWTH.factor * JSON.stringify(milestone.end).length
  );
}
