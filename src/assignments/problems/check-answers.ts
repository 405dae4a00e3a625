/** Judges the two checked parts of a generated problem: the break and the repair. */
import type { Run, RunMessage } from '../../engines/simulate/run.js';
import {
  always,
  consistency,
  decides,
  decisionsIn,
  eventually,
} from '../../engines/state-space/properties.js';
import { describeValue } from '../../figures/narration/describe-value.js';
import { getMessageType } from '../../figures/narration/message-labels.js';
import { deepEqual, type Value } from '../../model/value.js';
import { formatValue, isRecord } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';
import { verify } from '../authoring/verify.js';
import { AnswerError, catchFinding, type Finding } from '../shared/feedback.js';
import {
  createSystem,
  type FeatureTest,
  listNames,
  listRoleNames,
  loadRoles,
  type Problem,
  type Roles,
  runScript,
} from './problem.js';

/** Many times what an intended repair needs, since a student's may keep more state. */
const MAX_STATES = 5_000_000;
const MAX_SCRIPT_LENGTH = 20_000;

/** Checks that a script keeps to the model, and makes the given protocol violate agreement. */
export function checkBreak(problem: Problem, script: unknown): Finding {
  if (!Array.isArray(script) || script.some((line) => typeof line !== 'string'))
    throw new AnswerError(`The script must be an array of lines, but is ${formatValue(script)}.`);
  if (script.length === 0) return { verdict: 'not started', message: 'The script has no lines yet.' };
  if (script.join().length > MAX_SCRIPT_LENGTH)
    throw new AnswerError(
      `The script has more than ${MAX_SCRIPT_LENGTH} characters. A much shorter one exists.`,
    );
  const run = attemptScript(problem, loadRoles(problem), script);
  if (typeof run === 'string') return { verdict: 'wrong', message: run };
  const outcome = `In your run, ${describeDecisions(problem, listDecisions(run))}`;
  const evidence = { run, names: listNames(problem) };
  return decisionsIn(run.end).length > 1
    ? { verdict: 'right', message: `${outcome}, which violates agreement.`, ...evidence }
    : { verdict: 'wrong', message: `${outcome}, so agreement still holds.`, ...evidence };
}

/**
 * Checks that a repair is safe in every run, keeps the features, and makes progress.
 *
 * @param options.showsRuns whether to show what a search has found. For an unchanged protocol, that is the break.
 */
export function checkRepair(
  problem: Problem,
  answer: unknown,
  { showsRuns }: { readonly showsRuns: boolean },
): Finding {
  const roles = readRoles(problem, answer);
  const search = (check: typeof checkSafety): Finding => {
    const finding = catchFinding(() => check(problem, roles));
    return showsRuns ? finding : withholdRun(finding);
  };
  // Safety comes first, because a feature that the unchanged protocol lacks would point at its fault.
  const safety = search(checkSafety);
  if (safety.verdict !== 'right' && safety.verdict !== 'not checked') return safety;
  const missing = findMissingFeature(problem, roles);
  if (missing !== undefined) return missing;
  if (safety.verdict !== 'right') return safety;
  const progress = search(checkProgress);
  if (progress.verdict !== 'right') return progress;
  const message = `${safety.message} The runs that test the features pass. ${progress.message}`;
  return { verdict: 'right', message: message.trimEnd() };
}

function readRoles(problem: Problem, answer: unknown): Roles {
  const names = listRoleNames(problem);
  if (isRecord(answer) && names.every((name) => isRecord(answer[name]))) return answer as Roles;
  throw new AnswerError(`Pass the repaired roles in one object, with the braces: { ${names.join(', ')} }.`);
}

/** Partial-order reduction costs more than it saves on systems of this size. */
const SEARCH = { reduce: { dropDead: true }, limits: { states: MAX_STATES } };

function checkSafety(problem: Problem, roles: Roles): Finding {
  const isValid = (decided: Value): boolean => problem.values.some((value) => deepEqual(value, decided));
  const properties = [
    { ...consistency, name: 'agreement' },
    always('validity', (at) => decisionsIn(at).every(isValid)),
    ...problem.values.map((value) => ({ ...decides(value), name: `${describeValue(value)} is decided` })),
  ];
  const system = createSystem(problem, roles);
  const options = {
    names: listNames(problem),
    properties,
    // For safety, a lost message is one that has not arrived yet.
    faults: problem.faults ?? {},
  };
  const finding = verify(system, { ...SEARCH, ...options });
  if (finding.verdict !== 'not checked' || problem.faults?.byzantine === undefined) return finding;
  // A traitor repeats itself without end, so a repair that answers each repetition has infinitely many states.
  const bounded = verify(system, { ...SEARCH, ...options, limits: { states: MAX_STATES, copies: 1 } });
  if (bounded.run) return bounded;
  const bound =
    'The full search did not finish, so it was repeated with at most one copy of each message in transit.';
  return bounded.verdict === 'right' ? { ...bounded, message: `${bounded.message} ${bound}` } : finding;
}

function checkProgress(problem: Problem, roles: Roles): Finding {
  if (problem.progress === undefined) return { verdict: 'right', message: '' };
  const { deciders, silent } = problem.progress;
  const names = listNames(problem);
  const progress = eventually('progress', ({ nodes }) =>
    deciders.every((name) => nodes[names.indexOf(name)]?.decided !== undefined),
  );
  return verify(createSystem(problem, roles, silent), { ...SEARCH, names, properties: [progress] });
}

function withholdRun({ run, witness: _, names: __, ...finding }: Finding): Finding {
  if (!run || finding.property === undefined) return finding;
  return {
    ...finding,
    message: `Some run of your protocol violates ${finding.property}. It is not shown, because it could answer part (a).`,
  };
}

export function findMissingFeature(problem: Problem, roles: Roles): Finding | undefined {
  for (const test of problem.tests) {
    const failure = testFeature(problem, roles, test);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/** An added message or timer fails too. Otherwise one protocol with every option would repair all variants. */
function testFeature(
  problem: Problem,
  roles: Roles,
  { text, script, decisions, sends }: FeatureTest,
): Finding | undefined {
  const names = listNames(problem);
  const run = attemptScript(problem, roles, script);
  const fail = (observation: string): Finding => ({
    verdict: 'wrong',
    message: [
      `Your protocol fails the script below, which tests this feature: "${text}" ${observation}`,
      ...script,
    ].join('\n'),
    ...(typeof run !== 'string' && { run, names }),
  });
  if (typeof run === 'string') return fail(run);
  const decided = listDecisions(run);
  if (!deepEqual(decided, decisions))
    return fail(
      `Expected: ${describeDecisions(problem, decisions)}. Observed: ${describeDecisions(problem, decided)}.`,
    );
  const timer = run.events
    .flatMap(({ setTimers = [] }) => setTimers)
    .find((name) => !problem.source.includes(name));
  if (timer !== undefined) return fail(`It adds the timer '${timer}'.`);
  const added = run.messages.find((message) => !sends.includes(summarizeSend(message)));
  if (added === undefined) return undefined;
  const { from, to, message } = added;
  return fail(`It adds a message: ${names[from]} sends ${getMessageType(message)} to ${names[to]}.`);
}

/** Returns the run, or why a line cannot happen. */
export function attemptScript(...given: Parameters<typeof runScript>): Run | string {
  try {
    return runScript(...given);
  } catch (error) {
    if (error instanceof ArgumentError) return error.message;
    throw error;
  }
}

export const summarizeSend = ({ from, to, message }: RunMessage): string =>
  `${from} ${to} ${getMessageType(message)}`;

/** Lists the different values that each node has decided. */
export const listDecisions = ({ end }: Run): Value[][] =>
  end.nodes.map((node) => decisionsIn({ ...end, nodes: [node] }));

export function describeDecisions(problem: Problem, decisions: FeatureTest['decisions']): string {
  const names = listNames(problem);
  const parts = decisions.flatMap((values, node) =>
    values.length === 0 ? [] : `${names[node]} decides ${values.map(describeValue).join(', then ')}`,
  );
  return parts.length === 0 ? 'nobody decides' : formatList(parts);
}
