/*
 * The fallback of `tolerance` for crashes, at a size for which the exact search has no verdict. It runs the crash search of `compare`,
 * because that tries the chain from the proof that consensus needs f + 1 rounds if n ≥ f + 2, in which each crashing node reaches only
 * the next. The random crashes of `fuzz` hardly ever form such a chain.
 */

import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import type { Problem } from '../question/problem.js';
import type { Question } from '../question/record.js';
import { createRoundModel, NoProof } from '../question/round-model.js';
import type { ExactResult } from '../rounds/exact-search.js';
import { endsInViolation, replayAttack, simulateAttack } from '../rounds/replay-attack.js';
import type { Work } from '../trials/scenario.js';
import { DEFAULT_PLANS, resolveSettings } from '../trials/settings.js';
import { CrashSearch, crashAtStart } from '../worst-case/crash-search.js';

/**
 * Returns null unless it finds an attack that the simulator confirms.
 *
 * @param effort 1 for the default effort of `compare`
 */
export function* sampleCrashes(
  question: Question,
  problem: Problem,
  crashes: number,
  effort: number,
): Work<(Extract<ExactResult, { status: 'broken' }> & { readonly runs: number }) | null> {
  const { system, properties, seed } = problem;
  try {
    const { roundLength } = createRoundModel(problem);
    const settings = { ...resolveSettings({ seed }), plans: effort * DEFAULT_PLANS };
    const setup = { ...question, system, settings, horizon: null };
    const search = new CrashSearch(setup, { traitors: crashes, warn: () => {}, withstandsCrashes: false });
    const { candidates, cases } = yield* search.findWorst([crashAtStart([], system.inputs)]);
    const { steps } = search;
    for (const { cast, stops } of candidates)
      for (const property of properties) {
        const attack = { property, cast, stops, lies: [], losses: [], roundLength };
        if (endsInViolation(simulateAttack(system, attack), property))
          return {
            status: 'broken',
            steps,
            runs: cases,
            attack,
            verdict: replayAttack({ problem, faults: question, question }, attack, steps),
          };
      }
  } catch (error) {
    // The random search comes next, and reports a user's mistake with the run that leads to it.
    if (!(error instanceof NoProof || error instanceof ProtocolError || error instanceof ArgumentError))
      throw error;
  }
  return null;
}
