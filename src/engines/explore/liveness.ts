import { stronglyConnectedComponents } from '../../util/strongly-connected-components.js';
import { buildEnd } from '../end-state.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import type { EncodedMove, Move } from '../state-space/moves.js';
import { evaluatePredicate, type Property } from '../state-space/properties.js';
import {
  type Edge,
  type GlobalState,
  initialState,
  stateKey,
  successors,
} from '../state-space/successors.js';
import type { Constraint } from './constraint.js';
import { createConstraintCheck } from './inside.js';
import { decodePath } from './path-reconstruction.js';

/** A run in which a property of the kind `eventually` never holds. */
export interface Lasso {
  readonly moves: readonly Move[];
  /** How many moves at the end form a cycle that can repeat for ever; 0 where the run ends. */
  readonly cycle: number;
}

/** A transition between numbered states. (An {@link Edge} would keep both states in memory.) */
interface Step extends EncodedMove {
  readonly from: number;
  readonly to: number;
  readonly due: Edge['due'];
}

/** The part of the state graph in which the property has not held yet. */
interface Part {
  /** For each state the step by which it was found. */
  readonly foundBy: (Step | null)[];
  readonly steps: Step[][];
  /** The events that are due in each state. */
  readonly due: ReadonlySet<string>[];
  /** A state in which no event is due. The states behind it are not looked for. */
  end: number | null;
  /** Whether some states lie outside the constraint. */
  isCut: boolean;
}

/**
 * Looks for a run in which a property of the kind `eventually` never holds. It either ends in a state in which no event
 * is due, or repeats a fair cycle for ever: fair means that no event is postponed for ever that could happen all the
 * time. Tosses are not random here: any face may come up each time.
 *
 * Source: weak fairness and its check by strongly connected components, C. Baier and J.-P. Katoen, "Principles of
 * model checking" (2008), sections 3.5 and 6.5.
 *
 * @param behaviour a fresh one: all its steps are recorded as taken
 * @param most with more states than this it gives up
 * @param constraint runs are not followed beyond it
 * @returns null where there is no such run; 'holds within' where there is none within the constraint; 'open' where it gave up
 */
export function findLasso(
  behaviour: Behaviour,
  rules: FaultRules,
  property: Property,
  most: number,
  constraint: Constraint | undefined = undefined,
): Lasso | null | 'open' | 'holds within' {
  const part = partWithout(behaviour, rules, property, most, createConstraintCheck(constraint, behaviour));
  for (const { node, local, event } of behaviour.met()) {
    for (const change of behaviour.changes(node, local, event) ?? []) behaviour.record(node, change);
  }
  if (part === null) return 'open';
  if (part.end !== null) return { moves: decodePath(behaviour, rules, pathTo(part, part.end)), cycle: 0 };
  for (const those of stronglyConnectedComponents(part.steps.map((steps) => steps.map(({ to }) => to)))) {
    const cycle = fairCycle(part, those);
    if (cycle === null) continue;
    const stem = pathTo(part, those[0] as number);
    return { moves: decodePath(behaviour, rules, [...stem, ...cycle]), cycle: cycle.length };
  }
  return part.isCut ? 'holds within' : null;
}

const OUTSIDE: ReadonlySet<string> = new Set(['outside']);

/** All states that are reached while the property has not held, up to one that is the end of a run. */
function partWithout(
  behaviour: Behaviour,
  rules: FaultRules,
  property: Property,
  most: number,
  inside: (state: GlobalState) => boolean,
): Part | null {
  const { system } = behaviour;
  const part: Part = { foundBy: [], steps: [], due: [], end: null, isCut: false };
  const states: GlobalState[] = [];
  const places = new Map<string, number>();
  const answers = new Map<string, boolean>();
  const happened = (state: GlobalState): boolean => {
    const key = state.locals.join();
    let answer = answers.get(key);
    if (answer === undefined) {
      answer = evaluatePredicate(property, buildEnd(system, behaviour.localStates(state.locals)), system);
      answers.set(key, answer);
    }
    return answer;
  };
  /** The number of a state; undefined where the property holds. */
  const placeOf = (state: GlobalState): number | undefined => {
    const key = stateKey(state);
    const known = places.get(key);
    if (known !== undefined || happened(state)) return known;
    places.set(key, states.length);
    return states.push(state) - 1;
  };
  if (placeOf(initialState(behaviour, rules)) === 0) part.foundBy.push(null);
  for (const [from, state] of states.entries()) {
    const steps: Step[] = [];
    part.steps.push(steps);
    if (!inside(state)) {
      // An event may be due there, so this is no end of a run; and without steps it is on no cycle.
      part.due.push(OUTSIDE);
      part.isCut = true;
      continue;
    }
    const all = new Set<string>();
    part.due.push(all);
    for (const { code, choice, due, to: next } of successors(behaviour, rules, state)) {
      if (due !== null) all.add(due);
      const to = placeOf(next);
      if (to === undefined) continue;
      const step = { from, to, code, choice, due };
      steps.push(step);
      if (to === part.foundBy.length) part.foundBy.push(step);
    }
    if (states.length > most) return null;
    if (all.size === 0) {
      part.end = from;
      break;
    }
  }
  return part;
}

function pathTo({ foundBy }: Part, place: number): Step[] {
  const path: Step[] = [];
  for (let found = foundBy[place]; found; found = foundBy[found.from]) path.push(found);
  return path.reverse();
}

/**
 * A fair cycle through a strongly connected component, from its first state: for each event that is due, it either does
 * the event or visits a state in which that is not due. Null where there is none: then some event is due in all states,
 * and always leads out of the component.
 */
function fairCycle(part: Part, those: readonly number[]): Step[] | null {
  const inside = new Set(those);
  const start = those[0] as number;
  const stays = (place: number) => (part.steps[place] ?? []).filter(({ to }) => inside.has(to));
  if (those.every((place) => stays(place).length === 0)) return null;
  const walk: Step[] = [];
  const take = (steps: readonly Step[] | null): boolean => {
    walk.push(...(steps ?? []));
    return steps !== null;
  };
  const at = (): number => walk.at(-1)?.to ?? start;
  for (const due of part.due[start] ?? []) {
    if (walk.some((step) => step.due === due)) continue;
    const found = wayTo(stays, at(), (place, step) => step?.due === due || !part.due[place]?.has(due));
    if (!take(found)) return null;
  }
  // The cycle has at least one edge.
  const back = wayTo(stays, at(), (place, step) => place === start && (step !== null || walk.length > 0));
  return take(back) ? walk : null;
}

/** A shortest path to the first state, or step, for which `arrived` is true. */
function wayTo(
  from: (place: number) => readonly Step[],
  start: number,
  arrived: (place: number, step: Step | null) => boolean,
): readonly Step[] | null {
  if (arrived(start, null)) return [];
  const ways: { readonly place: number; readonly way: readonly Step[] }[] = [{ place: start, way: [] }];
  const seen = new Set([start]);
  for (const { place, way } of ways) {
    for (const step of from(place)) {
      const further = [...way, step];
      if (arrived(step.to, step)) return further;
      if (seen.has(step.to)) continue;
      seen.add(step.to);
      ways.push({ place: step.to, way: further });
    }
  }
  return null;
}
