/* Runs a system once without loss, before its trials, to learn how it ends and whether it ever falls silent. */
import type { Local } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { ArgumentError, ProtocolError } from '../../util/errors.js';
import { runMuted } from '../../util/mute-console.js';
import { buildEnd } from '../results/end-state.js';
import { AuditedSimulation } from '../simulate/audited-simulation.js';
import { type StreamState, trialStreams } from '../simulate/random-streams.js';
import { MAX_EVENTS } from '../simulate/run-limits.js';
import type { Simulation } from '../simulate/simulation.js';
import { outlastsWork, RunJudge } from './run-judge.js';
import type { Setup } from './set-up.js';

export interface Survey {
  readonly end: End;
  readonly ending: 'rest' | 'time limit' | 'event limit';
  readonly events: number;
  /** The number of events that it took to succeed and to decide. Null if it did neither. */
  readonly work: number | null;
}

/** A protocol at one size, without the grid's faults. */
export interface FaultFree {
  readonly setup: Setup;
  /** Runs it at the first call. A built-in protocol seldom needs that. */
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

/** The states are looked at when a node has decided, and whenever the run has grown by this factor. */
const LOOK_FACTOR = 1.1;

/**
 * If states grow for ever, so does the cost of a step. A run that is this many times as long as its work therefore ends
 * once its states have grown by that `size` since, and its events times their characters exceed the budget.
 */
const GROWTH = { factor: 20, size: 8, leastEvents: 1_000, budget: 5e8 };

/** A system with a time limit is followed past that limit for this many times its events, and at least this many events. */
const BEYOND_LIMIT = { factor: 25, leastEvents: 2_000 };

/** Returns null if the user's code fails. The trials then report that, with the run that leads there. */
export function surveyRun(
  setup: Setup,
  { trial = 0, maxEvents = Infinity, forcesCrashes = false } = {},
): Survey | null {
  const { system: given, settings } = setup;
  const crash = given.faults.crash.map((one) => (forcesCrashes ? { ...one, chance: 1 } : one));
  const system: System = {
    ...given,
    network: { ...given.network, loss: 0 },
    faults: { ...given.faults, crash },
  };
  const follow = (simulation: Simulation, stream: StreamState): Survey => {
    const judge = new RunJudge({ ...setup, horizon: null }, system);
    const countDecisions = (node: number): number =>
      (simulation.steps.cache.locals[simulation.states[node] as number] as Local).decisions.length;
    let nextLook = system.nodes;
    let last = { time: 0, node: 0, decisions: 0 };
    let hasNews = false;
    let endAtNews: End | undefined;
    const isFinished = simulation.trial(stream, {
      onStep(time, node, _event, before) {
        const events = simulation.eventCount;
        hasNews ||= countDecisions(last.node) > last.decisions;
        if (events >= nextLook || (hasNews && time > last.time)) {
          const end = buildEnd(system, simulation.locals());
          judge.observe(end, last.time, events);
          const isLong = events > Math.max(GROWTH.leastEvents, GROWTH.factor * judge.lastNews);
          if (judge.lastNews === events) endAtNews = end;
          const size = isLong ? JSON.stringify(end).length : 0;
          if (events * size > GROWTH.budget && size > GROWTH.size * JSON.stringify(endAtNews ?? end).length)
            simulation.cutOff();
          nextLook = events * LOOK_FACTOR;
          hasNews = false;
        }
        last = { time, node, decisions: before.decisions.length };
      },
    });
    const end = buildEnd(system, simulation.locals());
    const events = simulation.eventCount;
    judge.observe(end, last.time, events);
    const ending = !isFinished ? 'event limit' : simulation.stopped ? 'time limit' : 'rest';
    return { end, ending, events, work: judge.work };
  };
  const simulation = new AuditedSimulation(system, {
    until: system.until ?? Infinity,
    maxEvents: Math.min(maxEvents, settings.limits.events ?? MAX_EVENTS),
    skipsAudits: true,
  });
  try {
    // The seed is fixed, so that the user's seed cannot change how a protocol is measured.
    return runMuted(() => simulation.run(trial, trialStreams(1), follow));
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof ArgumentError) return null;
    throw error;
  }
}

/**
 * Returns the horizon of a protocol that never falls silent, and null for one that does. A call's own `until` needs none.
 *
 * @param usualWork the work without faults, in case the faults of this setup keep the nodes from deciding
 */
export function findHorizon(
  setup: Setup,
  survey: Survey | null,
  usualWork: number | null = null,
): number | null {
  if (survey === null || setup.settings.until !== undefined) return null;
  if (survey.ending === 'time limit') {
    const unlimited = { ...setup, system: { ...setup.system, until: undefined } };
    const maxEvents = Math.max(BEYOND_LIMIT.leastEvents, BEYOND_LIMIT.factor * survey.events);
    return findHorizon(unlimited, surveyRun(unlimited, { maxEvents }), usualWork);
  }
  const work = survey.work ?? usualWork;
  return survey.ending === 'event limit' && work !== null && outlastsWork(survey.events, work, setup.settings)
    ? work
    : null;
}
