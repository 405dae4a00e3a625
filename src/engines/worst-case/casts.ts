/*
 * Chooses the casts that the search tries. A *cast* is the traitors' ids together with every node's input.
 *
 * 1. `listCasts` lists the default casts, which are always tried: traitors at the ends or next to each other, with equal or split
 *    inputs, and some random casts.
 * 2. `findMissedCasts` tests all other casts, or if they are too many, those in which one node's input differs from the rest. It adds
 *    the worst of them only if that is significantly worse than the worst default one. Otherwise, sampling noise would choose among
 *    many equally harmful casts.
 */

import type { System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { listLiveNodes } from '../faults/faulty-nodes.js';
import { listSuspects, placeFaulty } from '../faults/suspects.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { fillInputs, listInputValues, takesInput } from '../question/input-values.js';
import { Random } from '../random/random.js';
import type { Scenario, Work } from '../trials/scenario.js';
import type { Setup } from '../trials/set-up.js';
import type { TrialRunner } from '../trials/trials.js';
import { compete, FIRST_COMPETITION_TRIAL } from './competition.js';
import { isClearlyWorse } from './harm.js';

/** The number of random casts among the default ones. `CASTS` selects their random stream. */
const RANDOM_CASTS = 32;
const CASTS = 99;

/** Each combination has a simulation of its own, so only this many are tried in full. */
const MAX_COMBINATIONS = 256;

/**
 * `rules` select the worst default cast and the worst other one. The two are then compared on the first number of `trials`, and on the
 * second if the other cast looks worse, but not yet significantly.
 */
const CHALLENGE = { rules: { firstTrials: 12, winners: 1 }, trials: [400, 3_000] };

const assignInputs = (system: System, choose: (node: number) => Value): Value[] =>
  system.inputs.map((_, node) => (takesInput(system, node) ? choose(node) : null));

/** Limits the traitors so that two loyal nodes remain, since a single one cannot disagree. It always allows one traitor, though. */
export const capTraitors = ({ system }: Setup, traitors: number): number =>
  Math.min(traitors, Math.max(1, listLiveNodes(system).length - 2, system.faulty?.length ?? 0));

/** Lists the default casts, with up to this many traitors. The first, which wins ties, has the full number, at the last live nodes. */
export function listCasts(setup: Setup, traitors: number): Cast[] {
  const { system, values, settings } = setup;
  const correct = listLiveNodes(system);
  const random = new Random(settings.seed, CASTS);
  const equalInputs = values?.toReversed().map((value) => fillInputs(system, value)) ?? [system.inputs];
  const last = correct.slice(correct.length - traitors);

  const casts: Cast[] = [];
  // Leaders usually take turns, so neighbours are tried together.
  const neighbours = correct.slice(traitors).map((_, first) => correct.slice(first, first + traitors));
  const fewer = last.flatMap((_, count) => [last.slice(traitors - count), correct.slice(0, count)]).reverse();
  for (const placed of [last, ...neighbours, ...fewer])
    for (const inputs of equalInputs) casts.push({ traitors: placed, inputs });
  if (values !== null) {
    const [one, other = one] = values as [Value, Value?];
    // A traitor that leads does the most harm if the loyal nodes start divided.
    for (const placed of [last, correct.slice(0, traitors)])
      for (const split of correct)
        casts.push({
          traitors: placed,
          inputs: assignInputs(system, (node) => (node < split ? one : other)),
        });
    if (listInputValues(system).every((input) => values.some((value) => deepEqual(value, input))))
      casts.push({ traitors: last, inputs: system.inputs });
  }
  for (let i = 0; i < RANDOM_CASTS; i++) {
    const placed = new Set<number>();
    while (placed.size < traitors) placed.add(random.pick(correct));
    casts.push({
      traitors: [...placed].sort((a, b) => a - b),
      inputs: values === null ? system.inputs : assignInputs(system, () => random.pick(values)),
    });
  }
  const allowed = casts.map((cast) => ({ ...cast, traitors: placeFaulty(system, cast.traitors, traitors) }));
  return [...new Map(allowed.map((cast) => [JSON.stringify(cast), cast])).values()];
}

/** Lists all combinations of inputs. Null if they are too many. */
export function listInputs({ system, values }: Setup): Value[][] | null {
  let combinations: Value[][] = [[]];
  for (const [node, own] of system.inputs.entries()) {
    const choices = values !== null && takesInput(system, node) ? values : [own];
    combinations = choices.flatMap((value) => combinations.map((inputs) => [...inputs, value]));
    if (combinations.length > MAX_COMBINATIONS) return null;
  }
  return combinations;
}

/** Lists all positions of up to this many traitors, with all inputs. Null if they are too many. */
function listAllCasts(setup: Setup, traitors: number): Cast[] | null {
  const combinations = listInputs(setup);
  if (combinations === null) return null;
  const { certain, possible } = listSuspects(setup.system, traitors);
  const positions = [certain];
  for (const node of possible) {
    positions.push(
      ...positions
        .filter(({ length }) => length < traitors)
        .map((some) => [...some, node].sort((a, b) => a - b)),
    );
    if (positions.length * combinations.length > MAX_COMBINATIONS) return null;
  }
  return positions
    .sort((a, b) => b.length - a.length)
    .flatMap((placed) => combinations.map((inputs) => ({ traitors: placed, inputs })));
}

/** Lists the casts in which one node's input differs from all others. Where not all casts can be tried, these most often show a bug. */
function listDissents({ system, values }: Setup, { traitors }: Cast): Cast[] {
  const [one, other] = values ?? [];
  if (one === undefined || other === undefined) return [];
  return listLiveNodes(system).flatMap((dissenter) => [
    { traitors, inputs: assignInputs(system, (node) => (node === dissenter ? one : other)) },
    { traitors, inputs: assignInputs(system, (node) => (node === dissenter ? other : one)) },
  ]);
}

/** Lists further casts with up to as many traitors as the first known one: all, or if they are too many, the dissents. */
export function listOtherCasts(setup: Setup, known: readonly Cast[]): Cast[] {
  const first = known[0] as Cast;
  const keys = new Set(known.map((cast) => JSON.stringify(cast)));
  const all = listAllCasts(setup, first.traitors.length) ?? listDissents(setup, first);
  return all.filter((cast) => !keys.has(JSON.stringify(cast)));
}

/**
 * Returns casts that are significantly worse than all default ones: at most one for each runner.
 *
 * @param runners one for each loss rate to try
 * @param usual the default casts
 * @param toScenario makes the scenario in which a cast's faulty nodes do nothing
 */
export function* findMissedCasts(
  runners: readonly TrialRunner[],
  usual: readonly Cast[],
  toScenario: (cast: Cast) => Scenario,
): Work<Cast[]> {
  const missed: Cast[] = [];
  for (const runner of runners) {
    const others = listOtherCasts(runner.setup, [...usual, ...missed]);
    if (others.length === 0) break;
    const challengers = others.map(toScenario);
    const [challenger] = yield* compete(runner, challengers, CHALLENGE.rules);
    const [holder] = yield* compete(runner, [...usual, ...missed].map(toScenario), CHALLENGE.rules);
    if (yield* beats(runner, challenger as Scenario, holder as Scenario))
      missed.push(others[challengers.indexOf(challenger as Scenario)] as Cast);
  }
  return missed;
}

function* beats(runner: TrialRunner, challenger: Scenario, holder: Scenario): Work<boolean> {
  for (const trials of CHALLENGE.trials) {
    const one = yield* runner.measure(challenger, trials, FIRST_COMPETITION_TRIAL + trials);
    const other = yield* runner.measure(holder, trials, FIRST_COMPETITION_TRIAL + trials);
    if (isClearlyWorse(one, other, trials)) return true;
    if (one.verdicts.success >= other.verdicts.success && one.verdicts.unsafe <= other.verdicts.unsafe) break;
  }
  return false;
}
