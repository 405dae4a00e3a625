/** Searches the runs of a repair for a violation of safety. Only a search that covers every run lets it pass. */
import type { ExploreOptions } from '../../engines/explore/explore.js';
import { computeClosure } from '../../engines/explore/reduction/local-reachability.js';
import type { Property } from '../../engines/properties/properties.js';
import { applyFaults, resolveFaults } from '../../engines/state-space/fault-rules.js';
import { type AnyHandler, normalizeStep, wrapHandlers } from '../../model/role.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { createSystem, listNames, type Problem, type Roles } from './problem.js';

/** Many times what an intended repair needs, since a student's may keep more state. */
export const LIMITS = { states: 5_000_000 };

/** Partial-order reduction costs more than it saves on systems of this size. */
const SEARCH = { reduce: { dropDead: true }, limits: LIMITS };

/** A search without `dropDead` rarely ends, and a traitor's messages make it slow. These limits take a few seconds. */
const UNREDUCED_STATES = { loyal: 1_000_000, traitor: 10_000 };

const TOO_MANY_STATES: Finding = {
  verdict: 'not checked',
  message:
    'The search cannot finish, because a node has too many different states. Record each voter only once, so that no list keeps growing, and remove any log. Ignore a repeated message instead of storing or counting it, and keep lists sorted.',
};

const LONG_LIST = new Error('A list is too long.');

/** @param silent the names of nodes that do nothing */
type Search = (properties: readonly Property[], silent?: readonly string[]) => Finding;

export function prepareSearch(problem: Problem, roles: Roles): Search {
  // For safety, a lost message is one that has not arrived yet.
  const { faults = {}, nodes } = problem;
  const names = listNames(problem);
  const createSearch =
    (some: Roles, options: ExploreOptions = SEARCH): Search =>
    (properties, silent) =>
      verify(createSystem(problem, some, silent), { ...options, names, properties, faults });
  // Room for a quorum and one repetition.
  const length = Math.max(4, ...nodes.map(({ role }) => nodes.filter((one) => one.role === role).length));

  // Analysing an endless list takes minutes, so this trial ends at the first long one.
  let isEndless = false;
  const watched = limitLists(roles, (longest) => {
    isEndless ||= longest > 3 * length;
    return isEndless;
  });
  if (isReducible(problem, watched) && !isEndless) {
    return (...given) => {
      const finding = createSearch(roles)(...given);
      if (finding.verdict !== 'not checked' || !faults.byzantine) return finding;
      // A traitor repeats itself without end, so a repair that answers each repetition has infinitely many states.
      const bounded = createSearch(roles, { ...SEARCH, limits: { ...LIMITS, copies: 1 } })(...given);
      return bounded.run ? bounded : finding;
    };
  }
  const states = UNREDUCED_STATES[faults.byzantine ? 'traitor' : 'loyal'];
  const searchUnreduced: Search = (...given) => {
    const finding = createSearch(roles, { limits: { states } })(...given);
    return finding.verdict === 'not checked' ? TOO_MANY_STATES : finding;
  };
  // A list may be endless only under repetitions that no run has. A search that never meets the limit is exact.
  const limited = limitLists(roles, (longest) => longest > length);
  if (!isReducible(problem, limited)) return searchUnreduced;
  return (...given) => {
    try {
      return createSearch(limited)(...given);
    } catch (error) {
      if (error instanceof ProtocolError && error.cause === LONG_LIST) return searchUnreduced(...given);
      throw error;
    }
  };
}

/** Tests whether `dropDead` applies. It needs all states of each node, under any repetition of messages. */
function isReducible(problem: Problem, roles: Roles): boolean {
  const system = createSystem(problem, roles);
  const rules = resolveFaults(problem.faults ?? {}, system);
  return !('reason' in computeClosure(applyFaults(system, rules), rules));
}

/**
 * Makes a handler throw `LONG_LIST` instead of growing a list too far.
 *
 * @param isTooLong gets the length of the state's longest list if the event would increase that, and otherwise 0
 */
function limitLists(roles: Roles, isTooLong: (longest: number) => boolean): Roles {
  const wrap =
    (handler: AnyHandler): AnyHandler =>
    (me, ...rest) => {
      const step = handler(me, ...rest);
      const longest = measureLongestList(normalizeStep(step)[0]);
      if (isTooLong(longest > measureLongestList(me) ? longest : 0)) throw LONG_LIST;
      return step;
    };
  return Object.fromEntries(
    Object.entries(roles).map(([name, role]) => [name, { ...role, ...wrapHandlers(role, wrap) }]),
  );
}

const measureLongestList = (value: unknown): number =>
  typeof value === 'object' && value !== null
    ? Math.max(Array.isArray(value) ? value.length : 0, ...Object.values(value).map(measureLongestList))
    : 0;
