import { refuseRandomTimer } from '../engines/refuse-random-timer.js';
import { createRunner, type Run } from '../engines/simulate/run.js';
import { resolveRunLimits } from '../engines/simulate/run-limits.js';
import { checkSystem, type System } from '../model/system.js';
import { checkInteger, checkOptionNames, formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { resolveAliases } from '../util/option-aliases.js';
import { lossPatterns } from './loss-patterns.js';

export interface DefeatOptions {
  /** How many runs to try at most. Default 100,000. */
  readonly maxRuns?: number | undefined;
  /** A run with more events than this is cut off, and judged by the state that it had reached. Default 100,000. */
  readonly maxEvents?: number | undefined;
  /** `states`: the same limit as `maxRuns`, since each state of this search is one set of lost messages, and takes one run. */
  readonly limits?: { readonly states?: number | undefined } | undefined;
  /** @deprecated Use `maxRuns`. */
  readonly mostRuns?: number | undefined;
  /** @deprecated Use `maxEvents`. */
  readonly mostEvents?: number | undefined;
}

/** The present names of renamed options. */
const OLD_NAMES = { mostRuns: 'maxRuns', mostEvents: 'maxEvents' } as const;

/** What an adversary that chooses the lost messages could do. */
export interface Defeat<Outcome extends string = string> {
  /** The run that shows it; null where none was found. */
  readonly run: Run<Outcome> | null;
  /** The numbers of the messages it loses, in the order of sending. */
  readonly lost: readonly number[];
  /** How many runs were tried. */
  readonly tried: number;
  /**
   * Whether the search came to its end: a run was found, or every way to lose messages was tried and no
   * run cut off. Then `run: null` means that there is none.
   */
  readonly complete: boolean;
}

/**
 * Lets an adversary choose which messages are lost, and looks for the fewest losses that bring about
 * what it wants: an outcome by its name, or anything that can be seen of a run. Losses are tried in
 * order of their number, so a run that is found is one with the fewest there are, and the earliest of those.
 *
 * A run must depend on the losses alone: so the system must have neither random delays (of messages or of timers), nor
 * duplication, nor random crashes, nor tosses. Its loss rate does not matter.
 *
 * Source: the argument of the slide "Is it Difficult?": whatever the plan, lose the message that matters.
 *
 * @param goal an outcome's name, or a function from a run to true or false
 * @returns the run, the numbers of the messages it loses (from 1), and how many runs were tried
 * @throws ArgumentError where the system has no such outcome, or leaves something else to chance
 * @example
 * defeat(twoGenerals({ messages: 8 }), 'alone').lost   // [8]: exactly the last
 * const stuck = defeat(paxosRound({ nodes: 5 }), (run) => !run.outcomes.success);
 * stuck.lost.length   // 3: two others answer of four, and with the leader three are needed
 */
export function defeat<Outcome extends string>(
  system: System<Outcome>,
  goal: Outcome | ((run: Run<Outcome>) => boolean),
  options: DefeatOptions = {},
): Defeat<Outcome> {
  checkSystem('defeat', system);
  const given = resolveAliases('defeat', options, OLD_NAMES);
  checkOptionNames('defeat', given, ['maxRuns', 'maxEvents', 'limits']);
  checkOptionNames('limits of defeat', given.limits ?? {}, ['states']);
  const states = given.limits?.states;
  const maxRuns = checkInteger(
    'maxRuns',
    given.maxRuns ?? checkInteger('limits.states', states ?? 100_000, 1),
    1,
  );
  if (states !== undefined && states !== maxRuns) {
    throw new ArgumentError(
      'defeat was given different values for maxRuns and limits.states, which set the same limit. Give only one of them.',
    );
  }
  const { maxEvents } = resolveRunLimits(system, given);
  const reached = reachedBy(system, goal);
  if (system.network.delay.law !== 'constant' || system.network.duplication > 0) {
    throw new ArgumentError(
      'defeat chooses the losses and nothing else: it needs constant delays and no duplication.',
    );
  }

  if (system.faults.crash.some(({ chance = 1 }) => chance > 0 && chance < 1)) {
    throw new ArgumentError(
      'defeat chooses the losses and nothing else: a crash may not have a chance; it happens, or it does not.',
    );
  }

  const runs = createRunner(system, maxEvents, {
    randomTimer: (node, name, delay) =>
      refuseRandomTimer('defeat chooses the losses and nothing else', node, name, delay),
  });
  const patterns = lossPatterns((lose) => runs({ lose }), maxRuns);
  let tried = 0;
  let cutOff = false;
  for (;;) {
    const next = patterns.next();
    if (next.done) return { run: null, lost: [], tried, complete: next.value && !cutOff };
    const { lost, run } = next.value;
    tried++;
    if (run.events.some((event) => event.kind === 'toss')) {
      throw new ArgumentError('defeat chooses the losses and nothing else: the protocol may not toss.');
    }
    if (reached(run)) return { run, lost, tried, complete: true };
    cutOff ||= !run.finished;
  }
}

function reachedBy<Outcome extends string>(
  system: System<Outcome>,
  goal: Outcome | ((run: Run<Outcome>) => boolean),
): (run: Run<Outcome>) => boolean {
  if (typeof goal === 'function') {
    return (one) => {
      const answer: unknown = goal(one);
      if (typeof answer === 'boolean') return answer;
      throw new ArgumentError(
        `The goal of defeat must answer true or false for a run, but answered ${formatValue(answer)}.`,
      );
    };
  }
  if (typeof goal === 'string' && Object.hasOwn(system.outcomes, goal))
    return ({ outcomes }) => outcomes[goal];
  const names = Object.keys(system.outcomes).join(', ') || 'none';
  throw new ArgumentError(
    `The goal of defeat is an outcome's name or a function of a run, but is ${formatValue(goal)}; ${system.name} has the outcomes ${names}.`,
  );
}
