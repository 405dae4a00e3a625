/*
 * A *series* is the lines that differ only in their number of traitors. Each builds on the findings of those before it, so a series is
 * the smallest part of the search for scripts that another thread can take over.
 */

import { isInRounds } from '../../attacks/rounds/round-model.js';
import { SpareCores, type TaskRunner } from '../../batches/spare-cores.js';
import type { Warn, Work } from '../measure/scenario.js';
import type { ComparedProtocol, Settings } from '../options.js';
import { buildSetup } from '../setup/set-up.js';
import { listCasts } from './casts.js';
import type { Line, RateCores } from './line.js';
import { createRateRunner, type RateResult, type RateTask } from './rate-tasks.js';
import { type Findings, findWorstCases, type WorstCase } from './worst-case.js';

/** A line as plain data. */
interface LineTask extends Omit<Line, 'setups' | 'lossless' | 'warn' | 'knownSteps'> {
  readonly rates: readonly number[];
}

interface LineResult {
  readonly cases: WorstCase[];
  readonly warnings: readonly Parameters<Warn>[];
}

export type ComparisonCores = SpareCores<RateTask, RateResult, LineTask[], LineResult[]>;

export const createCores = (
  protocols: ReadonlyMap<string, ComparedProtocol>,
  settings: Settings,
  workers: number | undefined,
): ComparisonCores =>
  new SpareCores<RateTask, RateResult, LineTask[], LineResult[]>(
    () => createComparisonRunner(protocols, settings),
    workers,
  );

/** With more trials, measuring outweighs searching, and the threads gain more by dividing a line's rates. */
const MAX_TRIALS = 2_000;

/** The result for a protocol in rounds may hold a property, which cannot be sent between threads. */
const suitsWorker = ({ traitors, strategy, isAttackable, lossless }: Line): boolean =>
  traitors > 0 &&
  strategy === 'strongest' &&
  isAttackable &&
  lossless.settings.trials <= MAX_TRIALS &&
  !isInRounds(lossless.system);

function describeLine(line: Line): LineTask {
  const { traitors, strategy, isSearched, isAttackable, sharesHandlers, knownSearch, recipe } = line;
  return {
    traitors,
    strategy,
    isSearched,
    isAttackable,
    sharesHandlers,
    knownSearch,
    recipe,
    rates: [...line.setups.keys()],
  };
}

const createFindings = (): Findings => ({ attacks: [], crashes: [], harmful: [] });

/** Offers a series to the workers. Returns a function that gives the worst cases of its lines, and must be called for each in order. */
export function offerSeries(
  lines: readonly Line[],
  cores: ComparisonCores,
): (line: Line) => Work<WorstCase[]> {
  const ticket = lines.some(suitsWorker) ? cores.offerLong(lines.map(describeLine)) : null;
  const findings = createFindings();
  let results: LineResult[] | null = null;
  return function* (line) {
    if (ticket !== null && line === lines[0]) results = yield* cores.claimLong(ticket);
    const result = results?.[lines.indexOf(line)];
    if (result === undefined) return yield* cores.superviseDuring(findWorstCases(line, findings, cores));
    for (const warning of result.warnings) line.warn(...warning);
    return result.cases;
  };
}

/** Runs both kinds of task of a comparison, on systems that it builds itself. */
export function createComparisonRunner(
  protocols: ReadonlyMap<string, ComparedProtocol>,
  settings: Settings,
): TaskRunner<RateTask | LineTask[], RateResult | LineResult[]> {
  const rateRunner = createRateRunner(protocols, settings);
  const build = ({ recipe }: LineTask, loss: number) =>
    buildSetup(protocols.get(recipe.label) as ComparedProtocol, recipe, loss, settings);

  function* searchSeries(tasks: readonly LineTask[]): Work<LineResult[]> {
    const oneCore: RateCores = new SpareCores<RateTask, RateResult>(() => rateRunner, 1);
    const findings = createFindings();
    const results: LineResult[] = [];
    for (const task of tasks) {
      const warnings = new Map<string, Parameters<Warn>>();
      const warn: Warn = (text, topic) => {
        if (text && !warnings.has(topic ?? text)) warnings.set(topic ?? text, [text, topic]);
      };
      const setups = new Map(task.rates.map((loss) => [loss, build(task, loss)]));
      const cases = yield* findWorstCases(
        { ...task, setups, lossless: build(task, 0), warn },
        findings,
        oneCore,
      );
      results.push({ cases, warnings: [...warnings.values()] });
    }
    return results;
  }

  function probeLine(task: LineTask): unknown {
    const loss = Math.max(...task.rates);
    const casts = listCasts(build(task, loss), task.traitors).map((cast) => ({
      kind: 'silent' as const,
      cast,
    }));
    return rateRunner.probe({
      recipe: task.recipe,
      loss,
      stage: 'measure',
      point: 0,
      casts,
      attacks: [],
      planTraitors: 0,
    });
  }

  return {
    run: (task) => (Array.isArray(task) ? searchSeries(task) : rateRunner.run(task)),
    probe: (task) => (Array.isArray(task) ? task.map(probeLine) : rateRunner.probe(task)),
  };
}
