import type { End, Parameters } from '../../model/system.js';
import { attachDisplay } from '../../util/result-display.js';
import { SpareCores } from '../batches/spare-cores.js';
import { silenceSteps } from '../silence-search.js';
import { type Grid, gridPoints } from '../simulate/sweep.js';
import { specifications } from '../specification.js';
import { judgesOutcomes } from '../state-space/properties.js';
import { printWarning } from '../warn-in-cell.js';
import { judgeEnd, VERDICTS } from './criterion.js';
import {
  type ComparedProtocol,
  type ComparedProtocols,
  type CompareOptions,
  resolveGrid,
  resolveSettings,
} from './options.js';
import { nameProtocol, type PlannedLine, planLines } from './plan-lines.js';
import { createRateRunner } from './rate-tasks.js';
import { type ComparisonResult, type ComparisonRow, createRow } from './rows.js';
import type { Setup } from './set-up.js';
import type { Attack, Totals, Work } from './trials.js';
import { type Effort, estimateEffort, findWorstCases, type RateCores, type WorstCase } from './worst-case.js';

/** The progress of `compare`: the estimated share of the work that is `done`, out `of` 100. */
export interface CompareProgress {
  readonly done: number;
  readonly of: number;
  readonly unit: '%';
}

const toProgress = (share: number): CompareProgress => ({
  done: Math.min(100, 100 * share),
  of: 100,
  unit: '%',
});

type Steps<Result> = Generator<CompareProgress, Result, undefined>;

/**
 * Runs `compare` as a generator that yields its progress. With `withProgress`, an interrupted comparison can be resumed.
 *
 * @throws the same errors as `compare`, at the first step
 * @example
 * const steps = compareSteps(paxosRound, { nodes: 3, loss: [0, 0.5] }, { trials: 100 });
 * (await withProgress(steps))[0].success.rate   // 1
 */
export function* compareSteps<G extends Grid>(
  protocols: ComparedProtocols,
  grid: G,
  options: CompareOptions = {},
): Generator<CompareProgress, ComparisonRow<G>[], undefined> {
  const rows = yield* silenceSteps(measureRows(protocols, grid, options));
  return attachDisplay('compare', rows as ComparisonRow<G>[]);
}

function* measureRows(
  protocols: ComparedProtocols,
  given: Grid,
  options: CompareOptions,
): Steps<ComparisonResult[]> {
  const grid = resolveGrid(given);
  const points = gridPoints(grid);
  const warnings = new Set<string>();
  const warn = (text: string, topic = text): void => {
    if (!warnings.has(topic)) printWarning(text);
    warnings.add(topic);
  };
  const settings = resolveSettings(options);
  const byLabel = new Map<string, ComparedProtocol>();
  const cores = new SpareCores(() => createRateRunner(byLabel, settings), options.workers);
  const lines = yield* track(planLines(protocols, grid, settings, warn), () => 0);
  for (const { label, protocol } of lines) byLabel.set(label, protocol);
  const cases = yield* measureLines(lines, cores, warn);

  const rows = new Map<string, ComparisonResult>();
  const locate = (label: string, point: Parameters): string =>
    JSON.stringify([label, ...Object.keys(grid).map((name) => point[name])]);
  for (const line of lines) {
    const found = cases.get(identify(line)) as WorstCase[];
    for (const [i, [loss, setup]] of [...line.setups].entries()) {
      const point = Object.fromEntries(Object.keys(grid).map((name) => [name, line.point[name] ?? loss]));
      const { totals, scenario } = found[i] as WorstCase;
      const { label, strategy, depth, ignored, defaults } = line;
      const exact = findExactSources(line, setup, found, point);
      line.warn(describeCutOff(totals) ?? describeDoubt(line, totals));
      rows.set(
        locate(label, point),
        createRow(label, totals, {
          point,
          setup,
          strategy,
          depth,
          ignored,
          defaults,
          isScheduled: scenario.kind === 'schedule',
          ...exact,
        }),
      );
    }
  }
  const labels = [...new Set(lines.map(({ label }) => label))];
  return labels.flatMap((label) => points.flatMap((point) => rows.get(locate(label, point)) ?? []));
}

/** Lines that differ only in parameters that their protocol does not take, or in `omitted`, get the same key. */
function identify({ label, point, ignored, depth }: PlannedLine, omitted?: string): string {
  return JSON.stringify([
    label,
    depth,
    Object.entries(point).filter(([name]) => name !== omitted && !ignored.includes(name)),
  ]);
}

function* measureLines(
  all: readonly PlannedLine[],
  cores: RateCores,
  warn: (text: string) => void,
): Steps<Map<string, WorstCase[]>> {
  const lines = [...new Map(all.map((line) => [identify(line), line])).values()];
  const efforts = yield* estimateEfforts(lines, warn);
  const totalMs = efforts.reduce((sum, { ms }) => sum + ms, Number.MIN_VALUE);
  const cases = new Map<string, WorstCase[]>();
  const attacks = new Map<string, Attack[]>();
  let doneMs = 0;
  for (const [i, line] of lines.entries()) {
    const { trials, ms } = efforts[i] as Effort;
    const axis = identify(line, 'traitors');
    const known = attacks.get(axis) ?? [];
    attacks.set(axis, known);
    try {
      const work = findWorstCases(line, known, cores);
      cases.set(
        identify(line),
        yield* track(work, (done) => (doneMs + ms * Math.min(1, done / trials)) / totalMs),
      );
    } catch (error) {
      throw nameProtocol(error, line.label);
    }
    doneMs += ms;
  }
  yield toProgress(1);
  return cases;
}

/** A first look overestimates, because the code is still cold. So a job that seems long, but not by far, gets a second. */
const LOOKS = [
  { budgetMs: 300, warnsFromMinutes: 60 },
  { budgetMs: 1500, warnsFromMinutes: 5 },
] as const;

const LONG_JOB_WARNING =
  'This comparison may take many minutes. To shorten it, interrupt it, and use fewer points, nodes or `trials`. A protocol that never stops needs the option `until`.';

function* estimateEfforts(lines: readonly PlannedLine[], warn: (text: string) => void): Steps<Effort[]> {
  const efforts: Effort[] = [];
  for (const { budgetMs, warnsFromMinutes } of LOOKS) {
    let minutes = 0;
    // The largest sizes usually come last.
    for (const [i, line] of [...lines.entries()].reverse()) {
      try {
        const effort = estimateEffort(line, budgetMs / Math.max(4, lines.length));
        efforts[i] = effort;
        minutes += effort.ms / 60_000;
      } catch (error) {
        throw nameProtocol(error, line.label);
      }
      if (minutes >= warnsFromMinutes) warn(LONG_JOB_WARNING);
      yield toProgress(0);
    }
    if (minutes >= warnsFromMinutes || minutes < LOOKS[1].warnsFromMinutes) break;
  }
  return efforts;
}

const YIELD_INTERVAL_MS = 50;

/** @param toShare converts the trials so far to the share of the whole comparison that is done */
function* track<Result>(work: Work<Result>, toShare: (trials: number) => number): Steps<Result> {
  let trials = 0;
  let yieldedAt = performance.now();
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    trials += step.value;
    if (performance.now() - yieldedAt < YIELD_INTERVAL_MS) continue;
    yield toProgress(toShare(trials));
    yieldedAt = performance.now();
  }
}

function describeCutOff({ endings, cutShort }: Totals): string | null {
  if (endings.error > 0) return 'Some runs ended when a handler failed, so their rows have no mean cost.';
  if (endings['event limit'] > 0)
    return 'Some runs did not end, and were judged where they were cut off, so their rows have no mean of `messages`. Stop each run at a time in ms, as with the option { until: 100 }, or raise `limits.events`.';
  if (cutShort > 0)
    return 'Some runs were still undecided when their time was up, so their rows have no mean of `messages` or `time`. To measure those, give the runs more time.';
  return null;
}

function describeDoubt(
  { traitors, lossless: { criterion } }: PlannedLine,
  { verdicts, time }: Totals,
): string | null {
  if (traitors > 0 && VERDICTS.every((name) => verdicts[name] === 0))
    return 'With traitors, the outcome `success` fails although all loyal nodes agree. If it demands one particular value, note that a traitorous sender may choose another. Without that outcome, the protocol is judged as consensus.';
  if (verdicts.success > 0 && Object.keys(time).length === 0 && criterion.properties.every(judgesOutcomes))
    return 'Some rows succeed only because no node decided. To count such runs as failures, add `termination` to the option `properties`.';
  return null;
}

/** A line has an exact curve only if all its points are complete runs of one scenario without traitors. */
function findExactSources(
  line: PlannedLine,
  { system, criterion }: Setup,
  cases: readonly WorstCase[],
  point: Parameters,
) {
  const { scenario } = cases[0] as WorstCase;
  const isComplete =
    system.until === undefined && cases.every(({ totals }) => totals.endings['event limit'] === 0);
  const isUniform = line.traitors === 0 && cases.every((one) => one.scenario === scenario);
  if (!isComplete || !isUniform || !('cast' in scenario) || criterion.transient.length > 0)
    return { solvable: undefined, closedForm: undefined };

  const judged = { ...system, inputs: scenario.cast.inputs };
  const outcomes = Object.fromEntries(
    VERDICTS.map((name) => [name, (end: End) => judgeEnd(criterion, judged, end) === name]),
  );
  // An experiment's closed forms and proven range are about its own outcomes.
  const solvable = { ...judged, outcomes, exact: {}, unproven: undefined };
  const outcome =
    criterion.source === 'built-in' ? specifications.get(system.outcomes)?.closedForm : undefined;
  return {
    solvable,
    closedForm:
      outcome === undefined
        ? undefined
        : (changes: Parameters) => line.rebuild({ ...point, ...changes }).exact[outcome],
  };
}
