import { deepEqual } from '../../model/value.js';
import { type Observation, viewOf } from '../node-view.js';
import type { Violation } from '../refutation.js';
import { findViolation } from './agreement-conditions.js';
import { COIN_SEQUENCES, type Problem } from './problem.js';
import { buildRealSystem, type RingPlace } from './ring.js';
import { type RealRun, type RealScenario, replayScenario, runScenario } from './scenario-run.js';
import { isOver, type SynchronousRun } from './synchronous-network.js';

/** A part of the ring: these places are loyal, and who is missing in the real system is a traitor. */
interface Part {
  readonly places: readonly RingPlace[];
  readonly ring: SynchronousRun;
  readonly loyal: readonly number[];
}

/**
 * Runs a scenario of the ring in the real system, and evaluates the conditions there.
 *
 * By `run`, if the loyal nodes see the same as in the ring then, up to the order of what comes at the same time, and that breaks a
 * condition. Else by `replay`, in the order of the ring.
 */
export function verifyScenario(
  question: Problem,
  part: Part,
): { readonly real: RealRun; readonly broken: Violation | null } {
  const scenario = realScenario(question, part);
  // Only where all coins show the same does it not matter whose turn it is to toss; whose random timer is set always matters.
  if (question.face === COIN_SEQUENCES[0] && !part.ring.hasRandomTimers) {
    const real = runScenario(scenario);
    const broken = brokenIn(real, question, part);
    if (broken !== null && (real.forges || differing(real, part, inAnyOrder) === undefined))
      return { real, broken };
  }
  const real = replayScenario(scenario);
  const different = real.forges ? undefined : differing(real, part, (view) => view);
  // On this the proof rests, so it is looked at each time.
  if (different !== undefined) {
    throw new Error(`a mistake in covering: node ${different} does not see what it sees in the ring`);
  }
  return { real, broken: brokenIn(real, question, part) };
}

/** Each traitor says to each loyal node what that one hears in the ring from a node with the traitor's number. */
function realScenario(
  { protocol, nodes, form, maxEvents, face, signers }: Problem,
  { places, ring, loyal }: Part,
): RealScenario {
  const idOf = (at: number) => (places[at] as RingPlace).id;
  const ids = loyal.map(idOf);
  const inputOf = (id: number) => places[loyal[ids.indexOf(id)] ?? 0]?.input ?? 0;
  return {
    system: (byzantine) => buildRealSystem(protocol, nodes, form, inputOf, byzantine),
    nodes,
    loyal: ids,
    speeches: ring.speeches
      .filter(({ from, to }) => loyal.includes(to) && !ids.includes(from))
      .map((speech) => ({ ...speech, to: idOf(speech.to) })),
    until: ring.end === 'over' ? Infinity : ring.time,
    maxEvents,
    tosses: ring.tosses,
    face,
    signers,
  };
}

function brokenIn(
  { run }: RealRun,
  { form, nodes }: Problem,
  { places, ring, loyal }: Part,
): Violation | null {
  const ends = loyal.map((at) => {
    const { id, input } = places[at] as RingPlace;
    return { id, input, decisions: run.end.nodes[id]?.decisions ?? [] };
  });
  return findViolation(form, ends, isOver(ring), nodes - loyal.length);
}

type View = readonly Observation[];

const inAnyOrder = (view: View): View =>
  view
    .map((sight) => ({ sight, text: JSON.stringify(sight.what) }))
    .sort((a, b) => a.sight.time - b.sight.time || (a.text < b.text ? -1 : 1))
    .map(({ sight }) => sight);

/** A loyal node that does not see what its place sees in the ring. */
function differing(
  { run }: RealRun,
  { places, ring, loyal }: Part,
  ordered: (view: View) => View,
): number | undefined {
  const idOf = (at: number) => (places[at] as RingPlace).id;
  const at = loyal.find((place) => {
    // `replay` does not show a start without effects.
    const later = (view: View) => ordered(view.filter(({ what }) => what[0] !== 'start'));
    const [real, there] = [later(viewOf(run, idOf(place))), later(ring.views[place] as View)];
    // The real run is over when its own nodes have decided; others of the ring may take longer.
    const length = Math.min(real.length, there.length);
    return !deepEqual(real.slice(0, length), there.slice(0, length));
  });
  return at === undefined ? undefined : idOf(at);
}
