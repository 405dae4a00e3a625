/** Judges the two checked parts of a generated problem: the break and the repair. */
import {
  always,
  consistency,
  decides,
  decisionsIn,
  eventually,
} from '../../engines/properties/properties.js';
import type { Run, RunMessage } from '../../engines/simulate/run.js';
import { describeValue } from '../../figures/narration/describe-value.js';
import { getMessageType } from '../../figures/narration/message-labels.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { verify } from '../authoring/verify.js';
import { AnswerError, catchFinding, type Finding } from '../shared/feedback.js';
import {
  addExtraNodes,
  createSystem,
  type FeatureTest,
  listNames,
  listRoleNames,
  loadRoles,
  type Problem,
  type Roles,
  runScript,
} from './problem.js';
import { LIMITS, prepareSearch } from './search-repair.js';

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
 * Checks that a repair is safe in every run, makes progress, and keeps the features. The features' scripts follow the key's
 * design, so a repair that fails only those is left to the marker.
 *
 * @param options.showsRuns whether to show a run in which the repair fails. The same run may break the given protocol.
 */
export function checkRepair(
  problem: Problem,
  answer: unknown,
  { showsRuns }: { readonly showsRuns: boolean },
): Finding {
  const roles = readRoles(problem, answer);
  const judge = (check: typeof checkSafety): Finding =>
    catchFinding(() => check(problem, acceptNullInputs(roles)));
  // Safety comes first, because a feature that the unchanged protocol lacks would point at its fault.
  const safety = judge(checkSafety);
  if (safety.verdict !== 'right') return showsRuns ? safety : withholdRun(safety);
  const progress = judge(checkProgress);
  if (progress.verdict !== 'right') return showsRuns ? progress : withholdRun(progress);
  const searched = `${safety.message} ${progress.message}`.trimEnd();
  const deviation = findDeviation(problem, roles);
  return deviation === undefined
    ? { verdict: 'right', message: `${searched} The runs that test the features pass.` }
    : { ...deviation, message: `Agreement holds. ${deviation.message} ${searched}` };
}

function readRoles(problem: Problem, answer: unknown): Roles {
  const names = listRoleNames(problem);
  if (isRecord(answer) && names.every((name) => isRecord(answer[name]))) return answer as Roles;
  throw new AnswerError(`Pass the repaired roles in one object, with the braces: { ${names.join(', ')} }.`);
}

/** In some problems no node has an input. A repair that reads one anyway gets null, and the searches judge it like any other. */
const acceptNullInputs = (roles: Roles): Roles =>
  Object.fromEntries(
    Object.entries(roles).map(([name, role]) => [name, { ...role, acceptsNullInput: true }]),
  );

function checkSafety(problem: Problem, roles: Roles): Finding {
  const isValid = (decided: Value): boolean => problem.values.some((value) => deepEqual(value, decided));
  const search = prepareSearch(problem, roles);
  const finding = search([
    { ...consistency, name: 'agreement' },
    always('validity', (at) => decisionsIn(at).every(isValid)),
    ...problem.values.map((value) => ({ ...decides(value), name: `${describeValue(value)} is decided` })),
  ]);
  if (finding.verdict !== 'right' || problem.unanimity === undefined) return finding;
  const { value, voters } = problem.unanimity;
  const isAvoided = always('validity', (at) => !decisionsIn(at).some((one) => deepEqual(one, value)));
  for (const voter of voters) {
    // Without `property`, `describeWithoutRun` keeps this message.
    const { property: _, ...silent } = search([isAvoided], [voter]);
    const message = `Your protocol can decide ${describeValue(value)} without the vote of ${voter}, which violates validity.`;
    if (silent.verdict !== 'right') return silent.verdict === 'wrong' ? { ...silent, message } : silent;
  }
  return finding;
}

function checkProgress(problem: Problem, roles: Roles): Finding {
  if (problem.progress === undefined) return { verdict: 'right', message: '' };
  const { deciders, silent } = problem.progress;
  const names = listNames(problem);
  const progress = eventually('progress', ({ nodes }) =>
    deciders.every((name) => nodes[names.indexOf(name)]?.decided !== undefined),
  );
  return verify(createSystem(problem, roles, silent), { limits: LIMITS, names, properties: [progress] });
}

/** Returns a message for a failed repair that can be read without its run. */
export const describeWithoutRun = ({ run, property, message }: Finding): string =>
  run && property !== undefined ? `Some run of your protocol violates ${property}.` : message;

function withholdRun(finding: Finding): Finding {
  const { run, witness: _, names: __, ...rest } = finding;
  if (!run) return finding;
  const problem = describeWithoutRun(finding).replace(/[^.!?]$/, '$&.');
  return {
    ...rest,
    message: `${problem} The run could answer part (a), so it is shown only after the check of that part has passed.`,
  };
}

/** Finds a feature's script in which a repair does not act like the key's. */
export function findDeviation(problem: Problem, roles: Roles): Finding | undefined {
  for (const test of problem.tests) {
    if (test.extraNodes) continue;
    const run = attemptScript(problem, roles, test.script);
    const difference = typeof run === 'string' ? run : compareRun(problem, run, test);
    if (difference === undefined) continue;
    return {
      verdict: 'not checked',
      message: `The check cannot tell whether your repair has all the features, because it differs from the sample repair in this run: ${test.script.join('; ')}. ${difference} A different design can still be right.`,
      ...(typeof run !== 'string' && { run, names: listNames(problem) }),
    };
  }
  return problem.tests.flatMap((test) => (test.extraNodes && tryExtraNodes(problem, roles, test)) ?? [])[0];
}

/** The task did not ask for these nodes, so a failure is left to the marker. */
function tryExtraNodes(problem: Problem, roles: Roles, test: FeatureTest): Finding | undefined {
  const setting = addExtraNodes(problem, test);
  let run: Run;
  try {
    run = runScript(setting, roles, test.script);
  } catch (error) {
    // The repair does not support further nodes, which is no mistake.
    if (error instanceof ArgumentError || error instanceof ProtocolError) return undefined;
    throw error;
  }
  const [expected, actual] = [test.carried ?? [], listCarried(run, problem.values)];
  if (deepEqual(expected, actual)) return undefined;
  const format = (values: readonly Value[]): string => formatList(values.map(describeValue)) || 'no value';
  const added = formatList(listNames({ nodes: test.extraNodes ?? [] }));
  return {
    verdict: 'not checked',
    message: `But your repair may be safe only because the problem has so few nodes. With ${added} added, it differs from the sample repair in this run: ${test.script.join('; ')}. The last message must carry ${format(expected)}, but yours carries ${format(actual)}.`,
    run,
    names: listNames(setting),
  };
}

/** Lists the `values` that are fields of the last message that arrives. */
export function listCarried({ events }: Run, values: readonly Value[]): Value[] {
  const last = events.findLast(({ kind }) => kind === 'message')?.message;
  const fields = isRecord(last) ? Object.values(last) : [last];
  return values.filter((value) => fields.some((field) => deepEqual(field as Value, value)));
}

/** An added message or timer counts too. Otherwise one protocol with every option would pass in all variants. */
function compareRun(problem: Problem, run: Run, { decisions, sends }: FeatureTest): string | undefined {
  const decided = listDecisions(run);
  if (!deepEqual(decided, decisions))
    return `With the sample, ${describeDecisions(problem, decisions)}. With yours, ${describeDecisions(problem, decided)}.`;
  const timer = run.events
    .flatMap(({ setTimers = [] }) => setTimers)
    .find((name) => !problem.source.includes(name));
  if (timer !== undefined) return `Yours adds the timer '${timer}'.`;
  const added = run.messages.find((message) => !sends.includes(summarizeSend(message)));
  if (added === undefined) return undefined;
  const names = listNames(problem);
  return `Only with yours, ${names[added.from]} sends ${getMessageType(added.message)} to ${names[added.to]}.`;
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
