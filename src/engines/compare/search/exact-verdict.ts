/* Puts the exact search for `inRounds` into the terms of a comparison. */
import { type ExactResult, tryEveryLie } from '../../attacks/rounds/try-every-lie.js';
import { DEFAULT_STEPS_PER_SIZE } from '../../attacks/tolerance.js';
import type { Problem } from '../../fuzz/options.js';
import { createProblem } from '../measure/attack-trials.js';
import type { Scenario, Work } from '../measure/scenario.js';
import type { Setup } from '../setup/set-up.js';

export interface ExactVerdict {
  /** Null if no attack exists. */
  readonly attack: Scenario | null;
  /** The name of the property that it violates. */
  readonly violates: string | undefined;
}

/** The work between two pauses of the search takes about as long as this many trials. */
const TRIALS_PER_PAUSE = 100;

/** Returns null if the search gives no verdict. After an attack on liveness, it goes on to look for one on safety. */
export function* settleExactly(setup: Setup, traitors: number): Work<ExactVerdict | null> {
  function* search(problem: Problem): Work<ExactResult> {
    const work = tryEveryLie(problem, setup.settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE);
    let step = work.next();
    for (; !step.done; step = work.next()) yield TRIALS_PER_PAUSE;
    return step.value;
  }

  const problem = createProblem(setup, traitors);
  const first = yield* search(problem);
  if (first.status === 'unknown') return null;
  if (first.status === 'proved') return { attack: null, violates: undefined };
  const safety = problem.properties.filter(({ kind }) => kind === 'always');
  const needsMore = first.attack.property.kind !== 'always' && safety.length > 0;
  const second = needsMore ? yield* search({ ...problem, properties: safety }) : first;
  const { cast, lies, property } = second.status === 'broken' ? second.attack : first.attack;
  return {
    attack: lies.length > 0 ? { kind: 'script', cast, lies } : { kind: 'silent', cast },
    violates: property.name,
  };
}
