import { deepEqual } from '../../model/value.js';
import { type Observation, viewOf } from '../node-view.js';
import type { Violation } from '../refutation.js';
import { findViolation } from './agreement-conditions.js';
import { buildRealSystem, type RingPlace } from './build-ring.js';
import { COIN_SEQUENCES, type Problem } from './problem-parameters.js';
import { type RealRun, type RealScenario, replayScenario, runScenario } from './scenario-run.js';
import { isOver, type SynchronousRun } from './synchronous-network.js';

/** The loyal positions of a scenario. The real system's other nodes are traitors. */
interface Arc {
  readonly places: readonly RingPlace[];
  readonly ring: SynchronousRun;
  readonly loyal: readonly number[];
}

/**
 * Runs a scenario in the real system, and evaluates the conditions there.
 *
 * It prefers `run`, provided that this violates a condition and that the loyal nodes see the same as in the ring, up
 * to the order of simultaneous events. Otherwise it uses `replay`, in the ring's order.
 */
export function verifyScenario(
  problem: Problem,
  arc: Arc,
): { readonly real: RealRun; readonly broken: Violation | null } {
  const scenario = buildRealScenario(problem, arc);
  // `run` assigns tosses and random delays in global order, which is harmless only if all tosses are equal and no
  // timer is random.
  if (problem.face === COIN_SEQUENCES[0] && !arc.ring.hasRandomTimers) {
    const real = runScenario(scenario);
    const broken = findViolationIn(real, problem, arc);
    if (broken !== null && (real.forges || findDifferingNode(real, arc, sortSimultaneous) === undefined))
      return { real, broken };
  }
  const real = replayScenario(scenario);
  const different = real.forges ? undefined : findDifferingNode(real, arc, (view) => view);
  // The proof depends on this, so it is checked every time.
  if (different !== undefined) {
    throw new Error(
      `Internal error in covering: the view of node ${different} differs from its view in the ring. Please report this bug.`,
    );
  }
  return { real, broken: findViolationIn(real, problem, arc) };
}

/** Each traitor sends each loyal node what that node receives in the ring from the traitor's id. */
function buildRealScenario(problem: Problem, { places, ring, loyal }: Arc): RealScenario {
  const idOf = (at: number) => (places[at] as RingPlace).id;
  const ids = loyal.map(idOf);
  const inputOf = (id: number) => places[loyal[ids.indexOf(id)] ?? 0]?.input ?? 0;
  return {
    ...problem,
    system: (byzantine) => buildRealSystem(problem, inputOf, byzantine),
    loyal: ids,
    sentMessages: ring.sentMessages
      .filter(({ from, to }) => loyal.includes(to) && !ids.includes(from))
      .map((sent) => ({ ...sent, to: idOf(sent.to) })),
    until: ring.end === 'over' ? Infinity : ring.time,
    tosses: ring.tosses,
  };
}

function findViolationIn(
  { run }: RealRun,
  { form, nodes }: Problem,
  { places, ring, loyal }: Arc,
): Violation | null {
  const ends = loyal.map((at) => {
    const { id, input } = places[at] as RingPlace;
    return { id, input, decisions: run.end.nodes[id]?.decisions ?? [] };
  });
  return findViolation(form, ends, isOver(ring), nodes - loyal.length);
}

type View = readonly Observation[];

const sortSimultaneous = (view: View): View =>
  view
    .map((observation) => ({ observation, text: JSON.stringify(observation.what) }))
    .sort((a, b) => a.observation.time - b.observation.time || (a.text < b.text ? -1 : 1))
    .map(({ observation }) => observation);

/** Finds a loyal node whose view differs from its view in the ring. */
function findDifferingNode(
  { run }: RealRun,
  { places, ring, loyal }: Arc,
  ordered: (view: View) => View,
): number | undefined {
  const idOf = (at: number) => (places[at] as RingPlace).id;
  const at = loyal.find((place) => {
    // `replay` does not show a start without effects.
    const later = (view: View) => ordered(view.filter(({ what }) => what[0] !== 'start'));
    const [real, there] = [later(viewOf(run, idOf(place))), later(ring.views[place] as View)];
    // The real run ends when its own nodes have decided, but the ring may run longer.
    const length = Math.min(real.length, there.length);
    return !deepEqual(real.slice(0, length), there.slice(0, length));
  });
  return at === undefined ? undefined : idOf(at);
}
