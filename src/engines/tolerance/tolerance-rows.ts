/* Makes a row of `tolerance` from the question of one size, and the result of the search that has answered it. */

import type { AnyRole } from '../../model/role.js';
import type { Parameters } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { warnInCell } from '../../util/cells/warn-in-cell.js';
import { findExperiment } from '../built-ins/specification.js';
import { type Coverage, listHandlerNames } from '../explore/diagnostics/coverage.js';
import { type Restriction, readRestriction } from '../faults/suspects.js';
import type { Caveat } from '../fuzz/diagnostics/caveats.js';
import { formatCause, UNKNOWN_CAUSE } from '../fuzz/diagnostics/explain-violation.js';
import type { Fuzzing, FuzzVerdict } from '../fuzz/fuzz.js';
import type { FuzzOptions } from '../fuzz/options.js';
import { decisionsIn } from '../properties/properties.js';
import { nameProperty } from '../question/criterion.js';
import { listInputValues } from '../question/input-values.js';
import { describeBorrowedInputs } from '../question/inputs.js';
import { qualifyClaim } from '../question/other-inputs.js';
import type { Problem, Timing } from '../question/problem.js';
import { hasTimers } from '../question/question.js';
import type { Question } from '../question/record.js';
import { listProvisos } from '../question/round-model.js';
import { listOutcomeNames } from '../question/tolerance-criterion.js';
import type { Seed } from '../random/random-streams.js';
import type { Run } from '../results/run-record.js';
import type { ExactResult } from '../rounds/exact-search.js';
import { restoreProtocol } from '../state-space/restore-protocol.js';

/** One size of a Byzantine protocol. */
export interface ProtocolSize {
  readonly nodes: number;
  readonly traitors: number;
  /** Passed to a function if the sizes name it. `traitors` is then the same number. */
  readonly crashed?: number;
}

/** The result of `tolerance` for one size. */
export interface ToleranceRow extends Omit<ProtocolSize, 'crashed'>, Restriction {
  /** 'holds' is a proof. 'open' means that no attack was found, which proves nothing. Maps and tables say *proved*, *broken* and *no attack found*. */
  readonly verdict: 'holds' | 'violated' | 'open';
  /** The protocol's parameters in the grid, if it has any. Each is also a field of the row, called 'steps (parameter)' if its name is taken. */
  readonly parameters?: Parameters;
  /** Present if no attack exists at this size: the exact search has tried every position of the traitors, every input among `values` and every lie, crash or loss. It is absent if the inputs made no difference, or there were no decisions to judge; see `caveats`. */
  readonly proved?: true;
  /** Present if a proof leaves something out, such as an outcome, or a fault of the system that the option `faults` has replaced. Each is a sentence of the map's caption. */
  readonly provisos?: readonly string[];
  /** Present if the exact search for `inRounds` has given the verdict, and not the random one. */
  readonly search?: 'exact';
  /** Says why the row is neither proved nor broken by the exact search, although its roles come from `inRounds`: that search did not apply, gave up, or found its proof empty. */
  readonly whyNoProof?: string;
  /** The name of the violated property, and the shrunk run that violates it. Null unless the verdict is 'violated'. */
  readonly property: string | null;
  readonly run: Run | null;
  /**
   * Whether that run has no traitor, crash or loss. The fault then lies elsewhere, and `attack.cause` gives the likely cause, from
   * short searches that each change one assumption. Only about 50 runs without traitors are tried, so a rare violation
   * that needs none can still be attributed to them.
   */
  readonly withoutTraitors: boolean;
  /** The whole verdict of `fuzz` on that property, with the moves, the traitors and the inputs. */
  readonly attack: FuzzVerdict | null;
  /** The effort of the search. The exact one counts the distinct calls of `receive` as steps, and runs only its attack. */
  readonly steps: number;
  readonly runs: number;
  /** The number of runs in which a loyal node decided. */
  readonly decidedRuns: number;
  /** What was searched: the names of the properties, the timing, the inputs and the loyal nodes' handlers. */
  readonly properties: readonly string[];
  readonly timing: Timing;
  readonly values: readonly Value[] | 'fixed';
  readonly coverage: Coverage;
  /** Present if the `traitors` only crash. */
  readonly strategy?: 'crash';
  /** Present if any messages may be lost. `properties` are then only those of safety. */
  readonly faults?: { readonly lose: 'any' };
  /** Present if some of `properties` stand for the system's outcomes: 'success', 'not unsafe' or both. */
  readonly outcomes?: readonly string[];
  /** The system's own inputs. Present if `values` is 'fixed'. */
  readonly inputs?: readonly Value[];
  /** Present if the random search had traitors, unless they may send malformed messages. */
  readonly malformed?: false;
  /** Why an 'open' verdict is weak evidence. Absent if there is no such reason. */
  readonly caveats?: readonly Caveat[];
  /** Present if `limits.seconds` ended the search before it had used up its steps. */
  readonly stopped?: 'seconds';
  readonly seed: Seed;
  /** The system's name. */
  readonly system: string;
  /** Present if that is a built-in experiment, whose name a user's system may have too. */
  readonly builtIn?: true;
  /** The warning of `fuzz`, if there is one. */
  readonly warning?: string;
}

/** Each field of a row, and whether all rows have it. */
export const TOLERANCE_ROW: Record<keyof ToleranceRow, boolean> = {
  nodes: true,
  traitors: true,
  verdict: true,
  property: true,
  run: true,
  withoutTraitors: true,
  attack: true,
  steps: true,
  runs: true,
  decidedRuns: true,
  properties: true,
  timing: true,
  values: true,
  coverage: true,
  seed: true,
  system: true,
  proved: false,
  loyal: false,
  faulty: false,
  parameters: false,
  provisos: false,
  search: false,
  whyNoProof: false,
  strategy: false,
  faults: false,
  outcomes: false,
  inputs: false,
  malformed: false,
  caveats: false,
  stopped: false,
  builtIn: false,
  warning: false,
};

/** The columns that a table of the rows adds to their fields. */
const TABLE_COLUMNS = ['protocol', 'label', 'crashes', 'result', 'note'];

/** Returns the fields under which a row has its parameters. As in `compare`, a name that is taken yields. */
export const listParameterColumns = (parameters: Parameters = {}): Parameters =>
  Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => {
      const isTaken = Object.hasOwn(TOLERANCE_ROW, name) || TABLE_COLUMNS.includes(name);
      return [isTaken ? `${name} (parameter)` : name, value];
    }),
  );

const describeParameters = (parameters: Parameters) =>
  Object.keys(parameters).length > 0 && { ...listParameterColumns(parameters), parameters };

export interface AttackedSize {
  readonly size: ProtocolSize;
  /** The protocol's parameters in the grid. The sizes of one combination share this object. */
  readonly parameters: Parameters;
  readonly question: Question;
  /** The question and the effort, for either search. */
  readonly options: FuzzOptions;
}

const NO_TIMERS_WARNING =
  "The protocol has no timers, so it is asynchronous, but synchronous timing hides the attacks that delay a message. Set timing: 'asynchronous'.";

const TIME_LIMIT_WARNING =
  'The time limit ended the search before it had used up its steps. To search longer, raise `limits.seconds`.';

/** @param whyNoProof the reason why the exact search gave no verdict, if it was tried */
export function createRandomRow(
  { size, parameters, question, options }: AttackedSize,
  result: Fuzzing,
  whyNoProof: string | undefined,
): ToleranceRow {
  const violated = result.properties.filter(({ verdict }) => verdict === 'violated');
  const attack = markFaultFree(
    violated.find(({ kind }) => kind === 'always') ?? violated[0] ?? null,
    question,
  );
  const { timing = 'asynchronous', values = 'fixed' } = result;
  const lacksTimers = attack === null && timing === 'synchronous' && !hasTimers(question.system);
  const hasOneInput = options.values === undefined && values !== 'fixed' && values.length === 1;
  const caveats: Caveat[] = [
    ...(result.caveats ?? []),
    ...(hasOneInput ? ['one input' as const] : []),
    ...(result.handlerFailure !== undefined ? ['handler failed' as const] : []),
    ...(lacksTimers ? ['no timers' as const] : []),
  ];
  const warning = [
    result.stopped === 'seconds' && TIME_LIMIT_WARNING,
    result.warning,
    ...printWarnings([lacksTimers && NO_TIMERS_WARNING, ...reviewQuestion(question, attack)]),
  ]
    .filter(Boolean)
    .join(' ');
  return {
    ...size,
    ...describeParameters(parameters),
    ...describeVerdict(attack),
    steps: result.steps,
    runs: result.runs,
    decidedRuns: result.decidedRuns,
    ...describeQuestion(question, values),
    coverage: result.coverage,
    ...(result.malformed === false && { malformed: result.malformed }),
    ...(attack === null && caveats.length > 0 && { caveats }),
    ...(result.stopped === 'seconds' && { stopped: result.stopped }),
    seed: result.seed,
    system: result.system,
    ...(findExperiment(question.system) !== undefined && { builtIn: true }),
    ...(warning !== '' && { warning }),
    ...(attack === null && whyNoProof !== undefined && { whyNoProof }),
  };
}

/** @param sampledRuns given if the exact search gave up, and the search for crashes found the attack in so many runs */
export function createExactRow(
  { size, parameters, question }: AttackedSize,
  { system, timed, seed }: Problem,
  result: Exclude<ExactResult, { status: 'unknown' }>,
  sampledRuns?: number,
): ToleranceRow {
  const attack = result.status === 'broken' ? result.verdict : null;
  const [caveat, vacuity] = result.status === 'vacuous' ? result.finding : [];
  const cause =
    attack?.withoutTraitors && hasOtherFaults(question)
      ? `'${nameProperty(attack.name)}' is violated without any fault. ${attack.cause ?? UNKNOWN_CAUSE}`
      : attack && formatCause(attack, 'synchronous');
  const provisos = listProvisos(question);
  const doubt = result.status === 'proved' && qualifyClaim(question);
  const warning = printWarnings([cause, vacuity, doubt, ...reviewQuestion(question, attack)]).join(' ');
  return {
    ...size,
    ...describeParameters(parameters),
    ...describeVerdict(attack),
    ...(result.status === 'proved' && {
      verdict: 'holds',
      proved: true,
      ...(provisos.length > 0 && { provisos }),
    }),
    ...(sampledRuns === undefined && { search: 'exact' }),
    steps: result.steps,
    runs: sampledRuns ?? (attack === null ? 0 : 1),
    decidedRuns: attack?.run && decisionsIn(attack.run.end).length > 0 ? 1 : 0,
    ...describeQuestion(question, timed?.values ?? 'fixed'),
    coverage: { ran: listHandlerNames(system.roles[0] as AnyRole), neverRan: [] },
    ...(caveat && { caveats: [caveat], whyNoProof: explainEmptyProof(caveat) }),
    seed,
    system: system.name,
    ...(warning !== '' && { warning }),
  };
}

const hasOtherFaults = ({ conduct, isLossy }: Question): boolean => conduct === 'crashes' || isLossy;

/** `fuzz` marks a run without traitors, whereas a crash or a loss that was asked for is no sign of a mistake either. */
function markFaultFree(attack: FuzzVerdict | null, question: Question): FuzzVerdict | null {
  if (attack === null || !hasOtherFaults(question)) return attack;
  const { withoutTraitors: _, cause: __, ...plain } = attack;
  const hasFault =
    attack.traitors?.length || attack.moves?.some(({ move }) => move === 'crash' || move === 'lose');
  return hasFault ? plain : { ...attack, withoutTraitors: true };
}

const explainEmptyProof = (caveat: Caveat): string =>
  caveat === 'inputs ignored' ? 'the inputs make no difference' : 'the properties have no decisions to judge';

const describeVerdict = (attack: FuzzVerdict | null) => ({
  verdict: attack === null ? ('open' as const) : ('violated' as const),
  property: attack?.name ?? null,
  run: attack?.run ?? null,
  withoutTraitors: attack?.withoutTraitors === true,
  attack,
});

function describeQuestion(question: Question, values: ToleranceRow['values']) {
  const { system, criterion, timing, conduct, isLossy } = question;
  const outcomes = listOutcomeNames(criterion);
  return {
    properties: criterion.properties.map(({ name }) => name),
    timing,
    values,
    // The search replaces the system's crashes, and a built-in protocol's scripted traitors.
    ...readRestriction(restoreProtocol(system, false) ?? system, []),
    ...(conduct === 'crashes' && { strategy: 'crash' as const }),
    ...(isLossy && { faults: { lose: 'any' as const } }),
    ...(outcomes.length > 0 && { outcomes }),
    ...(question.values === null && listInputValues(system).length > 0 && { inputs: system.inputs }),
  };
}

/** Lists the warnings on the defaults. A violation without traitors may mean that one of them does not suit the protocol. */
function reviewQuestion(question: Question, attack: FuzzVerdict | null): readonly (string | false)[] {
  const { criterion, inputSource, values } = question;
  if (attack === null) return criterion.omissions;
  const isBorrowed = inputSource === 'messages' && (values?.length ?? 0) > 2;
  return [
    ...criterion.omissions,
    attack.withoutTraitors === true && isBorrowed && describeBorrowedInputs(question),
  ];
}

function printWarnings(texts: readonly (string | false | null | undefined)[]): string[] {
  const warnings = texts.filter((text) => typeof text === 'string');
  for (const text of warnings) warnInCell(text);
  return warnings;
}
