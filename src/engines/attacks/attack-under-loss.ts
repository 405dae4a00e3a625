import type { System } from '../../model/system.js';
import { type Estimate, wilson } from '../../stats/confidence-interval.js';
import { checkArray, checkInteger, checkOptionNames, checkProbability } from '../../util/argument-checks.js';
import { drainVisibly } from '../../util/drain-generator.js';
import { ArgumentError } from '../../util/errors.js';
import { warnInCell } from '../../util/warn-in-cell.js';
import { throwWithTrace } from '../fuzz/counterexamples.js';
import { type FuzzOptions, type Problem, resolveOptions } from '../fuzz/options.js';
import { Pacer } from '../fuzz/pacer.js';
import type { Script } from '../fuzz/timed/shrink-script.js';
import { auditScript } from '../fuzz/timed/timed-counterexample.js';
import { TimedRunner } from '../fuzz/timed/timed-runner.js';
import { checkViolableProperties } from '../question/question.js';
import { silenceSteps } from '../silence-search.js';
import type { Seed } from '../simulate/random-streams.js';
import { sampleOrigins } from '../simulate/result-provenance.js';
import { findExperiment } from '../specification.js';
import type { Property } from '../state-space/properties.js';
import { Random } from '../state-space/random.js';
import { checkSupport, listSupportWarnings } from '../supported-faults.js';
import { selectLowest } from './successive-halving.js';

/** Options of {@link attackUnderLoss}. Those that `fuzz` has too mean the same. */
export interface AttackUnderLossOptions
  extends Pick<FuzzOptions, 'timing' | 'values' | 'malformed' | 'seed' | 'bound'> {
  /** A run succeeds if it violates none of them, and no handler fails. */
  readonly properties: readonly Property[];
  /** The largest number of traitors. */
  readonly traitors: number;
  /** The probabilities with which a message between loyal nodes is lost. */
  readonly loss: readonly number[];
  /** The number of runs that measure each rate. Default: 2,000. */
  readonly trials?: number;
  /** The number of random plans among which the strongest attack is sought, at each loss rate. Default: 256. */
  readonly plans?: number;
}

/** The result of {@link attackUnderLoss} for one loss rate. The names of the estimates label their lines in a `curve`. */
export interface AttackUnderLoss {
  readonly loss: number;
  readonly trials: number;
  readonly seed: Seed;
  /** The rate of success when all nodes are loyal, with the least favourable inputs and delays found. */
  readonly 'no traitors': Estimate;
  /** The rate of success under the most harmful plan found. A stronger attack may exist. */
  readonly 'strongest attack found': Estimate;
  /** The rate at which that plan violates an `always` property. */
  readonly 'safety violated': Estimate;
  /** As for `fuzz`. */
  readonly warning?: string;
}

/** Selects the random streams for losses and coins, apart from those of the adversary's plans. */
const LUCK = 5;

const COMPETITION = { firstTrials: 8, winners: 1 };

/** The violations in this many of the final trials are audited, that is, checked against the rules of the fault model. */
const MAX_AUDITS = 20;

/** Without traitors, a plan only chooses inputs and delays, so fewer are needed. */
const MAX_LOYAL_PLANS = 32;

/**
 * Measures success against message loss, without traitors and under the strongest attack found. At each loss rate, random
 * plans of the adversary of `fuzz` compete in stages. The winner is then measured on fresh trials, so that its luck in the
 * competition does not count. Only messages between loyal nodes are lost, at the given rates instead of the system's.
 * The system's own crashes, partitions, duplication and message lifetime are ignored, with a warning.
 *
 * The plans are random, so the rate can be far above the true worst case. `compare` improves its attacks, and comes much closer.
 *
 * @deprecated Use `compare` with `traitors` and `loss` in the grid, which finds stronger attacks.
 * @returns a row for each loss rate, for `curve`
 * @throws ArgumentError for an unknown or invalid option
 * @throws ProtocolError if a handler breaks a rule without being provoked by a traitor
 * @example
 * const four = generals({ nodes: 4, depth: 1, order: 1 });
 * const options = { properties: [consistency], timing: 'synchronous', traitors: 1, trials: 100, plans: 20 } as const;
 * const rows = attackUnderLoss(four, { ...options, loss: [0, 0.2] });
 * rows[0]['strongest attack found'].rate   // 1
 * curve(rows, { x: 'loss', y: ['no traitors', 'strongest attack found'] });
 */
export function attackUnderLoss(system: System, options: AttackUnderLossOptions): AttackUnderLoss[] {
  return drainVisibly(attackUnderLossSteps(system, options));
}

/**
 * Runs {@link attackUnderLoss} as a generator that yields its progress, for `withProgress`.
 *
 * @deprecated Use `compareSteps`.
 * @throws the same errors as {@link attackUnderLoss}
 * @example
 * const options = { properties: [consistency], timing: 'synchronous', traitors: 1, trials: 100, plans: 20 } as const;
 * const steps = attackUnderLossSteps(generals({ nodes: 4, depth: 1, order: 1 }), { ...options, loss: [0.1] });
 * (await withProgress(steps)).length   // 1
 */
export function* attackUnderLossSteps(
  system: System,
  options: AttackUnderLossOptions,
): Generator<Progress, AttackUnderLoss[], undefined> {
  return yield* silenceSteps(measureRates(system, options));
}

interface Progress {
  readonly done: number;
  readonly of: number;
}

function* measureRates(
  system: System,
  options: AttackUnderLossOptions,
): Generator<Progress, AttackUnderLoss[], undefined> {
  const names = [
    'properties',
    'traitors',
    'loss',
    'timing',
    'values',
    'malformed',
    'trials',
    'plans',
    'seed',
    'bound',
  ];
  checkOptionNames('attackUnderLoss()', options, names);
  const { loss, traitors, trials = 2_000, plans = 256, ...shared } = options;
  checkViolableProperties('attackUnderLoss()', options.properties);
  checkInteger('traitors of attackUnderLoss()', traitors, 0);
  checkInteger('trials of attackUnderLoss()', trials, 1);
  checkInteger('plans of attackUnderLoss()', plans, 1, 100_000);
  const rates = Array.from(checkArray('loss of attackUnderLoss()', loss), (rate) =>
    checkProbability('Each loss rate', rate),
  );
  if (rates.length === 0)
    throw new ArgumentError('`loss` of attackUnderLoss() is empty. Give rates such as [0, 0.1, 0.2].');
  const [loyal, attacked] = [0, traitors].map((byzantine) => {
    const resolved = resolveOptions(system, { ...shared, faults: { byzantine } });
    // `resolveOptions` checks only what `fuzz` refuses.
    checkSupport('attackUnderLoss', resolved.system);
    return new SuccessiveHalving(resolved.problem);
  }) as [SuccessiveHalving, SuccessiveHalving];

  const ignored = listSupportWarnings('attackUnderLoss', system);
  const { seed = 1 } = options;
  const rows: AttackUnderLoss[] = [];
  for (const [done, rate] of rates.entries()) {
    const progress = { done, of: rates.length };
    const without = yield* loyal.measureWorstPlan(rate, Math.min(plans, MAX_LOYAL_PLANS), trials, progress);
    const under = yield* attacked.measureWorstPlan(rate, plans, trials, progress);
    const warning = [...ignored, ...attacked.listWarnings()].map(warnInCell).join(' ');
    const row = {
      loss: rate,
      trials,
      seed,
      'no traitors': wilson(without.successes, trials),
      'strongest attack found': wilson(under.successes, trials),
      'safety violated': wilson(under.unsafe, trials),
      ...(warning !== '' && { warning }),
    };
    sampleOrigins.set(row, {
      system: system.name,
      experiment: findExperiment(system),
      parameters: { nodes: system.nodes, traitors, loss: rate },
      seed,
      trials,
    });
    rows.push(row);
  }
  return rows;
}

/** Finds the most harmful of the numbered plans of a problem (successive halving). */
class SuccessiveHalving {
  private readonly problem: Problem;
  private readonly runner: TimedRunner;
  private readonly luck: Random;
  private readonly open: readonly number[];
  private nextTrial = 0;
  private unfinished = 0;
  private audits = 0;
  private breach: string | null = null;

  constructor(problem: Problem) {
    this.problem = problem;
    this.runner = new TimedRunner(problem, new Pacer());
    this.luck = new Random(problem.seed, LUCK);
    this.open = [...problem.properties.keys()];
  }

  *measureWorstPlan(loss: number, plans: number, trials: number, progress: Progress) {
    this.nextTrial = 0;
    this.audits = 0;
    const field = Array.from({ length: plans }, (_, plan) => plan);
    const [worst = 0] = yield* selectLowest(field, COMPETITION, (plan, count) =>
      this.countSuccesses(plan, loss, count, progress),
    );
    return yield* this.measure(worst, loss, trials, progress, true);
  }

  private *countSuccesses(plan: number, loss: number, trials: number, progress: Progress) {
    return (yield* this.measure(plan, loss, trials, progress)).successes;
  }

  *listWarnings(): Generator<string> {
    for (const { text } of this.runner.notices.values()) yield text;
    if (this.breach !== null) yield `The rates may be too low, because in some runs ${this.breach}.`;
    if (this.unfinished > 0)
      yield 'Some runs were abandoned, in a flood of messages or because a handler failed. They count as failures.';
  }

  private audit(script: Script): void {
    const problem = { ...this.problem, rules: { ...this.problem.rules, lose: Number.POSITIVE_INFINITY } };
    this.breach ??= auditScript(this.runner, script, new Map(), problem).breach;
  }

  private *measure(plan: number, loss: number, trials: number, progress: Progress, isFinal = false) {
    const counts = { successes: 0, unsafe: 0 };
    for (let done = 0; done < trials; ) {
      if (done % 64 === 0) yield progress;
      const firstDraw = this.luck.restart(this.nextTrial).fraction();
      const chance = { loss, trial: this.nextTrial, random: this.luck.restart(this.nextTrial) };
      const { witnesses, failure, isUnfinished, hasCrashed } = this.runner.runWithChance(
        plan,
        this.open,
        chance,
      );
      if (failure !== null) throwWithTrace(this.problem, failure);
      // A trial that has left nothing to chance, as is usual without loss, stands for all the others.
      const times = this.luck.fraction() === firstDraw ? trials - done : 1;
      done += times;
      this.nextTrial += times;
      const isAbandoned = isUnfinished || hasCrashed === true;
      this.unfinished += times * Number(isAbandoned);
      counts.successes += times * Number(witnesses.length === 0 && !isAbandoned);
      for (const { script } of isFinal && this.audits++ < MAX_AUDITS ? witnesses : [])
        this.audit(script as Script);
      counts.unsafe += times * Number(witnesses.some(({ script }) => script?.by === 'state'));
    }
    return counts;
  }
}
