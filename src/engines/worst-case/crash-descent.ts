/*
 * Adapts the worst crashes to one loss rate. `crash-search.ts` runs at only a few rates, but which crash is worst changes with the loss.
 * So at every rate, the worst of its candidates competes with the cases that differ from it in one choice, until it wins.
 */

import { deepEqual } from '../../model/values/value.js';
import { mayFailTogether } from '../faults/suspects.js';
import { takesInput } from '../question/input-values.js';
import type { CrashPoint, Stop } from '../simulate/crashing-simulation.js';
import type { Crashes, Work } from '../trials/scenario.js';
import { DEFAULT_PLANS } from '../trials/settings.js';
import type { TrialRunner } from '../trials/trials.js';
import { compete, FINAL, FIRST_COMPETITION_TRIAL } from './competition.js';
import { countHarmless } from './harm.js';

/** The events of one pass, with the default `plans`, if half of the runs fail. Rates near 0% or 100% need fewer trials to compare. */
const EVENTS_PER_PASS = 600_000;
const MOST_PASSES = 3;

/** The first trials of each neighbour. A whole pass takes about `perPass` times as many, and the last duel starts with `duel` times. */
const TRIALS = { least: 32, most: 96, perPass: 3, duel: 10 };

/** If a pass cannot afford this many neighbours, runs are too long for it to tell them apart, and the descent is skipped. */
const FEWEST_NEIGHBOURS = 16;

/** A crash moves by at most this many crash points. */
const FARTHEST_MOVE = 2;

/** @param most the most nodes that may crash */
export function* descendCrashes(
  runner: TrialRunner,
  candidates: readonly Crashes[],
  most: number,
): Work<Crashes> {
  let [holder] = (yield* compete(runner, candidates, FINAL.cast)) as [Crashes];
  const earlier = runner.events;
  const pilot = FINAL.cast.firstTrials;
  const share = countHarmless(yield* runner.measure(holder, pilot, FIRST_COMPETITION_TRIAL)) / pilot;
  const effort = (4 * share * (1 - share) * runner.setup.settings.plans) / DEFAULT_PLANS;
  const affordable = (effort * EVENTS_PER_PASS * pilot) / (runner.events - earlier) / TRIALS.perPass;
  if (affordable < FEWEST_NEIGHBOURS * TRIALS.least) return holder;

  const seen = new Set([JSON.stringify(holder)]);
  const isNew = (crashes: Crashes): boolean => seen.size < seen.add(JSON.stringify(crashes)).size;
  for (let pass = 0; pass < MOST_PASSES; pass++) {
    const field = listNeighbours(runner, holder, most)
      .filter(isNew)
      .slice(0, affordable / TRIALS.least);
    const firstTrials = Math.min(TRIALS.most, Math.floor(affordable / field.length));
    const challengers = yield* compete(runner, field, { firstTrials, winners: 2 });
    const duel = { firstTrials: Math.max(pilot, TRIALS.duel * firstTrials), winners: 1 };
    const [winner] = (yield* compete(runner, [holder, ...challengers], duel)) as [Crashes];
    if (winner === holder) break;
    holder = winner;
  }
  return holder;
}

/**
 * Lists the cases with a nearby crash of the same node, then those with one other input, those with a further crash, and those in which
 * another node crashes.
 */
function listNeighbours(runner: TrialRunner, crashes: Crashes, most: number): Crashes[] {
  const { system, values } = runner.setup;
  const { cast, stops } = crashes;
  const faultFree = runner.crashes.prepare({ ...crashes, stops: [] }, true);
  const { laterPoints = [] } = faultFree.runTrial(FIRST_COMPETITION_TRIAL);
  const move = (isAllowed: (node: number, stop: Stop) => boolean): Crashes[] =>
    stops.flatMap((stop, i) =>
      laterPoints
        .filter(({ node, index }) => isAllowed(node, stop) && Math.abs(index - stop.index) <= FARTHEST_MOVE)
        .flatMap((point) => listStops(point, stop))
        .map((other) => ({ ...crashes, stops: stops.with(i, other) })),
    );
  const otherInputs = cast.inputs.flatMap((own, node) =>
    (values !== null && takesInput(system, node) ? values : [])
      .filter((value) => !deepEqual(value, own))
      .map((value) => ({ ...crashes, cast: { ...cast, inputs: cast.inputs.with(node, value) } })),
  );
  const isUp = (node: number): boolean => stops.every((stop) => stop.node !== node);
  const further = laterPoints
    .filter(({ node, index }) => stops.length < most && isUp(node) && index <= FARTHEST_MOVE)
    .flatMap((point) => listStops(point))
    .map((stop) => ({ ...crashes, stops: [...stops, stop] }));
  return [...move((node, stop) => node === stop.node), ...otherInputs, ...further, ...move(isUp)].filter(
    (one) =>
      mayFailTogether(
        system,
        one.stops.map(({ node }) => node),
        most,
      ),
  );
}

/** At its old point, a broadcast gains or loses a recipient. At another, it reaches nobody, one node, the same nodes or all. */
function listStops({ node, index, recipients }: CrashPoint, old?: Stop): Stop[] {
  const toggle = (one?: number): number[] =>
    recipients.filter((to) => (old?.reached.includes(to) ?? false) !== (to === one));
  const choices =
    node === old?.node && index === old.index
      ? recipients.map(toggle)
      : [[], recipients.slice(0, 1), toggle(), recipients];
  return choices.map((reached) => ({ node, index, reached }));
}
