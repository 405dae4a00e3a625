import { type ExploreOptions, explore, type Verdict } from '../../engines/explore/explore.js';
import { runAsCheck } from '../../engines/faults/check-scope.js';
import type { Restriction } from '../../engines/faults/suspects.js';
import { fuzz, fuzzWithoutAdvice } from '../../engines/fuzz/fuzz.js';
import type { FuzzOptions } from '../../engines/fuzz/options.js';
import { checkProperties, type Property } from '../../engines/properties/properties.js';
import { checkQuestion } from '../../engines/question/single-system-gaps.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { resolveNodeNames } from '../../figures/core/check-arguments.js';
import { formatQuantity } from '../../figures/core/format-text.js';
import { describeRestriction } from '../../figures/narration/describe-restriction.js';
import { checkSystem, type System } from '../../model/system.js';
import { distinct } from '../../util/algorithms/collections.js';
import { checkBoolean, checkFunction, checkRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError, QuestionError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import type { Finding } from '../shared/feedback.js';

/** What `verify` reads from the result of `explore` or `fuzz`. */
interface Search extends Restriction {
  readonly properties: readonly (Pick<Verdict, 'name' | 'kind' | 'verdict' | 'run' | 'moves' | 'cycle'> & {
    readonly faults?: ExploreFaults | null;
  })[];
  readonly states?: number;
  /** The number of random runs. Absent for an exhaustive search. */
  readonly runs?: number;
  readonly abandoned?: number;
  readonly handlerFailure?: string;
  readonly growth?: string | null;
}

/** The search, with its own options. */
type EngineOptions =
  | (ExploreOptions & { readonly engine?: typeof explore })
  | (FuzzOptions & { readonly engine: typeof fuzz });

/** The options of {@link verify}. The others are `engine` and the options of that engine. */
export interface VerifyOptions {
  /** The properties that must hold; some run must satisfy each `sometimes` property. The first that fails is reported. */
  readonly properties: readonly Property[];
  /** One name per node, for the diagram. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** Whether `explore` may reach a limit and still pass the answer. Default: false. */
  readonly allowIncomplete?: boolean;
}

/** Low enough that an answer with unbounded state gets feedback within seconds. */
const DEFAULT_MAX_STATES = 200_000;

const BUSY_STEPS = 1000;

/**
 * Checks properties of one or more systems, for use in an assignment's check. A failure names the property and carries
 * its counterexample, which the feedback draws. A pass says what was searched. A search that cannot finish gives the
 * verdict 'not checked'.
 *
 * `engine` is `explore`, the default, or `fuzz`. Further options, such as `faults` and `limits`, go to the engine.
 * Only the faults in `faults` happen, whatever the systems' own. With asynchronous timing, `fuzz` requires that option.
 * `explore` stops at 200,000 states by default. With an `eventually` property, `fuzz` finishes its last run even beyond
 * `limits.steps`, and a run that it abandons, as in a flood of messages, gives 'not checked'.
 *
 * Traitors only recombine the parts of loyal messages, unless you set `malformed: true`. If you do, tell the students to check each field.
 *
 * @throws ArgumentError if there is no system or property, if `fuzz` lacks `faults`, or if the engine rejects an option
 * @throws ProtocolError if a handler breaks a rule
 * @example
 * const three = system({ nodes: 3, role: ownBit, inputs: [0, 1, 1] });
 * verify(three, { properties: [validity] }).verdict                 // 'right'
 * verify(three, { properties: [validity, consistency] }).property   // 'consistency'
 */
export function verify(systems: System | readonly System[], options: VerifyOptions & EngineOptions): Finding {
  const all = [systems].flat();
  for (const one of all) checkSystem('verify()', one);
  checkRecord('The options of verify()', options, 'an object with `properties`');
  const {
    names,
    engine = explore,
    allowIncomplete = false,
    ...rest
  } = options as VerifyOptions & ExploreOptions & { readonly engine?: typeof explore };
  const properties = checkProperties(rest.properties);
  if (all.length === 0 || properties.length === 0)
    throw new ArgumentError(
      'verify() needs at least one system and one property, or it would pass anything.',
    );
  checkFunction('`engine` of verify()', engine, 'such as explore or fuzz');
  checkBoolean('`allowIncomplete` of verify()', allowIncomplete);
  for (const { nodes } of all) resolveNodeNames(nodes, names);
  const isFuzz = (engine as unknown) === fuzz;
  if (isFuzz) requireFaults(all, rest as FuzzOptions);
  const { faults = {} } = rest;
  const limits = engine === explore ? { limits: { states: DEFAULT_MAX_STATES, ...rest.limits } } : {};

  // A flood of messages would otherwise use up the steps in one run, which then has no verdict.
  const needsProgress = isFuzz && properties.some(({ kind }) => kind === 'eventually');
  const finish = needsProgress ? { finishLastRun: true } : {};

  // An answer need not check each field of a traitor's message unless its assignment asks for that.
  const defaults = isFuzz ? { malformed: false } : {};

  const runEngine = isFuzz ? (fuzzWithoutAdvice as unknown as typeof engine) : engine;

  const searches: Search[] = [];
  for (const system of all) {
    const search: Search = runAsCheck(() => {
      const asked = { ...defaults, ...rest, faults, ...limits, ...finish };
      return runEngine(system, isFuzz ? checkQuestion('fuzz', system, asked) : asked);
    });
    const reportViolation = ({ properties: verdicts }: Search): Finding | undefined => {
      const violated = verdicts.find(({ kind, run }) => kind !== 'sometimes' && run);
      if (violated === undefined) return undefined;
      const property = properties.find(({ name }) => name === violated.name);
      const moves = [...(rest.from ?? []), ...(violated.moves ?? [])];
      return {
        verdict: 'wrong',
        message: describeViolation(violated),
        property: violated.name,
        run: violated.run,
        ...(names && { names }),
        ...(property && {
          witness: { system, faults: violated.faults ?? faults, property, moves },
        }),
      };
    };
    const violation = reportViolation(search);
    if (violation !== undefined) return violation;
    if (search.handlerFailure !== undefined) return { verdict: 'wrong', message: search.handlerFailure };
    if (search.abandoned !== undefined) {
      // An abandoned run is not kept. Under a bound that counts only steps, such a run becomes a counterexample.
      const busy = fuzzWithoutAdvice(system, {
        ...defaults,
        ...(rest as FuzzOptions),
        ...finish,
        properties: properties.filter(({ kind }) => kind === 'eventually'),
        bound: { steps: BUSY_STEPS },
      });
      return reportAbandoned(properties, reportViolation(busy));
    }
    if (!allowIncomplete && isCutOff(search)) return reportCutOff(search);
    const unreached = search.properties.find(({ kind, run }) => kind === 'sometimes' && !run);
    if (unreached !== undefined) {
      const message = `Some run must satisfy '${unreached.name}', but none does in ${describeSearches([search])}.`;
      return { verdict: isCutOff(search) ? 'not checked' : 'wrong', message, property: unreached.name };
    }
    searches.push(search);
  }
  const checked = formatList(properties.map(({ name }) => (name.includes(' ') ? `'${name}'` : name)));
  const restrictions = distinct(searches.map(describeRestriction)).filter(Boolean);
  const scope = restrictions.length > 0 ? ` (${restrictions.join('; ')})` : '';
  return { verdict: 'right', message: `Checked ${checked} in ${describeSearches(searches)}${scope}.` };
}

/** A check that was written to rely on default faults would otherwise pass wrong answers, and nobody would see it. */
function requireFaults(systems: readonly System[], { faults, timing = 'asynchronous' }: FuzzOptions): void {
  if (faults !== undefined || timing !== 'asynchronous') return;
  const allowsDuplicates = systems.every(({ roles }) => roles.every(({ needs }) => !needs?.noDuplicates));
  const budget = `lose: 'any'${allowsDuplicates ? ', duplicate: 1000' : ''}`;
  throw new QuestionError(
    `The check does not say which faults verify() should inject with fuzz. Its author must add \`faults: { ${budget} }\`, with \`crash: 1000, recover: 1000\` in it if nodes must survive restarts, or \`faults: {}\` for none.`,
  );
}

function describeViolation({ name, kind, cycle }: Search['properties'][number]): string {
  if (kind === 'always') return `The run below violates '${name}'.`;
  const ending = cycle
    ? `its last ${formatQuantity(cycle, 'step')} can repeat forever`
    : 'it is still false at the end';
  return `The run below violates '${name}': ${ending}.`;
}

const listVerdicts = ({ properties }: Search): unknown[] => properties.map(({ verdict }) => verdict);

const isCutOff = (search: Search): boolean =>
  search.runs === undefined && listVerdicts(search).includes('open');

function reportCutOff({ states = 0, growth }: Search): Finding {
  return {
    verdict: 'not checked',
    message: `The search reached its limit after ${formatCount(states, 'state')}, so the check cannot confirm your answer. ${growth ? `The ${growth.replace(/^the /, '')} ` : ''}Avoid counters that keep growing, and messages that are resent without end.`,
  };
}

/** @param example a run that does not reach its goal in {@link BUSY_STEPS} steps, if one was found */
function reportAbandoned(properties: readonly Property[], example: Finding | undefined): Finding {
  const goals = properties.filter(({ kind }) => kind === 'eventually').map(({ name }) => `'${name}'`);
  const problem = `A run was still busy long after the network healed, so the check cannot confirm ${formatList(goals)}. Possible causes are a very short timer that keeps restarting, and a flood of messages, as from two handlers that answer each other forever.`;
  const shown = ` The run below has not reached its goal ${BUSY_STEPS.toLocaleString('en')} steps after the healing.`;
  const { property: _, ...evidence }: Partial<Finding> = example ?? {};
  return { ...evidence, verdict: 'not checked', message: example ? problem + shown : problem };
}

const formatCount = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

function describeSearches(searches: readonly Search[]): string {
  const sum = (key: 'states' | 'runs'): number => searches.reduce((total, one) => total + (one[key] ?? 0), 0);
  if (searches.some(({ runs }) => runs !== undefined))
    return `${formatCount(sum('runs'), 'random run')}, which is not exhaustive`;
  const states = formatCount(sum('states'), 'state');
  if (searches.some(isCutOff)) return `the first ${states}, which is not exhaustive`;
  const isBounded = searches.flatMap(listVerdicts).some((verdict) => String(verdict).endsWith('within'));
  return `an exhaustive search of ${states}${isBounded ? " within the assignment's bounds" : ''}`;
}
