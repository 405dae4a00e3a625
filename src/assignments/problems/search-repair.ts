/** Searches the runs of a repair for a violation of safety, within bounds if it has infinitely many states. */
import { computeClosure } from '../../engines/explore/reduction/local-reachability.js';
import { applyFaults, resolveFaults } from '../../engines/state-space/fault-rules.js';
import type { Property } from '../../engines/state-space/properties.js';
import { type AnyHandler, wrapHandlers } from '../../model/role.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { createSystem, listNames, type Problem, type Roles } from './problem.js';

/**
 * The limit is many times what an intended repair needs, since a student's may keep more state. Partial-order reduction
 * costs more than it saves on systems of this size.
 */
export const SEARCH = { reduce: { dropDead: true }, limits: { states: 5_000_000 } };

/** A search without `dropDead` rarely ends, and a traitor's messages make it slow. These limits take a few seconds. */
const UNREDUCED_STATES = { loyal: 1_000_000, traitor: 10_000 };

const TOO_MANY_STATES: Finding = {
  verdict: 'not checked',
  message:
    'The search cannot finish, because repeated messages give a node too many different states. Ignore a repeated message instead of storing or counting it, and keep lists sorted.',
};

/** @param silent the names of nodes that do nothing */
type Search = (properties: readonly Property[], silent?: readonly string[]) => Finding;

export function prepareSearch(problem: Problem, roles: Roles): Search {
  // For safety, a lost message is one that has not arrived yet.
  const { faults = {}, nodes } = problem;
  const isReducible = (some: Roles): boolean => {
    const system = createSystem(problem, some);
    const rules = resolveFaults(faults, system);
    return !('reason' in computeClosure(applyFaults(system, rules), rules));
  };
  const createSearch =
    (some: Roles, options: object = SEARCH): Search =>
    (properties, silent) =>
      verify(createSystem(problem, some, silent), {
        ...options,
        names: listNames(problem),
        properties,
        faults,
      });

  if (isReducible(roles)) {
    return (...given) => {
      const finding = createSearch(roles)(...given);
      if (finding.verdict !== 'not checked' || !faults.byzantine) return finding;
      // A traitor repeats itself without end, so a repair that answers each repetition has infinitely many states.
      const bounded = createSearch(roles, { ...SEARCH, limits: { ...SEARCH.limits, copies: 1 } })(...given);
      return stateBound(bounded, 'at most one copy of each message is in transit', finding);
    };
  }
  // Room for every voter, and for one repetition.
  const length = 1 + Math.max(...nodes.map(({ role }) => nodes.filter((one) => one.role === role).length));
  const limited = limitLists(roles, length);
  if (isReducible(limited)) {
    const bound = `no list in a node's state grows beyond ${length} entries`;
    return (...given) => stateBound(createSearch(limited)(...given), bound, TOO_MANY_STATES);
  }
  const states = UNREDUCED_STATES[faults.byzantine ? 'traitor' : 'loyal'];
  return (...given) => {
    const finding = createSearch(roles, { limits: { states } })(...given);
    return finding.verdict === 'not checked' ? TOO_MANY_STATES : finding;
  };
}

/** A run that a bounded search has found is real, but one that it has missed may exist. */
function stateBound(finding: Finding, bound: string, undecided: Finding): Finding {
  if (finding.run) return finding;
  if (finding.verdict !== 'right') return undecided;
  return { ...finding, message: `${finding.message} That covers only the runs in which ${bound}.` };
}

/** Makes the roles ignore an event that would extend a list beyond `length`, as if it had never happened. */
function limitLists(roles: Roles, length: number): Roles {
  const limit =
    (handler: AnyHandler): AnyHandler =>
    (me, ...rest) => {
      const step = handler(me, ...rest);
      const next = Array.isArray(step) ? step[0] : step;
      return measureLongestList(next) > Math.max(length, measureLongestList(me)) ? [me] : step;
    };
  return Object.fromEntries(
    Object.entries(roles).map(([name, role]) => [name, { ...role, ...wrapHandlers(role, limit) }]),
  );
}

const measureLongestList = (value: unknown): number =>
  typeof value === 'object' && value !== null
    ? Math.max(Array.isArray(value) ? value.length : 0, ...Object.values(value).map(measureLongestList))
    : 0;
