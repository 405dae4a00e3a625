/*
 * `tolerance` works in stages, each on the sizes that the earlier ones have left without a row:
 *
 * 1. It builds the system of every size, and resolves its question: the properties, the inputs, the faults and the timing.
 * 2. For a protocol in rounds, the exact search (`rounds/exact-search.ts`) finds an attack or shows that there is none.
 * 3. If that gives no verdict and the faults are crashes, `sample-crashes.ts` looks for an attack.
 * 4. The random search of `fuzz` takes the remaining sizes. It can find an attack, but proves nothing.
 *
 * `searchExactly` runs stages 2 and 3. `tolerance-rows.ts` makes the rows.
 */

import { isSystem, type Parameters, type System } from '../../model/system.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { drainVisibly } from '../../util/algorithms/drain-generator.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkOptionNames,
  checkRecord,
  formatValue,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { attachDisplay } from '../../util/cells/result-display.js';
import { printWarning, warnInCell } from '../../util/cells/warn-in-cell.js';
import { formatCount } from '../../util/text/format-text.js';
import { SpareCores } from '../batches/spare-cores.js';
import type { Build, Grid } from '../builders/grid.js';
import { FAULTS, gridPoints } from '../builders/grid.js';
import { explainParameterObject } from '../builders/parameter-object.js';
import { buildOnce, checkBuilder } from '../builders/random-builder.js';
import { recordChange } from '../built-ins/changed-copies.js';
import { experimentCalls, specifications } from '../built-ins/specification.js';
import { adviseOnList, applyLeaders, checkFaultyFit, listOpenLeaders } from '../faults/suspects.js';
import { fuzzAnySystem } from '../fuzz/fuzz.js';
import { type FuzzOptions, resolveOptions, toToleranceOptions } from '../fuzz/options.js';
import type { Paced } from '../fuzz/pacer.js';
import type { FuzzProgress } from '../fuzz/search.js';
import { consistency, type Property, termination, unanimity } from '../properties/properties.js';
import { refuseCapturedInputs } from '../question/captured-inputs.js';
import { hasOwnOutcome } from '../question/criterion.js';
import { checkValues, checkViolableProperties, resolveQuestion } from '../question/question.js';
import type { Asked, Question } from '../question/record.js';
import { refuseGaps } from '../question/refusal.js';
import {
  isInRounds,
  omitOwnFaults,
  type RoundFaults,
  type RoundProblem,
  TOO_MANY_STATES,
} from '../question/round-model.js';
import { flattenCriterion, listConditions, listUnsuitableOutcomes } from '../question/tolerance-criterion.js';
import { searchRounds, toWork } from '../rounds/exact-search.js';
import { probe } from '../simulate/check-setup.js';
import { describeLongRuns } from '../simulate/check-size.js';
import { watchOuterVariables } from '../simulate/watch-outer-variables.js';
import { admitSystem } from '../state-space/admit-system.js';
import { restoreProtocol } from '../state-space/restore-protocol.js';
import { resolveGrid } from '../trials/resolve-grid.js';
import { DEFAULT_STEPS_PER_SIZE } from '../trials/settings.js';
import { sampleCrashes } from './sample-crashes.js';
import { createSizeRunner, type SizeResult, type SizeSearch } from './size-tasks.js';
import { listGaps, type PosedSize } from './tolerance-gaps.js';
import {
  type AttackedSize,
  createExactRow,
  createRandomRow,
  type ProtocolSize,
  type ToleranceRow,
} from './tolerance-rows.js';

/** Options of {@link tolerance}. They mean what they mean for `fuzz`, and apply to each size. Setting `bound` turns the exact search off. */
export interface ToleranceOptions
  extends Pick<FuzzOptions, 'timing' | 'values' | 'malformed' | 'seed' | 'bound'> {
  /**
   * The properties that the traitors try to violate. They replace the defaults. As in `compare`, the outcomes `success` and `unsafe` are judged
   * beside them. Rows call these two 'success' and 'not unsafe', and a figure calls the second *safety*.
   *
   * A protocol that is not in rounds needs `properties` unless it is a built-in one that takes traitors, or has one of these outcomes. A protocol
   * in rounds needs them if it has an outcome `success`, which tends to omit validity. Against crashes, an outcome `unsafe` beside it is enough.
   */
  readonly properties: readonly Property[];
  /**
   * What the `traitors` do. With 'crash', they follow the protocol until they crash, even in the middle of a broadcast, as in
   * `compare`. That needs a protocol in rounds. Default: 'strongest', with which they lie.
   */
  readonly strategy?: 'strongest' | 'crash';
  /**
   * With `{ lose: 'any' }`, any messages may be lost too, as in `explore`. Only safety is then judged: the `always` properties, or the
   * outcome `unsafe`. That needs a protocol in rounds. Default: no loss. A system with faults of its own needs this option, which
   * replaces them: `{}` leaves them out.
   */
  readonly faults?: { readonly lose?: 'any' | 0 };
  /**
   * The number of threads that share each search, as for `fuzz`. Without it, the machine's other cores take whole sizes, once the call
   * has taken a second. Neither affects the result.
   */
  readonly workers?: number;
  /** The effort for each size. Default: 250,000 steps, in any number of seconds. More steps also raise the limit of the exact search. */
  readonly limits?: { readonly steps?: number; readonly seconds?: number };
}

const OPTION_NAMES = [
  'properties',
  'timing',
  'values',
  'malformed',
  'strategy',
  'faults',
  'seed',
  'bound',
  'limits',
  'workers',
];
const SIZE_NAMES = ['nodes', 'traitors', 'crashed', 'strategy'];

type Counts = number | readonly number[];

/** Any other name is a parameter of the protocol, as in the grid of `compare`. */
type Sizes = Grid &
  Pick<ToleranceOptions, 'strategy'> & {
    readonly nodes: Counts;
    readonly traitors?: Counts;
    readonly crashed?: Counts;
  };

/** A row also has the protocol's parameters in the grid, if the compiler knows their names. */
type GridRow<G> = string extends keyof G
  ? ToleranceRow
  : ToleranceRow & {
      readonly [name in Exclude<
        keyof G,
        keyof ToleranceRow | 'crashed'
      >]: G[name] extends readonly (infer One)[] ? One : G[name];
    };

/**
 * Attacks a protocol with the Byzantine adversary of `fuzz`, at each size that leaves at least two nodes loyal. With
 * crashes, one survivor is enough, because a crashed node's decision counts. In a cell, the result displays as a map with its attacks.
 * See also `toleranceMap`, `toleranceTable` and `attackIn`.
 *
 * If `inRounds` has made the roles, it first tries every lie, crash or loss, which proves a small size or breaks it. Such a protocol needs no
 * options: by default it is judged as synchronous consensus. Success and the inputs are those of `compare`. Any other protocol of your
 * own needs `properties`, and `timing` if it has timers.
 *
 * @param protocol builds the system for a size, with every node in its loyal role. `traitors` is the number that it must
 *   tolerate, and also the number that attack it. A built-in experiment such as `phaseKing` is attacked without its own
 *   traitors and random inputs, so replay such an attack with its `play()`.
 * @param sizes the numbers of nodes, up to 1,000, and of `traitors` or `crashed` nodes to combine. `crashed` means the same as `traitors`
 *   with the option `strategy: 'crash'`, which may stand here too, as in the grid of `compare`. Under any loss, both may be left out.
 *   Any other name, as in `quorum: [2, 3]`, goes to the protocol, and becomes a field of the rows and a panel of the map.
 * @param options a built-in protocol that takes traitors supplies its own `properties`, `timing` and `values`, each unless it is given
 * @returns a row for each size, by the protocol's parameters, then by traitors, and then by nodes. The sizes with one survivor follow the others.
 * @throws ArgumentError for an invalid size or option, a parameter that the protocol does not take, or if `protocol` does not return a system of that many nodes; if the call lacks
 *   something, the error ends with the completed call
 * @throws ProtocolError if a handler breaks a rule without being provoked by a traitor
 * @example
 * const rows = tolerance(oralMessages, { nodes: [3, 4], traitors: [1] }, { limits: { steps: 20_000 } });
 * rows.map(({ verdict }) => verdict)   // ['violated', 'open']: no attack was found on four nodes
 */
export function tolerance<G extends Sizes>(
  protocol: Build,
  sizes: G,
  options: Partial<ToleranceOptions> = {},
): GridRow<G>[] {
  return drainVisibly(toleranceSteps(protocol, sizes, options));
}

/**
 * Runs {@link tolerance} as a generator that yields its progress and returns the rows. `withProgress(steps)` displays the
 * progress in a cell. Pass `'stop'` to `next` to get the rows that are finished.
 *
 * @throws the same errors as {@link tolerance}
 * @example
 * const stubborn = ({ nodes }: ProtocolSize) => system({ nodes, role: ownBit });
 * const steps = toleranceSteps(stubborn, { nodes: [3, 4], traitors: [1] }, { properties: [consistency], values: [0, 1] });
 * (await withProgress(steps)).length   // 2
 */
export function* toleranceSteps<G extends Sizes>(
  protocol: Build,
  sizes: G,
  given: Partial<ToleranceOptions> = {},
): Generator<FuzzProgress, GridRow<G>[], 'stop' | undefined> {
  checkFunction('The first argument of tolerance()', protocol, 'from { nodes, traitors } to a system');
  if (protocol.length > 1)
    throw new ArgumentError(
      'tolerance() passes the size as one object. Write ({ nodes, traitors }) => system({ … }).',
    );
  checkRecord('The sizes of tolerance()', sizes, 'an object such as { nodes: [3, 4], traitors: 1 }');
  const axes = readAxes(sizes);
  checkOptionNames('tolerance()', given, OPTION_NAMES);
  const { seed, bound, workers, limits = {} } = given;
  const strategy = given.strategy ?? sizes.strategy ?? (sizes.crashed === undefined ? undefined : 'crash');
  if (sizes.crashed !== undefined && (sizes.traitors !== undefined || strategy !== 'crash'))
    throw new ArgumentError(
      'tolerance() takes either `crashed` or `traitors` with their `strategy`. A traitor may also crash, so count all faulty nodes as `traitors`.',
    );
  const faults = resolveFaults('tolerance()', strategy, given.faults);
  const namesNoFaults = faults.isLossy && (sizes.traitors ?? sizes.crashed) === undefined;
  const allSizes = listSizes(namesNoFaults ? { ...sizes, traitors: [0] } : sizes, faults);
  const cells = gridPoints(axes).flatMap((parameters) => allSizes.map((size) => ({ size, parameters })));
  const asked = { ...given, ...faults, values: checkValues('tolerance()', given.values) };
  if (given.properties) checkViolableProperties('tolerance()', given.properties);
  checkOptionNames('limits of tolerance()', limits, ['steps', 'seconds']);
  const steps = checkInteger('limits.steps', limits.steps ?? DEFAULT_STEPS_PER_SIZE, 1);
  const effort: object = { seed, bound, workers, limits: { ...limits, steps }, failFast: true };

  // All systems are built first, so that a mistake at the last size does not waste the searches before it.
  const guard = watchOuterVariables(given.properties);
  checkBuilder(protocol);
  const read = new Set<string | symbol>();
  const built = cells.map(({ size: { nodes, traitors }, parameters }): BuiltSize => {
    const size = {
      nodes,
      // As in `compare`, `depth` is the number that the protocol is built for.
      traitors: typeof parameters.depth === 'number' ? parameters.depth : namesNoFaults ? 1 : traitors,
      ...(sizes.crashed !== undefined && { crashed: traitors }),
    };
    const system = buildOnce(() => buildAtSize(protocol, size, parameters, read));
    guard.check(system);
    admitSystem('fuzz', system, 'fuzz()');
    return { system, faulty: traitors, parameters: { ...listSizeParameters(protocol, size), ...parameters } };
  });
  guard.finish();
  const longRuns = built.map(({ system }) => describeLongRuns(system)).findLast((text) => text !== null);
  if (longRuns) printWarning(longRuns);
  // A parameter such as `commander` also says who may fail in a protocol that does not take it.
  const leaders = Object.keys(axes).filter((name) =>
    cells.every(({ parameters }) => listOpenLeaders(parameters, read).includes(name)),
  );
  checkAxesRead(
    Object.keys(axes).filter((name) => !leaders.includes(name)),
    built,
    read,
  );
  const variesInputs = !hasAxisOfInputs(built);
  const posed = built.map(
    ({ system, ...size }): PosedSize => ({
      ...size,
      question: poseQuestion(
        applyLeaders(system, size.parameters, leaders),
        asked,
        size.faulty,
        variesInputs,
      ),
    }),
  );
  // A built-in protocol's scripted traitors make way for those of the search.
  for (const {
    question: { system },
    faulty,
  } of posed)
    checkFaultyFit(restoreProtocol(system, false) ?? system, faulty);
  const call = { name: 'tolerance', grid: sizes, options: given };
  const counts = sizes.traitors ?? sizes.crashed;
  const grid = {
    nodes: sizes.nodes,
    [faults.conduct === 'crashes' ? 'crashed' : 'traitors']: counts,
    ...axes,
  };
  refuseGaps(call, listGaps(posed, asked, grid));
  const attacked = posed.map(({ question: whole, faulty }, i): AttackedSize => {
    const question = { ...whole, criterion: flattenCriterion(whole, listConditions(whole)) };
    return {
      ...(cells[i] as (typeof cells)[number]),
      question,
      options: { ...toToleranceOptions(question, faulty), ...effort },
    };
  });

  const exact = yield* searchExactly(attacked, steps);
  const { rows, reasons } = exact;
  const open = exact.isInterrupted ? [] : [...cells.keys()].filter((i) => rows[i] === undefined);
  const searches = attacked.map((one): SizeSearch => [one.question.system, addRandomFaults(one)]);
  // Given `workers` share each search instead. What fits into a time limit depends on the thread.
  const isAutomatic = workers === undefined && limits.seconds === undefined;
  const cores = new SpareCores(() => createSizeRunner(searches), isAutomatic ? undefined : 1);
  cores.offer(open);

  const of = cells.length * steps;
  const share = (of - exact.done) / open.length;
  let runs = 0;
  for (const [task, i] of open.entries()) {
    const search = cores.complete(task, searchHere(...(searches[i] as SizeSearch)));
    let step = search.next();
    try {
      while (!step.done) {
        const done = Math.floor(exact.done + share * (task + Math.min(1, step.value.done / steps)));
        step = search.next(yield { done, of, runs: runs + step.value.runs });
      }
    } finally {
      search.return(undefined as never);
    }
    const { result, warnings } = step.value;
    warnings.forEach(warnInCell);
    if (result.stopped === 'interrupted') break;
    runs += result.runs;
    rows[i] = createRandomRow(attacked[i] as AttackedSize, result, reasons[i]);
  }
  for (const [i, { system }] of built.entries()) {
    for (const result of [rows[i], rows[i]?.attack]) if (result) recordChange(result, system);
  }
  return attachDisplay('tolerance', rows.filter((row) => row !== undefined) as GridRow<G>[]);
}

/**
 * Returns what `tolerance` would search at the size of one system in rounds. A game claims nothing, so it takes a default where
 * `tolerance` refuses, and leaves the outcome `success` out beside `properties`.
 */
export function poseRoundProblem(
  caller: string,
  system: System,
  traitors: number,
  given: Partial<Pick<ToleranceOptions, 'properties' | 'values' | 'strategy' | 'faults'>>,
): RoundProblem {
  const faults = resolveFaults(caller, given.strategy, given.faults);
  if (given.properties) checkViolableProperties(caller, given.properties);
  admitSystem('fuzz', system, caller);
  const asked = { ...given, ...faults, values: checkValues(caller, given.values) };
  const needsConsensus = hasOwnOutcome(system, 'success') && faults.conduct === 'lies' && !faults.isLossy;
  const defaults = needsConsensus ? [consistency, unanimity, termination] : undefined;
  const whole = poseQuestion(
    system,
    { ...asked, properties: given.properties ?? defaults, timing: 'synchronous' },
    traitors,
  );
  const unsuitable = listUnsuitableOutcomes(whole, traitors);
  const conditions = listConditions(whole).filter(
    (one) => !unsuitable.includes(one) && !(given.properties && one.outcome === 'success'),
  );
  const question = { ...whole, criterion: flattenCriterion(whole, conditions) };
  if (question.criterion.properties.length === 0)
    throw new ArgumentError(
      `Under any loss, ${caller} judges only safety, but none of the \`properties\` is made by always(). Add one, such as consistency.`,
    );
  question.criterion.omissions.forEach(warnInCell);
  return toExactProblem(question, toToleranceOptions(question, traitors));
}

/** Returns the values of each parameter in the grid that is no size, and goes to the protocol. */
function readAxes(sizes: Sizes): ReturnType<typeof resolveGrid> {
  const axes = Object.entries(sizes).filter(([name]) => !SIZE_NAMES.includes(name));
  const [fault] = axes.find(([name]) => FAULTS.includes(name)) ?? [];
  if (fault !== undefined)
    throw new ArgumentError(
      `The grid of tolerance() cannot have \`${fault}\`. Give \`traitors\` or \`crashed\` there, or the option faults: { lose: 'any' }. For other faults, use compare().`,
    );
  return resolveGrid(Object.fromEntries(axes) as Grid, 'tolerance()');
}

interface BuiltSize extends Omit<PosedSize, 'question'> {
  readonly system: System;
}

/**
 * Refuses a parameter that the protocol ignores, because its panels would show that the parameter makes no difference.
 *
 * @param read the names that the protocol has read so far; it grows when the handlers run
 */
function checkAxesRead(
  names: readonly string[],
  built: readonly BuiltSize[],
  read: ReadonlySet<string | symbol>,
): void {
  const findUnread = (): string | undefined =>
    names.find((name) => !read.has(name) && !(name === 'depth' && read.has('traitors')));
  // A handler may be the first to read a parameter.
  for (const { system } of built)
    for (const loss of [0, 1]) if (findUnread() !== undefined) probe({ ...system, outcomes: {} }, loss, {});
  const unread = findUnread();
  if (unread === undefined) return;
  const advice = OPTION_NAMES.includes(unread)
    ? 'It is an option: give it in the third argument.'
    : (adviseOnList(unread) ??
      `Check its spelling, or read it in your function: ({ nodes, ${unread} }) => system({ … }).`);
  throw new ArgumentError(
    `The grid of tolerance() has \`${unread}\`, but the protocol does not take it. ${advice}`,
  );
}

/** Whether a parameter chooses the inputs. As in `compare`, the search then keeps them, or all its panels would be the same. */
const hasAxisOfInputs = (built: readonly BuiltSize[]): boolean =>
  [...groupBy(built, ({ system, faulty }) => `${system.nodes} ${faulty}`).values()].some(
    (alike) => new Set(alike.map(({ system }) => JSON.stringify(system.inputs))).size > 1,
  );

function poseQuestion(system: System, asked: Asked, traitors: number, variesInputs = true): Question {
  const hasTraitors = asked.conduct === 'lies' && (traitors > 0 || !asked.isLossy);
  const question = resolveQuestion(system, asked, { hasTraitors, variesInputs, givesVerdict: true });
  const outcomes = listConditions(question).flatMap(({ outcome }) => outcome ?? []);
  refuseCapturedInputs(system, question.values, { properties: asked.properties, outcomes });
  return question;
}

const toExactProblem = (question: Question, options: FuzzOptions): RoundProblem => ({
  problem: resolveOptions(omitOwnFaults(question.system), options).problem,
  faults: question,
  question,
});

/** Adds crashes and loss to the options of the random search, which takes them as budgets. The exact search gets them as an argument. */
function addRandomFaults({ size: { traitors }, question, options }: AttackedSize): FuzzOptions {
  const { conduct, isLossy } = question;
  if (conduct === 'lies' && !isLossy) return options;
  const faulty = traitors > 0 && { [conduct === 'crashes' ? 'crash' : 'byzantine']: traitors };
  return { ...options, faults: { ...faulty, ...(isLossy && { lose: 'any' }) } };
}

function resolveFaults(
  caller: string,
  strategy: unknown = 'strongest',
  faults: ToleranceOptions['faults'] = {},
): RoundFaults {
  if (strategy !== 'strongest' && strategy !== 'crash')
    throw invalidArgument(
      `strategy of ${caller}`,
      "'strongest' or 'crash'",
      strategy,
      'For other strategies, use compare().',
    );
  const { lose = 0, ...others } = checkRecord(
    `faults of ${caller}`,
    faults,
    "{ lose: 'any' }",
  ) as typeof faults;
  if ((lose !== 0 && lose !== 'any') || Object.keys(others).length > 0)
    throw invalidArgument(
      `faults of ${caller}`,
      "{ lose: 'any' }",
      faults,
      "For crashes, give the option strategy: 'crash'. For other faults, use explore() or fuzz().",
    );
  return { conduct: strategy === 'crash' ? 'crashes' : 'lies', isLossy: lose === 'any' };
}

/** The results of stages 2 and 3. Both arrays are sparse and indexed like the sizes. A protocol that is not in rounds has no entries. */
interface ExactRows {
  /** Present if either stage has given a verdict. */
  readonly rows: (ToleranceRow | undefined)[];
  /**
   * Present if the exact search has given none, even if stage 3 then found an attack. Each completes "There is no proof, because …".
   *
   * `TOO_MANY_STATES` is also compared by value: later sizes with at least as many nodes and traitors then skip the exact search.
   */
  readonly reasons: (string | undefined)[];
  /** Whether the caller has passed 'stop'. Stage 4 is then skipped. */
  readonly isInterrupted: boolean;
  /** The progress so far, in steps. A size that the search has given up counts as half done. */
  readonly done: number;
}

function* searchExactly(
  all: readonly AttackedSize[],
  steps: number,
): Generator<FuzzProgress, ExactRows, 'stop' | undefined> {
  const rows: ExactRows['rows'] = [];
  const reasons: ExactRows['reasons'] = [];
  let done = 0;
  for (const [i, attacked] of all.entries()) {
    const { size, question } = attacked;
    if (!isInRounds(question.system)) continue;
    // Each size that is too large would use up the whole limit again.
    const isTooLarge = all.some(
      ({ size: { nodes, traitors }, parameters }, j) =>
        reasons[j] === TOO_MANY_STATES &&
        parameters === attacked.parameters &&
        nodes <= size.nodes &&
        traitors <= size.traitors,
    );
    const search = settleSize(attacked, steps, isTooLarge);
    for (let share = 0, isSettled = false; !isSettled; ) {
      const step = search.next();
      if (step.done) [rows[i], reasons[i]] = step.value;
      isSettled = step.done === true;
      share = step.done ? 1 : Math.min(1, Math.max(share, step.value));
      if (
        (yield { done: Math.floor(done + 0.5 * share * steps), of: all.length * steps, runs: 0 }) === 'stop'
      )
        return { rows, reasons, done, isInterrupted: true };
    }
    done += rows[i] === undefined ? 0.5 * steps : steps;
  }
  return { rows, reasons, done, isInterrupted: false };
}

function* settleSize(
  attacked: AttackedSize,
  steps: number,
  isTooLarge: boolean,
): Paced<[row: ToleranceRow | undefined, whyNoProof?: string]> {
  const { size, question, options } = attacked;
  const posed = toExactProblem(question, options);
  const deadline = performance.now() + 1000 * (options.limits?.seconds ?? Infinity);
  let reason = 'the time limit came first';
  if (isTooLarge) reason = TOO_MANY_STATES;
  else if (options.bound !== undefined) reason = 'the option `bound` is set';
  else {
    const result = yield* runUntil(deadline, searchRounds(posed, toWork(steps)));
    if (result?.status === 'unknown') reason = result.reason;
    else if (result) return [createExactRow(attacked, posed.problem, result)];
  }
  if (question.conduct !== 'crashes') return [undefined, reason];
  const effort = steps / DEFAULT_STEPS_PER_SIZE;
  const found = yield* runUntil(deadline, sampleCrashes(question, posed.problem, size.traitors, effort));
  return [found ? createExactRow(attacked, posed.problem, found, found.runs) : undefined, reason];
}

/** Returns undefined if the deadline comes first. */
function* runUntil<Result>(deadline: number, search: Paced<Result>): Paced<Result | undefined> {
  let step = search.next();
  for (; !step.done && performance.now() <= deadline; step = search.next()) yield step.value;
  return step.done ? step.value : undefined;
}

function* searchHere(
  system: System,
  options: FuzzOptions,
): Generator<FuzzProgress, SizeResult, 'stop' | undefined> {
  return { result: yield* fuzzAnySystem(system, options), warnings: [] };
}

/** A single round of broadcasts then has a million messages, four times the default steps of a whole search. */
const MAX_NODES = 1_000;

function listSizes(sizes: Sizes, { conduct }: RoundFaults): ProtocolSize[] {
  const list = (name: 'nodes' | 'traitors' | 'crashed', least: number): number[] => [
    ...new Set(
      Array.from(
        checkArray(`${name} of tolerance()`, typeof sizes[name] === 'number' ? [sizes[name]] : sizes[name]),
        (count) => checkInteger(`Each of \`${name}\` of tolerance()`, count, least),
      ),
    ),
  ];
  const nodeCounts = list('nodes', 1);
  const tooMany = nodeCounts.find((nodes) => nodes > MAX_NODES);
  if (tooMany !== undefined)
    throw new ArgumentError(
      `tolerance() takes at most ${formatCount(MAX_NODES)} nodes, but \`nodes\` has ${formatCount(tooMany)}. Use small sizes, such as [3, 4, 5, 6, 7], where proofs are possible and attacks are easier to find.`,
    );
  const all = list(sizes.crashed === undefined ? 'traitors' : 'crashed', 0).flatMap((traitors) =>
    nodeCounts.map((nodes) => ({ nodes, traitors })),
  );
  const cells = all.filter(({ nodes, traitors }) => nodes - traitors >= 2);
  // A single survivor can contradict a node that has crashed. These sizes come last, so that the others have the same index as with lies.
  if (conduct === 'crashes')
    cells.push(...all.filter(({ nodes, traitors }) => nodes >= 2 && nodes - traitors === 1));
  if (cells.length > 0) return cells;
  const needed =
    conduct === 'crashes' ? 'has at least two nodes and leaves a survivor' : 'leaves two nodes loyal';
  throw new ArgumentError(
    `tolerance() has no size to try, because none ${needed}. Give sizes such as { nodes: [3, 4], traitors: [1] }.`,
  );
}

/** Returns the parameters of a protocol at one size. A built-in one for crashes has no `traitors`. */
export function listSizeParameters(protocol: object, size: ProtocolSize): Parameters {
  const { experiment } = experimentCalls.get(protocol) ?? {};
  if (!experiment) return { ...size };
  const { resize, chooseSizes } = specifications.get(experiment) ?? {};
  const { nodes, traitors } = size;
  return {
    ...(resize?.(nodes) ?? { nodes }),
    ...('traitors' in experiment.parameters && { traitors }),
    ...chooseSizes?.(traitors, { nodes }),
  };
}

/** @param read gets the names of the parameters that the protocol reads */
function buildAtSize(
  protocol: Build,
  size: ProtocolSize,
  own: Parameters,
  read: Set<string | symbol>,
): System {
  const { experiment } = experimentCalls.get(protocol) ?? {};
  const build = experiment ?? protocol;
  // A built-in protocol without a `depth` may have other sizes, which follow from it. The caller applies a leader that it lacks.
  const lacks = (name: string): boolean => experiment !== undefined && !(name in experiment.parameters);
  if (lacks('depth') && specifications.get(build)?.chooseSizes) read.add('depth');
  const withheld = ['depth', ...listOpenLeaders(own, new Set())].filter(lacks);
  const passed = Object.entries(own).filter(([name]) => !withheld.includes(name));
  const parameters = { ...listSizeParameters(protocol, size), ...Object.fromEntries(passed) };
  const get = (target: object, name: string | symbol): unknown => read.add(name) && Reflect.get(target, name);
  let system: unknown;
  try {
    // A plain size needs no watching, and a proxy cannot be cloned.
    system = build(Object.keys(own).length > 0 ? new Proxy(parameters, { get }) : parameters);
  } catch (error) {
    explainParameterObject(error, { caller: 'tolerance', build, parameters, names: ['nodes', 'traitors'] });
    throw error;
  }
  const call = `tolerance() called the protocol with { nodes: ${size.nodes}, traitors: ${size.traitors} }`;
  if (!isSystem(system))
    throw new ArgumentError(
      `${call}, which returned ${formatValue(system)}. Return system({ nodes, role, inputs }).`,
    );
  if (system.nodes !== size.nodes)
    throw new ArgumentError(
      `${call}, which returned a system of ${system.nodes} nodes. Pass \`nodes\` on to system().`,
    );
  return system;
}
